/**
 * Uses the command-line archive in the directory $INSTALLERS (default: `out`) on a bare host, and builds and uses its
 * image. The tests of the archive depend on their order.
 */
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { gzipSync, gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { run } from "../packages/npm.ts";
import { makeBareHost, runOnBareHost, USER } from "./bare-host.ts";
import { cliArchiveIn, ImageBuilder, SNAPSHOT } from "./cli-archive.ts";
import { expectPassed, SELF_TEST } from "./self-test.ts";

interface ImageConfig {
  readonly User: string;
  readonly Entrypoint: readonly string[];
  readonly Env: readonly string[];
}

const BYTES_MAX = 55_000_000;
const made = resolve(process.env["INSTALLERS"] ?? "out");

describe.runIf(process.platform === "linux")("the command-line archive (Linux)", () => {
  const home = mkdtempSync(join(tmpdir(), "quorum-lab-cli-"));
  const root = join(home, "host");
  let archive: string;

  /** @returns its output, after checking that it succeeded */
  function quorumLab(...args: string[]): string {
    const line = 'XDG_DATA_HOME=/tmp/data exec /opt/quorum-lab-cli/bin/quorum-lab "$@"';
    const { status, stdout, stderr } = runOnBareHost(root, "/bin/sh", "-c", line, "sh", ...args);
    expect(status, stdout + stderr).toBe(0);
    return stdout;
  }

  beforeAll(() => {
    archive = cliArchiveIn(made);
    makeBareHost(root);
    run("tar", ["-xzf", archive], join(root, "opt"));
    copyFileSync(SNAPSHOT, join(root, "opt/snapshot.db.gz"));
  });
  afterAll(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));

  it("is under 55 MB with ordinary compression", () => {
    // --fast compresses less.
    const { size } = statSync(archive);
    expect(size < BYTES_MAX ? size : gzipSync(gunzipSync(readFileSync(archive))).length).toBeLessThan(BYTES_MAX);
  });

  it("passes the self-test", async () => {
    expect(await expectPassed(Promise.resolve(quorumLab(...SELF_TEST)))).toMatchObject({ electron: null });
  });

  it("runs a lab, with passwords and jq", () => {
    const line = "etcdctl put a 1 && etcdctl user add ada:word && jq -n 1+1";
    expect(quorumLab("sh", "--lab", "/tmp/lab", "--members", "1", "-c", line)).toBe("OK\nUser ada created\n2\n");
  });

  it("diagnoses and salvages that lab's data directory", () => {
    const directory = "/tmp/lab/hosts/m1/var/lib/etcd";
    expect(quorumLab("diagnose", directory)).toMatch(/^No /);
    expect(quorumLab("salvage", directory, "-o", "/tmp/salvaged.db")).toMatch(/^.*exact/i);
    expect(quorumLab("backup", "get", "/tmp/salvaged.db", "a")).toMatch(/^a +2 +2 +1 +1 B$/m);
  });

  it("rehearses a recovery, and writes its runbook", () => {
    const options = ["--scenario", "total-loss", "--auto", "--runbook", "/tmp/runbook.md"];
    quorumLab("backup", "rehearse", "/opt/snapshot.db.gz", ...options);
    expect(readFileSync(join(root, "tmp/runbook.md"), "utf8")).toContain("snapshot restore");
  });

  describe.runIf(process.getuid?.() === 0)("its image (needs root)", () => {
    let builder: ImageBuilder;

    beforeAll(() => {
      mkdirSync(join(home, "images"));
      builder = new ImageBuilder(join(home, "images"));
    });

    it("checks a backup as an unprivileged user, on a read-only file system", () => {
      builder.build("quorum-lab", archive);
      const { config } = (JSON.parse(builder.buildah("inspect", "quorum-lab")) as { OCIv1: { config: ImageConfig } })
        .OCIv1;
      expect(config).toMatchObject({ User: `${USER}:${USER}`, Entrypoint: ["quorum-lab"] });

      const mounted = builder.buildah("mount", builder.buildah("from", "--pull-never", "quorum-lab"));
      copyFileSync(SNAPSHOT, join(mounted, "snapshot.db.gz"));
      const line = `export ${config.Env.join(" ")}; exec ${config.Entrypoint.join(" ")} backup check /snapshot.db.gz`;
      expect(runOnBareHost(mounted, "/bin/sh", "-c", line)).toMatchObject({
        status: 0,
        stdout: expect.stringMatching(/^Will restore/),
      });
    });

    it("is not built from the archives of two versions", () => {
      const older = join(home, archive.replace(/^.*-(?=linux-)/, "quorum-lab-cli-0.0.1-"));
      copyFileSync(archive, older);
      expect(() => builder.build("ambiguous", archive, older)).toThrow(/exactly one archive.*cli-0\.0\.1-/);
    });
  });
});
