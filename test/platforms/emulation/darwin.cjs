/**
 * Emulates macOS: 127.0.0.1 is the only loopback address, there are no abstract sockets, and open(2) can take locks.
 */
const fs = require("node:fs");
const { Server, Socket } = require("node:net");
const { emulate, failure, locked, wrap } = require("./common.cjs");

const O_SHLOCK = 0x10;
const O_EXLOCK = 0x20;
const O_NONBLOCK = 0x4;

wrap(fs, "openSync", (open, path, flags, mode) => {
  if (typeof flags !== "number" || (flags & (O_SHLOCK | O_EXLOCK)) === 0) return open(path, flags, mode);
  return locked(
    open(path, flags & ~(O_SHLOCK | O_EXLOCK | O_NONBLOCK), mode),
    flags & O_EXLOCK ? "-x" : "-s",
    "EAGAIN",
  );
});

const isAbsent = (place) =>
  typeof place === "string" && (place.startsWith("\0") || (place.startsWith("127.") && place !== "127.0.0.1"));
const namesAbsent = ([first, second]) => [first, first?.host, first?.path, second].some(isAbsent);

wrap(Server.prototype, "listen", function (listen, ...args) {
  if (!namesAbsent(args)) return listen(...args);
  process.nextTick(() => this.emit("error", failure("EADDRNOTAVAIL", "listen")));
  return this;
});

// Another test's lab may be listening on such an address.
wrap(Socket.prototype, "connect", function (connect, ...args) {
  if (!namesAbsent(args.flat())) return connect(...args);
  this.connecting = true;
  setImmediate(() => this.destroy(failure("ETIMEDOUT", "connect")));
  return this;
});

emulate("darwin", __filename);
