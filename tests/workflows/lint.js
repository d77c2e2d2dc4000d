// Runs actionlint on every workflow, and on a wrong one, which it must refuse.
import { createLinter } from 'actionlint';
import { readFileSync, readdirSync } from 'node:fs';

// The npm build of actionlint is older than GitHub's `vars` context.
const UNKNOWN_VARS = 'undefined variable "vars"';

// A linter that has read one file may fail on the next.
const lint = async (text, name) => (await createLinter())(text, name).filter(it => !it.message.startsWith(UNKNOWN_VARS));

const folder = new URL('../../.github/workflows/', import.meta.url);
const names = readdirSync(folder);
const found = [];
for (const name of names) found.push(...await lint(readFileSync(new URL(name, folder), 'utf8'), name));
found.forEach(it => console.error(`${it.file}:${it.line}:${it.column}: ${it.message}`));

const wrong = await lint('on: push\njobs:\n  a:\n    runs-on: ubuntu-latest\n    steps:\n      - run: echo ${{ nothing.here }}\n', 'wrong.yml');
if (!wrong.length) throw Error('actionlint lets a wrong workflow pass');
console.log(`actionlint: ${names.join(', ')}: ${found.length} problems`);
process.exit(found.length ? 1 : 0);
