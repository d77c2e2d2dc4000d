#!/usr/bin/env bash
# Builds a site of each tool into out/. The present folder has a still, and the studio's two snippets for each: TOOL.lines and TOOL.once.
set -euo pipefail

python3 -m venv venv
venv/bin/pip install --quiet 'mkdocs-material==9.*' 'sphinx==9.*'
echo '{ "private": true }' > package.json
npm install --silent --no-audit --no-fund vitepress@1 @docusaurus/core@3 @docusaurus/preset-classic@3 react@19 react-dom@19 reveal.js@6

rm -rf out mkdocs vitepress docusaurus sphinx
mkdir -p out/reveal mkdocs/docs vitepress/.vitepress docusaurus/docs sphinx
for folder in out/reveal mkdocs/docs vitepress docusaurus/docs sphinx; do cp ./*.svg "$folder"; done

before='An entry on a majority of the servers can still be lost.'
after='So a leader commits only entries of its own term by counting.'
markdown() { printf '# Figure 8\n\n%s\n\n%s\n\n%s\n' "$before" "$(cat "$1.lines")" "$after"; }

markdown mkdocs > mkdocs/docs/index.md
printf 'site_name: Notes\ntheme: { name: material, font: false }\n%s\n' "$(cat mkdocs.once)" > mkdocs/mkdocs.yml
venv/bin/mkdocs build --quiet --strict --config-file mkdocs/mkdocs.yml --site-dir ../out/mkdocs

markdown vitepress > vitepress/index.md
echo "export default { base: '/vitepress/', $(cat vitepress.once) }" > vitepress/.vitepress/config.mjs
npx vitepress build vitepress --outDir out/vitepress

markdown docusaurus > docusaurus/docs/index.md
cp package.json docusaurus
echo "module.exports = { title: 'Notes', url: 'https://example.org', baseUrl: '/docusaurus/',
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]], $(cat docusaurus.once) }" > docusaurus/docusaurus.config.js
npx docusaurus build docusaurus --out-dir ../out/docusaurus

printf 'Figure 8\n========\n\n%s\n\n%s\n\n%s\n' "$before" "$(cat sphinx.lines)" "$after" > sphinx/index.rst
cp sphinx.once sphinx/conf.py
venv/bin/sphinx-build --quiet --fail-on-warning sphinx out/sphinx

cp node_modules/reveal.js/dist/reveal.{js,css} node_modules/reveal.js/dist/theme/white.css out/reveal
cat > out/reveal/index.html <<END
<!doctype html>
<meta charset="utf-8"><title>Figure 8</title>
<link rel="stylesheet" href="reveal.css"><link rel="stylesheet" href="white.css">
$(cat reveal.once)
<div class="reveal"><div class="slides">$(cat reveal.lines)<section>$after</section></div></div>
<script src="reveal.js"></script><script>Reveal.initialize()</script>
END
