// Starts the download of the address's early picture, which `early_picture.js` shows. This script is small and comes before the
// style sheet, so that the picture and the style sheet arrive at about the same time.
{
  /**
   * The addresses that have a picture, from `quorarium early-pictures`.
   * @type {string[]}
   */
  const addresses = [/* addresses */];
  const layouts = {
    phone: "(width<=699px)",
    tablet: "(699px<width<=1179px)",
    laptop: "(1179px<width<=1619px)",
    desktop: "(1619px<width)",
  };
  // A picture shows the first part of a lesson, or a lab without options. Any other address has a different state.
  const address = location.hash.replace(/^(#\/learn\/[^/]+)\/1$/, "$1").slice(2);
  for (const [layout, media] of Object.entries(layouts)) {
    if (!addresses.includes(address) || !matchMedia(media).matches) continue;
    const href = `early/${address}.${layout}.json`;
    const link = { id: "early-picture", rel: "preload", as: "fetch", crossOrigin: "", media, href };
    document.head.append(Object.assign(document.createElement("link"), link));
  }
  // This tells `early_picture.js` that it need not wait for this script.
  document.currentScript?.remove();
}
