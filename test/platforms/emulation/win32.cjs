/**
 * Emulates Windows for a user who may not create symlinks: file names, modes, open files, locks, pipes and signals.
 * Paths keep forward slashes.
 */
const { ChildProcess } = require("node:child_process");
const fs = require("node:fs");
const { Server } = require("node:net");
const { emulate, failure, guard, locked, real, wrap } = require("./common.cjs");

guard(["symlink"], () => "EPERM");

const isRefused = (path) =>
  typeof path === "string" && /[<>:"|?*\\]|[^./][. ](\/|$)|\/(con|prn|aux|nul|com\d|lpt\d)([./]|$)/i.test(path);
guard(["open", "writeFile", "appendFile", "mkdir"], (path) => isRefused(path) && "ENOENT");
guard(["rename", "copyFile", "link"], (_, to) => isRefused(to) && "ENOENT");

/** On Windows, a mode only records whether the file is writable. */
function withoutMode(stats) {
  if (typeof stats?.mode === "number") stats.mode = (stats.mode & ~0o7777) | (stats.mode & 0o200 ? 0o666 : 0o444);
  return stats;
}
for (const name of ["stat", "lstat"]) {
  wrap(fs, `${name}Sync`, (call, ...args) => withoutMode(call(...args)));
  wrap(fs.promises, name, (call, ...args) => call(...args).then(withoutMode));
}
// Otherwise a directory that is copied with its mode could not be entered on Linux.
wrap(fs, "chmodSync", (chmod, path, mode) => chmod(path, mode | 0o500));

/** The PID of the first emulated process. The others are its children. */
const first = (process.env.EMULATED_FIRST ??= String(process.pid));

/** Processes and their descriptors can disappear at any time. */
function unlessGone(look) {
  try {
    return look();
  } catch {
    return [];
  }
}

function openFiles() {
  const children = unlessGone(() =>
    real.readFileSync(`/proc/${first}/task/${first}/children`, "utf8").split(" ").filter(Boolean),
  );
  const descriptors = [...new Set([first, String(process.pid), ...children])].flatMap((pid) =>
    unlessGone(() => real.readdirSync(`/proc/${pid}/fd`).map((fd) => `/proc/${pid}/fd/${fd}`)),
  );
  return descriptors.flatMap((path) => unlessGone(() => [real.readlinkSync(path)]));
}

// A rename cannot replace a directory or an open file, or move a directory that contains an open file.
guard(["rename"], (from, to) => {
  const there = real.lstatSync(to, { throwIfNoEntry: false });
  const [source, target] = [real.realpathSync(from), there && real.realpathSync(to)];
  return (
    (there?.isDirectory() || openFiles().some((path) => path === target || path.startsWith(`${source}/`))) && "EPERM"
  );
});
guard(["open"], (path) => real.existsSync(path) && real.statSync(path).isDirectory() && "EPERM");

const UV_FS_O_EXLOCK = 0x1000_0000;
wrap(fs, "openSync", (open, path, flags, mode) =>
  typeof flags === "number" && flags & UV_FS_O_EXLOCK
    ? locked(open(path, flags & ~UV_FS_O_EXLOCK, mode), "-x", "EBUSY")
    : open(path, flags, mode),
);

// Like an abstract socket, a named pipe disappears when its process exits.
wrap(Server.prototype, "listen", (listen, place, ...rest) =>
  listen(typeof place === "string" ? place.replace("\\\\.\\pipe\\", "\0pipe-") : place, ...rest),
);

// Only four signals exist, and each kills the process immediately.
const ENDING = ["SIGINT", "SIGQUIT", "SIGTERM", "SIGKILL"];
wrap(ChildProcess.prototype, "kill", function (kill, signal = "SIGTERM") {
  if (!ENDING.includes(signal)) throw failure("ERR_UNKNOWN_SIGNAL", "kill", signal);
  wrap(this, "emit", (emit, event, ...args) =>
    ["exit", "close"].includes(event) ? emit(event, null, signal) : emit(event, ...args),
  );
  return kill("SIGKILL");
});
wrap(process, "kill", (kill, pid, signal = "SIGTERM") => {
  if (signal === 0) return kill(pid, 0);
  if (!ENDING.includes(signal)) throw failure("ERR_UNKNOWN_SIGNAL", "kill", signal);
  return pid === process.pid ? process.exit(1) : kill(pid, "SIGKILL");
});

emulate("win32", __filename);
