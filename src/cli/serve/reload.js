// Only under `cargo xtask serve` and `quorarium serve`: asks ten times a second which build is served, and loads the page again when it is a new one.
let seen = new URL(import.meta.url).search.slice(1);
setInterval(async () => {
  const build = await fetch("/__build").then((answer) => answer.text()).catch(() => seen);
  if (build !== seen) {
    location.reload();
  }
  seen = build;
}, 100);
