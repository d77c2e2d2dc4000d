// Looks at one stop of an overview, as its reader sees it.
window.judgeStop = () => {
  const page = document.querySelector(".led");
  const isShown = (element) =>
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.closest(".top, .sr, .passage:not(:last-child), .argument > li:not(.present)") &&
    getComputedStyle(element).clipPath === "none";

  // Only the latest passage, or step of an argument, is new. A word has a letter or a digit, and markup does not split it.
  const blocks = new Map();
  const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement;
    if (!isShown(parent)) continue;
    const block = parent.closest("text, h1, h2, p, li, .ticks span, .task, .btn, .show-me, .judged, .way");
    const gap = parent.matches(".acts-now span") ? " " : "";
    blocks.set(block, (blocks.get(block) ?? "") + gap + walker.currentNode.data);
  }
  const words = [...blocks.values()].flatMap((it) => it.split(/\s+/)).filter((it) => /[\p{L}\d]/u.test(it));

  const problems = [];
  const box = (element) => element.getBoundingClientRect();
  const meet = (a, b) => a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
  const name = (element) => `"${element.textContent.trim().slice(0, 30)}"`;
  const width = document.documentElement.clientWidth;
  for (const group of [".passage:last-child :is(h1:not(.sr), h2, .opt, .task, .hint, .points)", ".lesson-bar :is(.btn, .play, .way ol)"]) {
    const all = [...page.querySelectorAll(group)].filter(isShown);
    all.forEach((one, index) => {
      const isCut = box(one).left < 0 || box(one).right > width + 1 || one.scrollWidth > one.clientWidth + 1;
      if (isCut) problems.push(`${name(one)} is cut off`);
      const covered = all.slice(0, index).filter((it) => meet(box(it), box(one)));
      problems.push(...covered.map((it) => `${name(one)} overlaps ${name(it)}`));
    });
  }

  const verbs = [...page.querySelectorAll(".acts-now b")].filter((it) => it.scrollWidth > it.clientWidth);
  problems.push(...verbs.map((it) => `${name(it)} is cut off`));

  const [button, label] = [page.querySelector(".lead-on"), page.querySelector(".lead-on b")];
  if (label && box(label).height > box(button).height) problems.push(`${name(label)} is taller than its button`);

  const stage = page.querySelector(".stage");
  const hasPicture = isShown(stage);
  if (hasPicture && box(stage).height < 220) problems.push("the picture is too low");
  // On a phone, a diagram takes the place of the whole cluster.
  const texts = hasPicture ? [...stage.querySelectorAll("text")].filter((text) => box(text).width > 0) : [];
  texts.forEach((one, index) => {
    if (box(one).left < box(stage).left - 1 || box(one).right > box(stage).right + 1) problems.push(`${name(one)} leaves the picture`);
    // A text's box is taller than its letters, in proportion to their size.
    const gap = (text) => Math.max(3, box(text).height / 7);
    const middle = (it) => ({ ...box(it).toJSON(), top: box(it).top + gap(it), bottom: box(it).bottom - gap(it) });
    const covered = texts.slice(0, index).filter((it) => meet(middle(it), middle(one)));
    problems.push(...covered.map((it) => `${name(one)} overlaps ${name(it)}`));
  });

  if (document.documentElement.scrollWidth > width) problems.push("the page scrolls sideways");
  // A panel may scroll, and `one_button.js` judges that. A line never does in a large window.
  const isHint = page.querySelector(".hint");
  if (page.matches(".has-line") && !isHint) {
    const text = box(page.querySelector(".passage:last-child"));
    if (text.top < -1 || text.top + 20 > Math.min(innerHeight, box(page.querySelector(".lesson-bar")).top)) {
      problems.push("the caption is out of view");
    }
    const hidden = document.documentElement.scrollHeight - innerHeight;
    if (innerHeight >= 650 && innerWidth >= 900 && hidden > 1) problems.push(`the page scrolls by ${hidden} pixels`);
  }

  const extras = ".timeline, .inv, .looks";
  problems.push(...[...page.querySelectorAll(extras)].map((it) => `${it.classList} was never introduced`));

  return {
    caption: page.querySelector("#caption").textContent,
    words,
    problems,
    // Attributes keep the order in which they were first set, so they are sorted.
    picture: [...stage.querySelectorAll("svg *")]
      .map((it) => [...it.attributes].map((a) => `${a.name}=${a.value}`).sort().join(" ") + (it.childElementCount ? "" : it.textContent))
      .join("\n"),
    is_ordinary: hasPicture && page.querySelector(".passage:last-child :is(.ask, .feedback, .goals, .vary)") === null,
    is_helped: isHint !== null,
    has_movement: page.querySelector(".replay:not([aria-disabled], [hidden])") !== null,
    is_last: page.matches(".summing-up"),
  };
};
