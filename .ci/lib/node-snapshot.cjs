// The source of the startup snapshot that .ci/lib/install.sh builds. It uses accessors instead of the callbacks of
// node:v8, because with that module in the snapshot, a worker thread crashes when it loads node:net.
const wrapper = process.argv[2];
const addedFlags = Number(process.argv[3]);

function define(object, name, get, set = () => undefined) {
  Object.defineProperty(object, name, { get, set, configurable: true, enumerable: true });
}

/** Replaces the value that Node assigns at startup. Later assignments work as usual. */
function replaceAtStartup(name, replace) {
  const assign = (value) => Object.defineProperty(process, name, { value: replace(value), writable: true });
  define(process, name, undefined, assign);
}

// Child processes must get the snapshot too, so they are started through the wrapper script, which adds its flags.
replaceAtStartup("execPath", () => wrapper);
replaceAtStartup("execArgv", (flags) => flags.slice(addedFlags));

// Node 24 clears this property in snapshots.
const { Console } = console;
define(console, "Console", () => Console);
