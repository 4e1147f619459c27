/**
 * The text of dist/bin/NAME. It starts the program whose code lies in ../lib as one script, with what V8 made of that script when
 * the program was built (tools/code-cache.mjs) beside it: a start then neither parses nor compiles what every start uses.
 *
 * A cache is taken only where it was made of these very bytes (two checksums, ours) by this very node under these flags; else it is as if it
 * were not there. V8's own check lets the cache of another build of its version pass, and crashes on it: builds are told apart by the size of
 * node's file. A cache has the trust of the program itself and lies where the program lies.
 */

/** Bytes before V8's data in a cache: "QLCC", CRC-32 of the script, CRC-32 of the data, size of node's file. V8 wants eight's multiple. */
export const CACHE_HEAD_BYTES = 16;

/**
 * For the shell an order, for node a string and a comment. Where NODE_EXTRA_CA_CERTS is set, as on many a company's machine, node reads
 * that file at each start, which is 40 ms of the 100 that etcdctl takes; authorities are those of the system's file here, as with etcd.
 */
const firstLines = (nodeFlags, setting) => `#!/bin/sh
":" //; unset NODE_EXTRA_CA_CERTS; ${setting}exec ${["node", ...nodeFlags].join(" ")} "$0" "$@"
`;

/** As a lab starts its servers (core/hosts/member/member-process.ts has the reason). */
const ONE_ARENA = "export MALLOC_ARENA_MAX=1; ";

/** By itself V8 compiles on four threads at once, while the one that does the work waits for a core. */
const ONE_HELPER = "--v8-pool-size=1";

/**
 * By itself V8 lets a heap grow to four times what lives in it, and with it the buffers that its garbage holds. Each start takes 20 ms more for
 * these flags: node's own modules were compiled under others.
 */
const SMALL_HEAP = ["--heap-growing-percent=20", "--max-semi-space-size=8"];

/**
 * @param {string} name of the script in ../lib, without .js
 * @param {object} options
 * @param {readonly string[]} [options.parts] modules that are scripts of their own in ../lib
 * @param {boolean} [options.signals] SIGINT and SIGTERM are noted from the first line on: a program with an end of its own (core/programs/node-io.ts)
 *   finds those that came while it was loaded in globalThis[Symbol.for("quorum-lab.signals")]
 * @param {boolean} [options.ownAuthorities] it names the authorities of every TLS connection itself (core/base/tls/authorities.ts): node's are not loaded
 * @param {boolean} [options.server] it runs for long, and starts no other program
 * @param {boolean} [options.tool] it runs for a moment, beside the members that it asks
 * @param {boolean} [options.frugal] many of it run side by side, with small heaps
 * @param {string} [options.calls] the script runs nothing by itself: this export of it is the program
 * @param {boolean} [options.keeps] makes the caches: at the end, and whenever SIGUSR2 comes
 * @param {readonly string[]} [options.exports] it is no program but a module with these names, which stand in its text so that `import` finds them
 */
export function launcherText(name, options = {}) {
  const {
    parts = [],
    signals = false,
    ownAuthorities = false,
    server = false,
    tool = false,
    frugal = false,
    calls,
    keeps = false,
    exports = [],
  } = options;
  const nodeFlags = [
    ...(ownAuthorities ? ["--use-openssl-ca"] : []),
    ...(frugal ? SMALL_HEAP : []),
    ...(server || tool ? [ONE_HELPER] : []),
  ];
  return `${exports.length > 0 ? "" : firstLines(nodeFlags, server ? ONE_ARENA : "")}"use strict";
${signals ? NOTING : ""}const { readFileSync, statSync } = require("node:fs");
const { dirname, join } = require("node:path");
const { Script } = require("node:vm");
const { crc32 } = require("node:zlib");

const lib = join(dirname(__dirname), "lib");
const home = ${keeps ? 'require("node:fs").realpathSync(lib)' : "lib"};
const parts = new Map(${JSON.stringify(parts.map((part) => [part, null]))});
const build = () => statSync(process.execPath).size >>> 0;

function cacheOf(name, source) {
  try {
    const bytes = readFileSync(join(lib, name + ".cache"));
    const data = bytes.subarray(${CACHE_HEAD_BYTES});
    const fits = bytes.latin1Slice(0, 4) === "QLCC" && bytes.readUInt32LE(4) === crc32(source) && bytes.readUInt32LE(8) === crc32(data);
    return fits && bytes.readUInt32LE(12) === build() ? data : undefined;
  } catch {
    return undefined; // it is only for speed: whatever is the matter with it, the program runs
  }
}

function load(name) {
  const filename = join(lib, name + ".js");
  const source = readFileSync(filename);
  const script = new Script(source.latin1Slice(), { filename: join(home, name + ".js"), cachedData: cacheOf(name, source) });
${keeps ? KEEPING : ""}  const module = { exports: {} };
  script.runInThisContext()(module.exports, requirePart, module, filename, lib);
  return module.exports;
}

function requirePart(id) {
  if (!parts.has(id)) return require(id);
  if (parts.get(id) === null) parts.set(id, load(id));
  return parts.get(id);
}

const loaded = load(${JSON.stringify(name)});
${calls === undefined ? "" : `loaded.${calls}();\n`}${exports.map((key) => `exports.${key} = loaded.${key};\n`).join("")}`;
}

const NOTING = `const told = (globalThis[Symbol.for("quorum-lab.signals")] = []);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => told.push(signal));
`;

/** Under another name first: a program that starts meanwhile finds the old cache or the new one. */
const KEEPING = `  const keep = () => {
    const { writeFileSync, renameSync } = require("node:fs");
    const data = script.createCachedData();
    const head = Buffer.alloc(${CACHE_HEAD_BYTES});
    head.write("QLCC");
    head.writeUInt32LE(crc32(source), 4);
    head.writeUInt32LE(crc32(data), 8);
    head.writeUInt32LE(build(), 12);
    const path = join(lib, name + ".cache");
    writeFileSync(path + "." + process.pid, Buffer.concat([head, data]));
    renameSync(path + "." + process.pid, path);
  };
  process.on("exit", keep);
  process.on("SIGUSR2", keep);
`;
