/** The systems that these tests run on: macOS or Windows itself, and on Linux an emulation of each. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const dist = join(import.meta.dirname, "../../dist");
const isEmulated = process.platform === "linux";
/** A program that has not ended by then waits for something that does not come. */
const RUN_MS = 900_000;

function whatLacks(): string {
  if (!["bin/quorum-lab", "window"].every((part) => existsSync(join(dist, part)))) return "not built; npm run build";
  return isEmulated && spawnSync("flock", ["--version"]).error !== undefined ? "the emulations need flock" : "";
}
export const lacks = whatLacks();

export const systems = Object.entries({ darwin: "macOS", win32: "Windows" })
  .filter(([platform]) => isEmulated || platform === process.platform)
  .map(([platform, name]) => ({ platform, name: `${isEmulated ? "emulated " : ""}${name}${lacks === "" ? "" : ` (skipped: ${lacks})`}` }));

/** A user of such a system, with a home of their own. */
export class Laptop {
  private readonly folder = mkdtempSync(join(tmpdir(), "quorum-lab-laptop-"));
  /** with a blank, as the folders of both systems have */
  private readonly home = join(this.folder, "Zoë K");
  private readonly nodeFlags: readonly string[];
  private readonly env: NodeJS.ProcessEnv;

  constructor(platform: string) {
    const { home, folder } = this;
    const place = platform === "darwin" ? join(folder, "private home") : home;
    mkdirSync(place);
    // as /tmp and /var are there
    if (place !== home) symlinkSync(place, home);
    this.nodeFlags = isEmulated ? ["--require", join(import.meta.dirname, "emulation", `${platform}.cjs`)] : [];
    this.env = { ...process.env, HOME: home, LOCALAPPDATA: home, TMPDIR: home };
  }

  node(...args: readonly string[]) {
    const child = spawn(process.execPath, [...this.nodeFlags, ...args], { env: this.env, cwd: this.home, timeout: RUN_MS, stdio: ["ignore", "pipe", "pipe"] });
    const text = { out: "", err: "" };
    child.stdout.setEncoding("utf8").on("data", (data: string) => (text.out += data));
    child.stderr.setEncoding("utf8").on("data", (data: string) => (text.err += data));
    const finished = new Promise<typeof text & { code: number | null }>((resolve) => child.on("close", (code) => resolve({ code, ...text })));
    return { child, text, finished };
  }

  start(program: string, ...args: readonly string[]): ReturnType<Laptop["node"]> {
    return this.node(join(dist, "bin", program), ...args);
  }

  /** @returns what it printed. @throws where it fails */
  async run(program: string, ...args: readonly string[]): Promise<string> {
    const { code, out, err } = await this.start(program, ...args).finished;
    if (code !== 0) throw new Error(`${program} ${args.join(" ")}: exit ${code}\n${out}${err}`);
    return out;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
