/**
 * The systems that these tests run on: macOS or Windows itself, and on Linux an emulation of each. WINDOWS_NODE names Windows' own
 * node.exe, which then runs under Wine instead, in the prefix WINEPREFIX: .ci/wine sets that up.
 */
import { spawn, spawnSync } from "node:child_process";
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { alive } from "../shell/quorum-lab.ts";
import { wine } from "./wine.ts";

const dist = join(import.meta.dirname, "../../dist");
const isEmulated = process.platform === "linux" && wine === undefined;
/** A program that has not ended by then waits for something that does not come. */
const RUN_MS = 900_000;

function whatLacks(): string {
  if (!["bin/quorum-lab", "window"].every((part) => existsSync(join(dist, part)))) return "not built; npm run build";
  return isEmulated && spawnSync("flock", ["--version"]).error !== undefined ? "the emulations need flock" : "";
}
export const lacks = whatLacks();

export const systems = Object.entries({ darwin: "macOS", win32: wine === undefined ? "Windows" : "Wine" })
  .filter(([platform]) => isEmulated || platform === (wine === undefined ? process.platform : "win32"))
  .map(([platform, name]) => ({
    platform,
    name: `${isEmulated ? "emulated " : ""}${name}${lacks === "" ? "" : ` (skipped: ${lacks})`}`,
  }));

/** A user of such a system, with a home of their own. */
export class Laptop {
  private readonly folder = mkdtempSync(join(wine?.driveC ?? tmpdir(), "quorum-lab-laptop-"));
  /** with a blank, as the folders of both systems have */
  private readonly home = join(this.folder, "Zoë K");
  private readonly command: readonly [string, ...string[]];
  private readonly env: NodeJS.ProcessEnv;

  constructor(platform: string) {
    const { home, folder } = this;
    const place = platform === "darwin" ? join(folder, "private home") : home;
    mkdirSync(place);
    // as /tmp and /var are there
    if (place !== home) symlinkSync(place, home);
    this.command = wine?.node ?? [
      process.execPath,
      ...(isEmulated ? ["--require", join(import.meta.dirname, "emulation", `${platform}.cjs`)] : []),
    ];
    // Wine finds its server by TMPDIR
    this.env = { ...process.env, HOME: home, LOCALAPPDATA: home, ...(wine === undefined && { TMPDIR: home }) };
  }

  /** A path that a program has told, for the tests. */
  ours(path: string): string {
    return wine?.outside(path) ?? path;
  }

  node(...args: readonly string[]) {
    // Wine cannot hand a pipe of Linux's to a program
    const folder = mkdtempSync(join(this.folder, "output-"));
    const stdio = ["in", "out", "err"].map((name) => openSync(join(folder, name), "a+"));
    const [program, ...flags] = this.command;
    const child = spawn(program, [...flags, ...args], { env: this.env, cwd: this.home, timeout: RUN_MS, stdio });
    for (const number of stdio) closeSync(number);
    const said = () => ({
      out: readFileSync(join(folder, "out"), "utf8"),
      err: readFileSync(join(folder, "err"), "utf8"),
    });
    const finished = new Promise<number | null>((resolve) => child.on("close", resolve)).then((code) => ({
      code,
      ...said(),
    }));
    return { child, said, finished };
  }

  start(program: string, ...args: readonly string[]): ReturnType<Laptop["node"]> {
    const path = join(dist, "bin", program);
    return this.node(wine?.inside(path) ?? path, ...args);
  }

  /** @returns what it printed. @throws where it fails */
  async run(program: string, ...args: readonly string[]): Promise<string> {
    const { code, out, err } = await this.start(program, ...args).finished;
    if (code !== 0) throw new Error(`${program} ${args.join(" ")}: exit ${code}\n${out}${err}`);
    return out;
  }

  /** Wine has numbers of its own for processes. */
  async runs(pid: number): Promise<boolean> {
    return wine === undefined ? alive(pid) : (await this.node("-e", `process.kill(${pid}, 0)`).finished).code === 0;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
