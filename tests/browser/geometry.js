// Finds elements that overlap, are cut off or move. Returns sentences; none is good.
window.geometry = (() => {
  const SLACK = 1;
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const seen = element => {
    const box = element.getBoundingClientRect();
    const style = getComputedStyle(element);
    return box.width > 0 && box.height > 0 && style.visibility !== 'hidden' && style.clipPath === 'none';
  };
  const box = element => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return { left, top, right, bottom };
  };
  const meet = (a, b) => a.left + SLACK < b.right && b.left + SLACK < a.right
    && a.top + SLACK < b.bottom && b.top + SLACK < a.bottom;
  const within = (a, b) => a.left >= b.left - SLACK && a.top >= b.top - SLACK
    && a.right <= b.right + SLACK && a.bottom <= b.bottom + SLACK;
  const show = b => `${Math.round(b.left)},${Math.round(b.top)}-${Math.round(b.right)},${Math.round(b.bottom)}`;
  const say = (verb, a, b) => `${a.name} (${show(a.box)}) ${verb} ${b.name} (${show(b.box)})`;

  // The layout of the picture is tested natively, with the widths of one font; here its texts have those of this page.
  const picture = () => {
    const found = [];
    const room = all('.stage').find(seen);
    if (!room) return found;
    const texts = all('text', room).filter(it => it.textContent.trim() && seen(it)).map(it => {
      const { left, top, right, bottom } = box(it);
      // The box of a text is as high as its line, of which the letters take the middle.
      const rest = (bottom - top) / 5;
      // A token passes over whatever is in its way.
      const moves = it.closest('.msg') && !it.closest('.docked, .looks');
      return { name: `"${it.textContent.trim()}"`, moves, box: { left, top: top + rest, right, bottom: bottom - rest } };
    });
    if (texts.length < 3) found.push('hardly anything is written in the picture');
    texts.forEach((one, place) => {
      if (!within(one.box, box(room))) found.push(say('is cut off by', one, { name: 'the stage', box: box(room) }));
      for (const other of texts.slice(place + 1)) {
        if (!one.moves && !other.moves && meet(one.box, other.box)) found.push(say('overlaps', one, other));
      }
    });
    return found;
  };

  const rows = () => {
    const found = [];
    const sides = (selector, room) => {
      const parts = all(selector).filter(seen).map(it => ({ name: (it.className.baseVal ?? it.className) || it.tagName, box: box(it) }));
      parts.forEach((one, place) => parts.slice(place + 1).forEach(other => {
        if (meet(one.box, other.box)) found.push(say('overlaps', one, other));
      }));
      const around = all(room).find(seen);
      for (const one of parts) {
        if (around && !within(one.box, box(around))) found.push(say('is cut off by', one, { name: room, box: box(around) }));
      }
    };
    sides('.top > *', '.top');
    sides('.top :is(.site, .here, .ends) > *', '.top');
    sides('.dock > *', '.dock');
    sides('.transport > *', '.transport');
    sides('.transport .buttons > *', '.transport');
    sides('.run-status > *, .acts-now > *', '.dock');
    sides('main > .top, main > .stagebox, main > .viewbox', 'main');
    sides('.panel:not(.inspector) > *', '.panel');
    return found;
  };

  // Text that its own box cuts off. Lists that scroll, and lines that end in an ellipsis on purpose, may.
  const texts = () => {
    const found = [];
    for (const element of all('main *')) {
      if (!(element instanceof HTMLElement) || !seen(element) || !element.textContent.trim()) continue;
      if (element.closest('.sr, .branch-name, .will-branch, .hold-note, .heading, .brief, .acts-now, .evs, .vars, .reasons, .chainbox, .told, .tables, .inv, .lesson-bar, select, option')) continue;
      const style = getComputedStyle(element);
      const clips = style.overflowX !== 'visible' || style.overflowY !== 'visible';
      const across = element.scrollWidth > element.clientWidth + SLACK;
      const upright = element.scrollHeight > element.clientHeight + SLACK && style.overflowY === 'hidden';
      if (clips && element.clientWidth > 0 && (across || upright)) {
        found.push(`${element.tagName}.${element.className} cuts off "${element.textContent.trim().slice(0, 40)}"`);
      }
    }
    return found;
  };

  const scroll = () => {
    const root = document.documentElement;
    return root.scrollWidth > innerWidth ? [`the page scrolls sideways: ${root.scrollWidth} in ${innerWidth}`] : [];
  };

  // The panel keeps off the target that it is about.
  const panel = key => {
    const panel = all('.panel').find(seen);
    if (!panel) return ['there is no panel'];
    const thing = document.querySelector(`[data-key="${key}"]`);
    const own = thing.querySelector('.body, .bx, .hit') || thing;
    const [a, b] = [{ name: 'the panel', box: box(panel) }, { name: key, box: box(own) }];
    const found = meet(a.box, b.box) ? [say('covers', a, b)] : [];
    if (a.box.left < 0 || a.box.right > innerWidth) found.push('the panel leaves the screen');
    if (panel.scrollWidth > panel.clientWidth + SLACK) found.push('the panel cuts off its text');
    return found;
  };

  // The elements that must stay where they are: regions, nodes, buttons.
  const places = () => {
    const shots = {};
    const add = (selector, name) => all(selector).filter(seen).forEach((it, place) => {
      shots[name(it, place)] = show(box(it));
    });
    add('main > *:not(.sr):not(.sheet)', it => `region ${it.className}`);
    add('.dock > *, .dock .track', it => `dock ${it.className}`);
    add('.stage .node', it => it.dataset.key);
    add('.stage [data-key^="link-"] .hit', it => it.parentElement.dataset.key);
    add('.top button, .top a, .transport .buttons button, .acts-now button, .panel .seg button, .speed select',
      (it, place) => `button ${place}`);
    return shots;
  };
  // Where others are linked than before, another scene stands on the stage, and its nodes may stand elsewhere.
  const onStage = key => /^(node|link)-/.test(key);
  const links = places => Object.keys(places).filter(key => key.startsWith('link-')).sort().join();
  const moved = (before, after) => Object.keys(before).filter(key => {
    if (onStage(key) && links(before) !== links(after)) return false;
    return before[key] !== after[key];
  }).map(key => `${key} moved from ${before[key]} to ${after[key] || 'nowhere'}`);

  const audit = () => [...picture(), ...rows(), ...texts(), ...scroll()];

  // Does an action by pressing a button for it, put into the lab for the moment.
  const frame = () => window.whenDrawn();
  const press = async deed => {
    const button = document.createElement('button');
    button.dataset.do = deed;
    document.querySelector('[data-fingerprint]').append(button);
    button.click();
    button.remove();
    await frame();
  };
  return { audit, panel, places, moved, frame, press };
})();
