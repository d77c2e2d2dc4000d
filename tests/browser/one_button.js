// Judges what a reader sees of a lesson after a press of its one button.

const select = selector => document.querySelector(selector);
const selectAll = selector => [...document.querySelectorAll(selector)].filter(it => it.checkVisibility());
const box = element => element.getBoundingClientRect();

/** True if a person can see an element from its top down to `depth` pixels, or to its bottom. */
function isInView(element, depth = Infinity) {
  const { top, left, height } = box(element);
  const points = [top + 3, top + Math.min(depth, height) - 3];
  return height > 0 && points.every(y => element.contains(document.elementFromPoint(left + 14, y)));
}

/** What overlaps, is cut off, or scrolls on its own although the window is small. */
function judgeLayout() {
  const problems = [];
  const regions = selectAll(".top, .words, .guide, .lesson-figure, .stagebox, .floor, .dock");
  regions.forEach((one, index) => {
    // The pane cuts off what has scrolled out of it.
    for (const other of regions.slice(index + 1).filter(it => isPaged() || !it.closest(".pane") === !one.closest(".pane"))) {
      const [a, b] = [box(one), box(other)];
      const overlap = Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top);
      if (overlap > 1) problems.push(`.${one.className} overlaps .${other.className}`);
    }
  });

  for (const element of selectAll(".turn, .lead-on b, .opt, .crumb b, .claim.authored, .words, .guide")) {
    const isCut = element.scrollWidth > element.clientWidth + 1 || element.scrollHeight > element.clientHeight + 3;
    if (element.clientWidth > 0 && isCut) problems.push(`this does not fit: ${element.textContent.slice(0, 60)}`);
  }
  if (document.documentElement.scrollWidth > innerWidth) problems.push("the page scrolls sideways");
  if (!isPaged()) return problems;

  const scrolls = it => /auto|scroll/.test(getComputedStyle(it).overflowY) && it.scrollHeight > it.clientHeight + 1;
  problems.push(...selectAll(".story *, .floor").filter(scrolls).map(it => `.${it.className} scrolls on its own`));
  if (selectAll(".stage").some(it => box(it).height < 220)) problems.push("the picture is less than 220 pixels high");
  if (getComputedStyle(select(".turn")).position === "fixed" === innerHeight < 300) problems.push("the bar is in the wrong place");
  return problems;
}

/** True if the window is so small that the lesson must be one scrolling page. */
function isPaged() {
  return innerWidth < 900 || innerHeight < 560;
}

window.judgeColumn = () => {
  const [words, button] = [select(".words"), select(".lead-on")];
  const problems = judgeLayout();
  const expectInView = (element, what, depth) => {
    if (!isInView(element, depth)) problems.push(`${what} is not in view: ${element.textContent.slice(0, 60)}`);
  };

  const isReplaying = button.textContent.includes("Skip to the result");
  const hasBar = innerHeight >= 300;
  if (hasBar) expectInView(button, "the button");
  if (isReplaying && isPaged()) expectInView(select(".stagebox, .floor"), "the picture", 200);
  if (button.textContent.includes("Run and see") && !selectAll(".ask.open .opt").length) problems.push("the question has no choices");
  selectAll(".guide .hint").forEach(it => expectInView(it, "the hint", 20));
  selectAll(".guide .ask:has(.right) h2").forEach(it => expectInView(it, "the verdict", 20));

  // Plots change by themselves, and are not new text.
  const text = [...words.querySelectorAll(":scope > :not(.experiment)")].map(it => it.textContent).join();
  if (text !== window.lastWords) {
    const first = select(".fresh") ? select(".fresh + *") : select("#part");
    if (first) expectInView(first, "the new text", 20);
    window.lastWords = text;
  }
  const end = box(selectAll(".words, .guide").at(-1)).bottom;
  const isSignNeeded = hasBar && end > box(select(".turn")).top + 20;
  if (isSignNeeded && !selectAll(".more-text").length) problems.push("nothing says that there is more text");

  const { x, y, width, height } = box(button);
  return {
    problems,
    middle: hasBar ? [Math.round(x + width / 2), Math.round(y + height / 2)] : null,
    is_replaying: isReplaying,
    is_done: button.dataset.do === "guide next",
  };
};
