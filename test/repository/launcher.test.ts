/**
 * Tests the launchers in dist/bin (tools/launcher.mjs): a code cache speeds up a start, and never changes what runs.
 */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { crc32 } from "node:zlib";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { nodeFlagsOf } from "../../core/hosts/member/node-flags.ts";

interface Launchers {
  readonly CACHE_HEAD_BYTES: number;
  launcherText(
    name: string,
    options?: { server?: boolean; frugal?: boolean; parts?: readonly string[]; signals?: boolean; keeps?: boolean },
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
const { launcherText, CACHE_HEAD_BYTES } = (await tool("launcher.mjs")) as Launchers;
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
function swapSource(source: string, path = cache()): void {
  expect(source.length).toBe(readFileSync(join(directory, "lib/p.js")).length);
  writeFileSync(join(directory, "lib/p.js"), source);
  const bytes = readFileSync(path);
  bytes.writeUInt32LE(crc32(Buffer.from(source)), 4);
  writeFileSync(path, bytes);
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

describe("a server's code cache in the desktop app's directory", () => {
  const own = () => join(directory, "caches", "p.cache");
  const runLong = (...flags: string[]) =>
    run(undefined, { nodeArgs: [...flags, "--require", join(directory, "no-delay.cjs")] });

  beforeEach(() => {
    mkdirSync(dirname(own()));
    vi.stubEnv("QUORUM_LAB_CODE_CACHE", dirname(own()));
    write("no-delay.cjs", "globalThis.setTimeout = (run) => (setImmediate(run), { unref() {} });");
    write("lib/p.js", says("one"));
    write("bin/p", launcherText("p", { server: true }));
  });
  afterEach(() => void vi.unstubAllEnvs());

  test("is written by one start and used by the next", () => {
    expect(runLong()).toBe("one");
    swapSource(says("two"), own());
    expect(runLong()).toBe("one");
    expect(existsSync(cache())).toBe(false);
  });

  test("is replaced after an update, and when V8 rejects it", () => {
    runLong();
    write("lib/p.js", says("two"));
    expect(runLong("--no-opt")).toBe("two");
    expect(runLong()).toBe("two");
    swapSource(says("six"), own());
    expect(run()).toBe("two");
  });

  test("that cannot be written neither stops the server nor leaves a file", () => {
    mkdirSync(own());
    expect(runLong()).toBe("one");
    expect(readdirSync(dirname(own()))).toEqual(["p.cache"]);
  });

  test("is not written outside the desktop app", () => {
    vi.stubEnv("QUORUM_LAB_CODE_CACHE", undefined);
    expect(runLong()).toBe("one");
    expect(readdirSync(join(directory, "lib"))).toEqual(["p.js"]);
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

  test.skipIf(process.platform === "win32")("uses a single malloc arena if it is a server, as in a lab", () => {
    make(script("process.stdout.write(String(process.env.MALLOC_ARENA_MAX))"), { server: true });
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
        'process.kill(process.pid,"SIGTERM");setTimeout(()=>process.stdout.write(String(globalThis[Symbol.for("quorum-lab.signals")])),20);',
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
