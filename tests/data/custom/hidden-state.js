// The body of a handler. It walks over every object that it can reach without creating it, and lists those that it could change.
const thrown = action => {
  try {
    action();
  } catch (error) {
    return error;
  }
};
const recurse = () => recurse() + 1;
const fresh = [
  node, function () {}, function* () {}, async function () {}, async function* () {}, (function* () {})(), (async () => {})(),
  (async function* () {})(), [].values(), new Map().keys(), new Set().keys(), ""[Symbol.iterator](), "".matchAll(/x/g),
  [].values().map(x => x), Iterator.from({ next() {} }), new Uint8Array().values(), thrown(recurse),
  thrown(() => decodeURI("%")), thrown(() => null.x),
];
const paths = new Map([[globalThis, "globalThis"], [(strings => strings)`template`, "template"]]);
const add = (value, path) => Object(value) === value && !paths.has(value) && paths.set(value, path);
fresh.forEach((value, index) => add(Object.getPrototypeOf(index === 5 || index === 7 ? Object.getPrototypeOf(value) : value), `fresh[${index}]`));
add(Object.getOwnPropertyDescriptor((function () { return arguments; })(), "callee").get, "callee");

const changeable = [];
for (const [object, path] of paths) {
  if (!Object.isFrozen(object)) changeable.push(path);
  add(Object.getPrototypeOf(object), `${path}.__proto__`);
  for (const key of Reflect.ownKeys(object)) {
    const { value, get, set } = Object.getOwnPropertyDescriptor(object, key);
    const name = `${path}.${String(key)}`;
    [value, get, set].forEach(part => add(part, name));
    if (get) thrown(() => add(object[key], name));
    // A setter can store its value where freezing does not reach.
    if (set) thrown(() => (object[key] = 7, object[key] === 7 && changeable.push(name)));
  }
}
const lastMatch = RegExp.$1 ?? RegExp.lastMatch ?? null;
/(x)/.test("x");
node.state = { changeable, visited: paths.size, lastMatch };
