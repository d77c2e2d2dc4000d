// Checks the style sheets against the oldest browsers that the README promises.
import { readFileSync } from "node:fs";

const readme = readFileSync("README.md", "utf8");
const browsers = readme.match(/needs (Safari [\d.]+),\s(Firefox \d+),\s(Chrome \d+)/)?.slice(1);
if (!browsers) throw new Error("README.md does not name the oldest supported browsers");

/**
 * Features that any sheet may use, by their ids in MDN's data. Any other exception needs a
 * `stylelint-disable` comment that names its fallback.
 */
const OPTIONAL = [
  // Without these, a browser uses its own line breaks, scrollbars, colors and page margins.
  "at-rules.page",
  "properties.accent-color",
  "properties.forced-color-adjust",
  "properties.scrollbar-gutter",
  "properties.scrollbar-width",
  "properties.text-wrap",
  "selectors.marker",
  // All three browsers support this property in SVG, and we use it nowhere else.
  "properties.paint-order",
  // Every engine supports these with the prefix `-webkit-`.
  "properties.box-orient",
  "properties.line-clamp",
  // Each engine has its own names for the parts of a control.
  "selectors.-moz-progress-bar",
  "selectors.-moz-range-thumb",
  "selectors.-webkit-progress-bar",
  "selectors.-webkit-progress-value",
  "selectors.-webkit-slider-thumb",
];

export default {
  // The first plugin knows each property from MDN, and the second knows syntax such as nesting.
  plugins: ["stylelint-browser-compat", "stylelint-no-unsupported-browser-features"],
  reportDescriptionlessDisables: true,
  rules: {
    "plugin/browser-compat": [true, { browserslist: browsers, allow: { features: OPTIONAL, prefix: false } }],
    "plugin/no-unsupported-browser-features": [
      true,
      // Safari lacks `touch-action` only on the Mac, which has no touch screen.
      { browsers, ignorePartialSupport: true, ignore: ["css-paged-media", "css-touch-action"] },
    ],
    // Neither plugin knows these functions.
    "function-disallowed-list": ["anchor", "anchor-size", "calc-size", "light-dark", "mod", "rem", "round"],
  },
};
