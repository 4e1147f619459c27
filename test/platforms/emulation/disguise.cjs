/** What both emulations share. They are loaded with `node --require` before a program, on Linux, and change node's own modules. */
const childProcess = require("node:child_process");
const fs = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");
// these look at the platform once, when they are loaded, and have to see the true one
for (const name of ["os", "net", "tls", "tty", "dns", "http", "url"]) require(`node:${name}`);

const real = { ...fs, spawnSync: childProcess.spawnSync };

const failure = (code, syscall, what = "") =>
  Object.assign(new Error(`${code}: refused by the emulated system, ${syscall} '${what}'`), { code, syscall });

/** Puts `instead(original, ...args)` in the place of a method. */
function wrap(owner, name, instead) {
  const original = owner[name];
  owner[name] = Object.assign(function (...args) {
    return instead.call(this, original.bind(this), ...args);
  }, original);
}

/** Asks before each of these calls of node:fs, in its three forms. @param refusal gives the code of an error, or nothing */
function guard(names, refusal) {
  for (const name of names) {
    const errorOf = (args) => {
      const code = refusal(...args);
      return code ? failure(code, name, args[0]) : undefined;
    };
    const guarded = (call, ...args) => {
      const error = errorOf(args);
      if (error) throw error;
      return call(...args);
    };
    wrap(fs, `${name}Sync`, guarded);
    wrap(fs.promises, name, async (...args) => guarded(...args));
    wrap(fs, name, (call, ...args) => {
      const error = errorOf(args);
      return error ? process.nextTick(args.at(-1), error) : call(...args);
    });
  }
}

/** The kernel's own lock, so that it ends with its process. @throws an error with `code` where another has it */
function locked(fd, how, code) {
  if (real.spawnSync("flock", [how, "-n", "0"], { stdio: [fd, "ignore", "ignore"] }).status === 0) return fd;
  real.closeSync(fd);
  throw failure(code, "open");
}

/** No /proc, and none of Linux's programs; each node that is started gets the same emulation. */
function disguise(platform, emulation) {
  guard(["open", "readFile", "readdir", "readlink"], (path) => String(path).startsWith("/proc/") && "ENOENT");
  for (const name of ["spawn", "spawnSync"]) {
    wrap(childProcess, name, (call, program, args, options) =>
      program === process.execPath
        ? call(program, ["--require", emulation, ...args], options)
        : call(`/not-on-${platform}/${program}`, args, options),
    );
  }
  Object.defineProperty(process, "platform", { value: platform });
  syncBuiltinESMExports();
}

module.exports = { disguise, failure, guard, locked, real, wrap };
