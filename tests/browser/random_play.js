// Plays a lab at random, on a clock that stands still while a test looks at the picture.
window.randomPlay = (seed) => {
  const FRAME_MS = 50;

  let state = Math.imul(seed, 0x9e3779b1);
  const random = () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };

  // The page gets its animation frames only from `pass`.
  let now = Math.ceil(performance.now());
  // Yew puts off the rest of a render that takes 16 ms by this clock, so a busy machine would skip frames.
  const origin = Date.now() - now;
  Date.now = () => origin + now;
  let lastId = 1e9;
  const waiting = new Map();
  const cancel = window.cancelAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => (waiting.set(++lastId, callback), lastId);
  window.cancelAnimationFrame = (id) => waiting.delete(id) || cancel(id);
  const pass = async (frames) => {
    for (let frame = 0; frame < frames; frame++) {
      now += FRAME_MS;
      for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(now);
      await scheduler.yield();
    }
  };

  // The center of a random control that a click would reach.
  const pick = (selector) => {
    const centers = [...document.querySelectorAll(selector)].flatMap((control) => {
      const { x, y, width, height } = control.getBoundingClientRect();
      const center = [Math.round(x + width / 2), Math.round(y + height / 2)];
      const isEnabled = !control.matches(":disabled, [aria-disabled=true]");
      return isEnabled && control.contains(document.elementFromPoint(...center)) ? [center] : [];
    });
    return centers[Math.floor(random() * centers.length)] ?? null;
  };

  // Requests and repairs are more likely than faults, so that a cluster does not spend its time stalled.
  const action = () => {
    // Some labs do nothing until they get a request.
    const luck = document.querySelector(".stage .msg.cap") ? random() : random() * 0.6;
    if (luck < 0.08) return pick(".acts-now [data-do^='do crash'], .acts-now [data-do='sheet partition']");
    if (luck < 0.2) return pick(".acts-now [data-opens=heal]");
    if (luck < 0.45) return pick(".acts-now button:nth-last-child(n + 4), .console .next button");
    return null;
  };

  let hasActed = false;
  return {
    // Where to click before time goes on, or null.
    async nextClick() {
      await pass(1);
      while (document.querySelector("[aria-busy=true]")) await new Promise((done) => setTimeout(done, 20));
      if (document.querySelector(".sheet")) {
        return pick(".sheet button:is([data-do^='do '], [type=submit])") ?? pick(".sheet button");
      }
      const chosen = hasActed ? null : action();
      hasActed = true;
      return chosen ?? pick("button.play[aria-label^=Play]");
    },
    async playOn() {
      hasActed = false;
      await pass(4 + Math.floor(random() * 36));
    },
  };
};
