/**
 * Tests the launchers in dist/bin (tools/launcher.mjs): a code cache speeds up a start, and never changes what runs.
 */
import { execFile, spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { crc32 } from "node:zlib";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { nodeFlagsOf } from "../../core/hosts/member/node-flags.ts";

interface Launchers {
  launcherText(
    name: string,
    options?: {
      server?: boolean;
      frugal?: boolean;
      parts?: readonly string[];
      signals?: boolean;
      keeps?: boolean;
      modulesFrom?: string;
    },
  ): string;
}
interface Bundles {
  bundleScript(
    name: string,
    entry: { readonly stdin: { readonly contents: string; readonly resolveDir: string } },
    options?: { readonly rare?: readonly string[] },
  ): Promise<{ readonly text: string; readonly map: string }>;
}

const tool = async (name: string): Promise<unknown> =>
  import(pathToFileURL(join(import.meta.dirname, "../../tools", name)).href);
const CACHE_HEAD_BYTES = 24;
const { launcherText } = (await tool("launcher.mjs")) as Launchers;
const { bundleScript } = (await tool("bundle.mjs")) as Bundles;

/**
 * The format in which the build writes a program: the wrapper function that Node's loader would put around a module.
 */
const script = (body: string): string => `(function(exports,require,module,__filename,__dirname){${body}\n})`;
const says = (word: string): string =>
  script(`const say=()=>"${word}";process.stdout.write(say()+process.argv.slice(2).join(" "));`);

let directory: string;
const cache = (): string => join(directory, "lib", "p.cache");

function write(name: string, text: string): void {
  writeFileSync(join(directory, name), text);
  chmodSync(join(directory, name), 0o755);
}

function run(
  program = join(directory, "bin", "p"),
  options: { args?: string[]; nodeArgs?: string[]; cwd?: string } = {},
): string {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [...(options.nodeArgs ?? []), program, ...(options.args ?? [])],
    {
      encoding: "utf8",
      cwd: options.cwd,
    },
  );
  return `${stdout}${stderr}${status === 0 ? "" : ` exit ${status}`}`;
}

/** Writes the program, and a cache of it. */
function make(source: string, options: { server?: boolean; frugal?: boolean; parts?: readonly string[] } = {}): void {
  write("lib/p.js", source);
  write("bin/p", launcherText("p", { ...options, keeps: true }));
  run();
  write("bin/p", launcherText("p", options));
}

/**
 * Replaces the source of `p` with another of the same length, and updates the cache's checksum so that V8 cannot detect
 * it.
 */
function swapSource(source: string): void {
  expect(source.length).toBe(readFileSync(join(directory, "lib/p.js")).length);
  writeFileSync(join(directory, "lib/p.js"), source);
  const bytes = readFileSync(cache());
  bytes.writeUInt32LE(crc32(Buffer.from(source)), 4);
  writeFileSync(cache(), bytes);
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-lab-launcher-"));
  for (const name of ["bin", "lib"]) mkdirSync(join(directory, name));
});
afterEach(() => {
  for (const name of ["bin", "lib"]) chmodSync(join(directory, name), 0o755);
  rmSync(directory, { recursive: true });
});

describe("a program's code cache", () => {
  test("is used if it matches the source", () => {
    make(says("one"));
    expect(run()).toBe("one");
    // only cached code can still print the text that the source no longer contains
    swapSource(says("two"));
    expect(run()).toBe("one");
  });

  test("is also used for separately loaded parts", () => {
    make(script('process.stdout.write(require("part").word+require("part").times);'), { parts: ["part"] });
    write(
      "lib/part.js",
      script('globalThis.times=(globalThis.times??0)+1;exports.word="x";exports.times=globalThis.times;'),
    );
    expect(run()).toBe("x1");
    swapSource(script('process.stdout.write(require("part").word+require("part").maybe);'));
    expect(run()).toBe("x1");
  });

  test("is ignored if it belongs to a different source of the same length", () => {
    make(says("one"));
    writeFileSync(join(directory, "lib/p.js"), says("two"));
    expect(run()).toBe("two");
  });

  test("is ignored if it comes from a different Node build, even if V8 would accept it", () => {
    make(says("one"));
    swapSource(says("two"));
    write("other-node.cjs", "process.execPath = __filename;");
    expect(run(undefined, { nodeArgs: ["--require", join(directory, "other-node.cjs")] })).toBe("two");
  });

  test("is ignored if any part is corrupt", () => {
    make(says("one"));
    const whole = readFileSync(cache());
    const step = Math.max(1, Math.floor(whole.length / 4));
    for (let at = 0; at < whole.length; at += step) {
      const bytes = Buffer.from(whole);
      bytes[at]! ^= 0x10;
      writeFileSync(cache(), bytes);
      expect([at, run()]).toEqual([at, "one"]);
    }
    for (const length of [0, CACHE_HEAD_BYTES - 1, CACHE_HEAD_BYTES, whole.length - 1]) {
      writeFileSync(cache(), whole.subarray(0, length));
      expect([length, run()]).toEqual([length, "one"]);
    }
  });

  test("is ignored if its checksums match but it is not a cache from this V8", () => {
    make(says("one"));
    const whole = readFileSync(cache());
    const withData = (data: Buffer): void => {
      const head = Buffer.from(whole.subarray(0, CACHE_HEAD_BYTES));
      head.writeUInt32LE(crc32(data), 8);
      writeFileSync(cache(), Buffer.concat([head, data]));
    };
    const data = whole.subarray(CACHE_HEAD_BYTES);
    // V8's header: magic number, and hashes of the version, the source and the flags
    for (const field of [0, 4, 8, 12]) {
      const foreign = Buffer.from(data);
      foreign.writeUInt32LE((foreign.readUInt32LE(field) ^ 1) >>> 0, field);
      withData(foreign);
      expect([field, run()]).toEqual([field, "one"]);
    }
    withData(Buffer.alloc(4096, 7));
    expect(run()).toBe("one");
    withData(Buffer.alloc(0));
    expect(run()).toBe("one");
  });

  test("may be missing, be a directory, or have been created with different Node flags", () => {
    make(says("one"));
    expect(run(undefined, { nodeArgs: ["--no-opt", "--max-lazy"] })).toBe("one");
    rmSync(cache());
    expect(run()).toBe("one");
    mkdirSync(cache());
    expect(run()).toBe("one");
  });
});

describe.skipIf(process.platform !== "linux")("a code cache in the user's directory", () => {
  /** Reports the use of a cache, and fires the timers of the first RUNS_MS at once. */
  const PRELOAD = `const vm = require("node:vm"), { env } = process;
    vm.Script = class extends vm.Script {
      constructor(...args) { super(...args); if (this.cachedDataRejected === false) process.stdout.write("cached "); }
    };
    require("node:timers").setTimeout = (run, ms) => (ms <= Number(env.RUNS_MS) && setImmediate(run), { unref() {} });
    if (env.OTHER_NODE) process.execPath = __filename;
    if (env.OTHER_USER) process.geteuid = () => process.getuid() + 1;`;
  const own = (): string => join(directory, ".cache/quorum-lab/code-cache");
  const files = (): string[] => readdirSync(own()).map((name) => join(own(), name));
  const inode = (): number => statSync(files()[0]!).ino;

  async function start(variables: Record<string, string> = {}, ...args: string[]): Promise<string> {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, ["-r", "./preload.cjs", "bin/p", ...args], {
      cwd: directory,
      env: { HOME: directory, ...variables },
    });
    return stdout + stderr;
  }

  beforeEach(() => {
    write("preload.cjs", PRELOAD);
    write("lib/p.js", says("one"));
    write("bin/p", launcherText("p"));
  });

  test("is written by concurrent first starts, used by the next, and made again if it is damaged", async () => {
    await Promise.all([start(), start(), start()]);
    expect(files()).toHaveLength(1);
    expect(await start()).toBe("cached one");
    truncateSync(files()[0]!, 100);
    expect([await start(), await start()]).toEqual(["one", "cached one"]);
    expect(readdirSync(join(directory, "lib"))).toEqual(["p.js"]);
  });

  test("is extended once by each new command, and by its first long run", async () => {
    await start({}, "version");
    for (const variables of [{}, { RUNS_MS: "5000" }]) {
      const before = inode();
      await start(variables, "put", "a");
      const after = inode();
      await start(variables, "put", "b");
      expect([after === before, inode()]).toEqual([false, after]);
    }
  });

  test("is written by a server that is killed early", async () => {
    write("bin/p", launcherText("p", { server: true }));
    write("lib/p.js", script('setImmediate(() => process.kill(process.pid, "SIGKILL"))'));
    await expect(start({ RUNS_MS: "500" })).rejects.toMatchObject({ signal: "SIGKILL" });
    expect(files()).toHaveLength(1);
  });

  test("is kept for each Node build, set of flags and release", async () => {
    const runtimes = [{}, { OTHER_NODE: "1" }, { NODE_OPTIONS: "--max-old-space-size=200" }];
    for (const output of ["one", "cached one"])
      for (const variables of runtimes) expect(await start(variables)).toBe(output);
    write("lib/p.js", says("two"));
    expect([await start(), await start()]).toEqual(["two", "cached two"]);
  });

  test("is made only if the build's cache does not fit", async () => {
    make(says("one"));
    expect([await start(), existsSync(own())]).toEqual(["cached one", false]);
    expect([await start({ OTHER_NODE: "1" }), await start({ OTHER_NODE: "1" })]).toEqual(["one", "cached one"]);
  });

  test("is not used if another user could have written it", async () => {
    await start();
    chmodSync(files()[0]!, 0o666);
    expect(await start()).toBe("one");
    const before = inode();
    expect([await start({ OTHER_USER: "1" }), inode()]).toEqual(["one", before]);
    chmodSync(own(), 0o770);
    expect([await start(), inode()]).toEqual(["one", before]);
  });

  test("is not written when it is off, or if the home is missing, unusable or another user's", async () => {
    const unusable = { HOME: join(directory, "lib/p.js") };
    for (const variables of [{ QUORUM_LAB_CODE_CACHE: "off" }, { HOME: "" }, unusable, { OTHER_USER: "1" }])
      expect(await start(variables)).toBe("one");
    expect(readdirSync(directory)).toEqual(["bin", "lib", "preload.cjs"]);
  });

  test("is only read by a program that runs on a host's files", async () => {
    await start();
    write("lib/host.js", script("exports.modules = () => [];"));
    write("bin/p", launcherText("p", { modulesFrom: "host" }));
    expect([await start(), files().length]).toEqual(["cached one", 1]);
  });

  test("that cannot be replaced leaves no temporary file", async () => {
    await start();
    const [path] = files();
    rmSync(path!);
    mkdirSync(path!);
    expect([await start(), files()]).toEqual(["one", [path]]);
  });

  test("evicts the oldest caches above the limit, and no other file", async () => {
    mkdirSync(own(), { recursive: true, mode: 0o700 });
    const paths = ["notes", "a-00000000.cache.7", "a-00000001.cache", "b-00000002.cache"].map((name) =>
      join(own(), name),
    );
    paths.forEach((path, time) => {
      writeFileSync(path, "");
      truncateSync(path, 40e6);
      utimesSync(path, time, time);
    });
    await start({ HOME: "", QUORUM_LAB_CODE_CACHE: own() });
    expect(paths.map((path) => existsSync(path))).toEqual([true, false, false, true]);
  });
});

const lib = join(import.meta.dirname, "../../dist/lib");
const built = ["etcd", "etcdctl", "etcdutl", "quorum-lab"];

describe.skipIf(!built.every((name) => existsSync(join(lib, `${name}.cache`))))(
  "the code caches that the build made (npm run build)",
  () => {
    test.each(built)("of %s is used", (name) => {
      const launcher = readFileSync(join(lib, "../bin", name), "utf8");
      const reported = launcher.replace(
        "  const module = {",
        "  process.stderr.write(`rejected: ${script.cachedDataRejected}\\n`);\n  const module = {",
      );
      rmSync(join(directory, "lib"), { recursive: true });
      symlinkSync(lib, join(directory, "lib"));
      write("bin/p", reported);
      expect(
        run(undefined, { args: ["--version"], nodeArgs: [...nodeFlagsOf(join(directory, "bin", "p"))!] }),
      ).toContain("rejected: false\n");
    });
  },
);

describe("a program", () => {
  test("runs through a symlink, from any directory and from a read-only installation, and writes nothing", () => {
    make(says("one "));
    const link = join(directory, "link");
    symlinkSync(join(directory, "bin", "p"), link);
    for (const name of ["bin", "lib"]) chmodSync(join(directory, name), 0o555);
    const before = readFileSync(cache());
    expect(run(link, { args: ["a", "b"], cwd: tmpdir() })).toBe("one a b");
    expect(run("../bin/p", { cwd: join(directory, "lib") })).toBe("one ");
    expect(readFileSync(cache()).equals(before)).toBe(true);
  });

  test.skipIf(process.platform === "win32")("uses a single malloc arena, as in a lab", () => {
    make(script("process.stdout.write(String(process.env.MALLOC_ARENA_MAX))"));
    const env = { PATH: dirname(process.execPath) };
    expect(spawnSync(join(directory, "bin", "p"), { encoding: "utf8", env }).stdout).toBe("1");
  });

  test.skipIf(process.platform === "win32")("gets the same flags for node from a shell and from a lab", () => {
    make(script("process.stdout.write(JSON.stringify(process.execArgv))"), { server: true, frugal: true });
    const program = join(directory, "bin", "p");
    const flags = JSON.parse(
      spawnSync(program, { encoding: "utf8", env: { PATH: dirname(process.execPath) } }).stdout,
    ) as string[];
    expect(flags).toContain("--v8-pool-size=1");
    expect(nodeFlagsOf(program)).toEqual(flags);
  });

  test("does not swallow a signal that arrives while it is loading", () => {
    write(
      "lib/p.js",
      script(
        'process.kill(process.pid,"SIGTERM");const told=globalThis[Symbol.for("quorum-lab.signals")];(function poll(){told.length>0?process.stdout.write(String(told)):setTimeout(poll,5)})();',
      ),
    );
    write("bin/p", launcherText("p", { signals: true }));
    expect(run()).toBe("SIGTERM");
  });

  test("may load modules while it runs, with a cache and without", async () => {
    const contents =
      'import("node:path").then(async ({ sep }) => process.stdout.write(sep + /[ä€]/.exec("x€") + ((await import("node:" + "os")).EOL === "" ? "" : "x")));';
    const { text: source } = await bundleScript("p", { stdin: { contents, resolveDir: directory } });
    make(source);
    const expected = `${join("a", "b")[1]}€x`;
    expect(run()).toBe(expected);
    rmSync(cache());
    expect(run()).toBe(expected);
  });
});

describe("strict mode", () => {
  test.each([
    ["a script", ""],
    ["a script that uses import.meta.url", "globalThis.url = import.meta.url;"],
  ])("applies to %s", async (_name, first) => {
    const contents = `${first} try { Object.freeze({}).x = 1; } catch (error) { process.stdout.write(error.name); }`;
    write("lib/p.js", (await bundleScript("p", { stdin: { contents, resolveDir: directory } })).text);
    write("bin/p", launcherText("p"));
    expect(run()).toBe("TypeError");
  });
});

describe("lazily loaded modules", () => {
  test("are loaded when one of their exports is first used", async () => {
    const contents = `import { Worker } from "node:worker_threads"; import * as dgram from "node:dgram"; import { join } from "node:path";
      const has = (name) => process.moduleLoadList.includes("NativeModule " + name);
      const before = [has("worker_threads"), has("dgram")];
      const used = [typeof Worker, typeof dgram.createSocket, join("a")];
      process.stdout.write(JSON.stringify([before, used, has("worker_threads"), has("dgram")]));`;
    write(
      "lib/p.js",
      (
        await bundleScript(
          "p",
          { stdin: { contents, resolveDir: directory } },
          { rare: ["node:worker_threads", "node:dgram"] },
        )
      ).text,
    );
    write("bin/p", launcherText("p"));
    expect(JSON.parse(run())).toEqual([[false, false], ["function", "function", "a"], true, true]);
  });
});
