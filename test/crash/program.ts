/**
 * Bundles crash-etcd.ts with a code cache, so that it starts as fast as the product. Cached by the hash of the bundle.
 */
import { createHash } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

interface Bundles {
  bundleScript(name: string, entry: { readonly entryPoints: readonly string[] }): Promise<{ readonly text: string }>;
}
interface Launchers {
  launcherText(name: string, options: { readonly keeps: boolean }): string;
}

const here = fileURLToPath(new URL("./", import.meta.url));
const project = join(here, "../..");
const tool = async (name: string): Promise<unknown> => import(pathToFileURL(join(project, "tools", name)).href);

const KEPT_MS = 24 * 3600 * 1000;

export class CrashProgram {
  private constructor(private readonly directory: string) {}

  static async make(): Promise<CrashProgram> {
    const { bundleScript } = (await tool("bundle.mjs")) as Bundles;
    const { launcherText } = (await tool("launcher.mjs")) as Launchers;
    const { text: script } = await bundleScript("crash-etcd", { entryPoints: [join(here, "crash-etcd.ts")] });
    const parent = join(project, "node_modules", ".cache", "crash-etcd");
    const program = new CrashProgram(join(parent, createHash("sha256").update(script).digest("hex").slice(0, 16)));
    if (existsSync(program.directory)) return program;
    mkdirSync(parent, { recursive: true });
    // another run may still be using a bundle that was built from other sources
    for (const name of readdirSync(parent))
      if (Date.now() - statSync(join(parent, name)).mtimeMs > KEPT_MS) rmSync(join(parent, name), { recursive: true });
    const unfinished = mkdtempSync(join(parent, "new-"));
    for (const part of ["bin", "lib"]) mkdirSync(join(unfinished, part));
    writeFileSync(join(unfinished, "package.json"), '{"type":"commonjs"}\n');
    writeFileSync(join(unfinished, "lib", "etcd.js"), script);
    const launcher = join(unfinished, "bin", "etcd");
    writeFileSync(launcher, launcherText("etcd", { keeps: true }));
    chmodSync(launcher, 0o755);
    renameSync(unfinished, program.directory);
    return program;
  }

  get path(): string {
    return join(this.directory, "bin", "etcd");
  }

  /** Saves the code cache of a serving member, so that later members start faster. */
  learnFrom(pid: number): void {
    if (!existsSync(join(this.directory, "lib", "etcd.cache"))) process.kill(pid, "SIGUSR2");
  }
}
