/** The command-line archive works where the builder's Node.js does not exist. test/installers has the full trial. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { canEnterBareHost, makeBareHost, runOnBareHost } from "../installers/bare-host.ts";
import { ARCHIVE_NODE, buildCliArchive, SNAPSHOT } from "../installers/cli-archive.ts";
import { isBuilt, needs, project, run } from "./npm.ts";

const canRun = isBuilt && canEnterBareHost && ARCHIVE_NODE !== undefined;

describe.skipIf(!canRun)(`the command-line archive (needs Linux namespaces, ARCHIVE_NODE)${needs}`, () => {
  const home = mkdtempSync(join(tmpdir(), "quorum-lab-cli-"));
  const root = join(home, "host");
  const unpacked = join(root, "opt/my tools/quorum-lab-cli");
  const quorumLab = (...args: string[]) => runOnBareHost(root, "/usr/bin/quorum-lab", ...args);
  let archive: string;

  beforeAll(() => {
    archive = buildCliArchive(join(home, "out"));
    makeBareHost(root);
    mkdirSync(join(root, "opt/my tools"));
    run("tar", ["-xzf", archive], join(root, "opt/my tools"));
    symlinkSync("../../opt/my tools/quorum-lab-cli/bin/quorum-lab", join(root, "usr/bin/quorum-lab"));
  });
  afterAll(() => rmSync(home, { recursive: true, force: true }));

  it("has a checksum that sha256sum accepts", () => {
    const name = basename(archive);
    expect(readdirSync(join(home, "out")).toSorted()).toEqual([name, `${name}.sha256`]);
    expect(run("sha256sum", ["--check", `${name}.sha256`], join(home, "out"))).toBe(`${name}: OK\n`);
  });

  it("offers only quorum-lab, and has the license and the requirements of its Node.js", () => {
    expect(readdirSync(join(unpacked, "bin"))).toEqual(["quorum-lab"]);
    expect(readFileSync(join(unpacked, "node/LICENSE"), "utf8")).toContain("Copyright Node.js contributors");
    expect(readFileSync(join(unpacked, "README"), "utf8")).toMatch(/needs Linux on \w+ with glibc 2\.\d+ or later/);
  });

  it("checks a backup without privileges, environment or Node.js, through a link, from a read-only path with a space", () => {
    cpSync(SNAPSHOT, join(root, "opt/snapshot.db.gz"));
    const checked = quorumLab("backup", "check", "opt/snapshot.db.gz");
    expect(checked).toMatchObject({ status: 0, stderr: "" });
    expect(checked.stdout).toMatch(/^Will restore/);
  });

  it("says where a user without a home directory can keep labs", () => {
    expect(quorumLab("lab", "list")).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/\/quorum-lab\/labs'\. Labs and rehearsals need .*, or XDG_DATA_HOME\.\n$/),
    });
  });

  it("prints its help without arguments, instead of starting a lab", () => {
    expect(quorumLab()).toMatchObject({ status: 0, stdout: expect.stringContaining("Usage: quorum-lab") });
  });

  it("says what it needs on a host with another C library or processor", () => {
    const launcher = join(home, "launcher");
    writeFileSync(
      launcher,
      readFileSync(join(unpacked, "bin/quorum-lab"), "utf8").replaceAll("/ld-linux", "/ld-other"),
    );
    expect(spawnSync("sh", [launcher, "diagnose"], { encoding: "utf8" })).toMatchObject({
      status: 126,
      stderr: expect.stringMatching(
        /^quorum-lab: this archive needs Linux on \w+ with glibc .* This host has no \/lib/,
      ),
    });
  });

  describe("is not built from a Node.js", () => {
    const COPY = `import { copyNode } from "./tools/installers/node-runtime.mjs"; copyNode(...process.argv.slice(1));`;

    /** Any small program can stand in for Node.js, because only its ELF headers are read. */
    function copyAsNode(name: string, program: Buffer): void {
      const node = join(home, name, "bin/node");
      mkdirSync(join(home, name, "bin"), { recursive: true });
      writeFileSync(node, program, { mode: 0o755 });
      run(process.execPath, ["--input-type=module", "-e", COPY, node, join(home, name, "copy")], project);
    }

    it("that needs libraries of its distribution", () => {
      expect(() => copyAsNode("shared", readFileSync("/bin/bash"))).toThrow(
        "bin/node needs libraries that other hosts may lack: libtinfo.so.6.",
      );
    });

    it("that has a loader of its own", () => {
      const program = readFileSync("/bin/true", "latin1").replace("/ld-linux", "/ld-other");
      expect(() => copyAsNode("loader", Buffer.from(program, "latin1"))).toThrow(
        /standard loader, but by \/.*ld-other/,
      );
    });

    it("whose license is missing", () => {
      expect(() => copyAsNode("unlicensed", readFileSync("/bin/true"))).toThrow(
        `The license of Node.js is not in ${home}/unlicensed/LICENSE`,
      );
    });
  });
});
