/**
 * Generates dist/bin/NAME. The launcher runs the program's script in ../lib with its V8 code cache
 * (tools/launcher-caches.cjs), so that startup code is neither parsed nor compiled.
 */
import { readFileSync } from "node:fs";

const CACHES = readFileSync(new URL("./launcher-caches.cjs", import.meta.url), "utf8");

/** As a lab starts its servers (core/hosts/member/member-process.ts has the reason). */
const ONE_ARENA = "export MALLOC_ARENA_MAX=1; ";

/**
 * A command for the shell, and a string and a comment for Node. Where NODE_EXTRA_CA_CERTS is set, as on many corporate
 * computers, Node reads that file at each start: 40 of etcdctl's 100 ms. These programs use the system's CA bundle, as
 * etcd does.
 */
const firstLines = (nodeFlags) => `#!/bin/sh
":" //; unset NODE_EXTRA_CA_CERTS; ${ONE_ARENA}exec ${["node", ...nodeFlags].join(" ")} "$0" "$@"
`;

/** By default V8 compiles on four threads, which starves the main thread on a small computer. */
const ONE_HELPER = "--v8-pool-size=1";

/**
 * By default V8 lets the heap grow to four times the live data, and garbage keeps its buffers meanwhile. After a burst,
 * the young generation also stays at twice the semi-space for minutes. These flags cost 20 ms per start, because Node's
 * built-in code cache was made with other flags.
 */
const SMALL_HEAP = ["--heap-growing-percent=20", "--max-semi-space-size=4"];

/**
 * @param {string} name of the script in ../lib, without .js
 * @param {object} options
 * @param {readonly string[]} [options.parts] modules that are separate scripts in ../lib
 * @param {boolean} [options.signals] record SIGINT and SIGTERM during loading in
 *   globalThis[Symbol.for("quorum-lab.signals")], for a program that handles them (core/programs/node-io.ts)
 * @param {boolean} [options.ownAuthorities] the program names the CAs of every TLS connection, so Node's are not loaded
 * @param {boolean} [options.server] long-running, and starts no other program
 * @param {boolean} [options.tool] short-lived, and competes for CPU with the members that it calls
 * @param {boolean} [options.frugal] many instances run at once, with small heaps
 * @param {string} [options.calls] the export to call; the script runs nothing by itself
 * @param {string} [options.modulesFrom] a script in ../lib whose `modules()` replaces Node's modules for the program
 * @param {boolean} [options.keeps] write the caches at exit and on SIGUSR2
 * @param {readonly string[]} [options.exports] generate a module instead of a program. The names are written out so
 *   that `import` detects them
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
    modulesFrom,
    keeps = false,
    exports = [],
  } = options;
  const nodeFlags = [
    ...(ownAuthorities ? ["--use-openssl-ca"] : []),
    ...(frugal ? SMALL_HEAP : []),
    ...(server || tool ? [ONE_HELPER] : []),
  ];
  // A program that sees only a host's files uses the cache of the same program outside.
  const saves = keeps ? "build" : modulesFrom !== undefined ? "never" : server ? "server" : "command";
  return `${exports.length > 0 ? "" : firstLines(nodeFlags)}"use strict";
${signals ? NOTING : ""}const { readFileSync } = require("node:fs");
const { dirname, join } = require("node:path");
const { Script } = require("node:vm");
const { crc32 } = require("node:zlib");

const lib = join(dirname(__dirname), "lib");
const home = ${keeps ? 'require("node:fs").realpathSync(lib)' : "lib"};
const parts = new Map(${JSON.stringify(parts.map((part) => [part, null]))});
const compileWithCache = ((module) => {
${CACHES}return module.exports;
})({});

function load(name) {
  const filename = join(lib, name + ".js");
  const source = readFileSync(filename);
  const compile = (cachedData) => new Script(source.latin1Slice(), { filename: join(home, name + ".js"), cachedData });
  const script = compileWithCache({ lib, name, checksum: crc32(source) }, "${saves}", compile);
  const module = { exports: {} };
  script.runInThisContext()(module.exports, requirePart, module, filename, lib);
  return module.exports;
}

function requirePart(id) {
  if (!parts.has(id)) return require(id);
  if (parts.get(id) === null) parts.set(id, load(id));
  return parts.get(id);
}

${modulesFrom === undefined ? "" : `for (const [id, exports] of load(${JSON.stringify(modulesFrom)}).modules()) parts.set(id, exports);\n`}const loaded = load(${JSON.stringify(name)});
${calls === undefined ? "" : `loaded.${calls}();\n`}${exports.map((key) => `exports.${key} = loaded.${key};\n`).join("")}`;
}

const NOTING = `const told = (globalThis[Symbol.for("quorum-lab.signals")] = []);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => told.push(signal));
`;
