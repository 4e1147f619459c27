/**
 * Shared by both emulations. An emulation is preloaded with `node --require` on Linux and patches Node's built-in
 * modules.
 */
const childProcess = require("node:child_process");
const fs = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");
// These modules read the platform once, at load time, and must see the real one.
for (const name of ["os", "net", "tls", "tty", "dns", "http", "url"]) require(`node:${name}`);

const real = { ...fs, spawnSync: childProcess.spawnSync };

const failure = (code, syscall, what = "") =>
  Object.assign(new Error(`${code}: refused by the emulated system, ${syscall} '${what}'`), { code, syscall });

/** Replaces a method with `instead(original, ...args)`. */
function wrap(owner, name, instead) {
  const original = owner[name];
  owner[name] = Object.assign(function (...args) {
    return instead.call(this, original.bind(this), ...args);
  }, original);
}

/**
 * Guards the sync, promise and callback forms of these node:fs calls. @param refusal returns an error code, or a falsy
 * value to allow the call
 */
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

/**
 * Takes a kernel lock, which is released when the process exits. @throws an error with `code` if the file is already
 * locked
 */
function locked(fd, how, code) {
  if (real.spawnSync("flock", [how, "-n", "0"], { stdio: [fd, "ignore", "ignore"] }).status === 0) return fd;
  real.closeSync(fd);
  throw failure(code, "open");
}

/** Hides /proc and Linux programs, and preloads the same emulation in every Node child process. */
function emulate(platform, emulation) {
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

module.exports = { emulate, failure, guard, locked, real, wrap };
