/** Tests `quorum-lab drill` with realistic, imperfect input files, and its report for a Kubernetes drill. */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Report } from "../../core/drills/index.ts";
import { QUORUM_LAB, quorumLabSync, start } from "../shell/quorum-lab.ts";
import { library } from "./verify-solution.ts";

describe.skipIf(!existsSync(QUORUM_LAB))("quorum-lab drill (npm run build)", { timeout: 300_000 }, () => {
  let directory: string;
  beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), "quorum-drill-cli-"))));
  afterEach(() => rmSync(directory, { recursive: true, force: true }));
  const drill = (...args: string[]) =>
    quorumLabSync(["drill", ...args], {
      cwd: directory,
      env: { ...process.env, XDG_DATA_HOME: directory, LOCALAPPDATA: directory, HOME: directory },
      timeout: 280_000,
    });

  it("lists the valid drills of a directory, and names the invalid one", () => {
    cpSync(join(library.directory, "first-key"), join(directory, "mine"), { recursive: true });
    for (const name of ["draft", ".git"]) mkdirSync(join(directory, name));
    const { stdout, stderr, status } = drill("list", "--drills", directory);
    expect(stdout).toMatch(/^mine +level 1 .*\n$/);
    expect(stderr).toBe("draft is not listed, because it is invalid:\ndraft/drill.md: is missing\n");
    expect(status).toBe(1);
  });

  it.skipIf(!existsSync("/dev/full"))("deletes its lab if neither output can be written (/dev/full)", () => {
    const script = '"$0" drill run first-key --solution reference > /dev/full 2>&1';
    const { status } = spawnSync("sh", ["-c", script, QUORUM_LAB], { env: { ...process.env, TMPDIR: directory } });
    expect([status, readdirSync(directory)]).toEqual([1, []]);
  });

  it("writes an overview in the format of the file's extension, and refuses a mistyped record", () => {
    const attempt = {
      drill: "first-key",
      seed: 1,
      at: 1,
      seconds: 2,
      passed: true,
      points: 100,
      hints: 0,
      dangers: [],
      lost: -1,
      outageMs: -1,
    };
    writeFileSync(join(directory, "ada.json"), JSON.stringify({ version: 1, learner: "ada", attempts: [attempt] }));
    for (const [file, start] of Object.entries({
      "r.html": "<!doctype html>",
      "R.CSV": "learner,drill,",
      "r.Json": "[",
      "r.md": "# Drills",
    })) {
      expect(drill("overview", "ada.json", "--report", file).status).toBe(0);
      expect(readFileSync(join(directory, file), "utf8").slice(0, start.length)).toBe(start);
    }
    expect(drill("overview", "typo.json")).toMatchObject({
      status: 1,
      stdout: "",
      stderr: "typo.json does not exist\n",
    });
  });

  it("exits quietly when the reader of its output is gone", async () => {
    const { child, finished } = start(["drill", "lint"]);
    child.stdout.destroy();
    expect(await finished).toMatchObject({ err: "", code: 0 });
  });

  it("measures downtime at the Kubernetes API, and lists a command before its effects", () => {
    const solution = [
      "\uFEFFsleep 2",
      "sed -i s/--authorization-modes/--authorization-mode/ /etc/kubernetes/manifests/kube-apiserver.yaml; until kubectl get --raw /readyz; do sleep 0.3; done",
    ];
    writeFileSync(join(directory, "fix.sh"), `${solution.join("\r\n")}\r\n`);
    const { stdout } = drill("run", "apiserver-down", "--seed", "88291", "--solution", "fix.sh", "--json");
    const report = JSON.parse(stdout.trim().split("\n").at(-1)!) as Report;
    expect(report).toMatchObject({ passed: true, points: 100, rto: { service: "kubernetes" } });
    expect(report.rto!.longestMs).toBeGreaterThan(2000);
    const position = (part: string): number => report.timeline.findIndex((line) => line.text.includes(part));
    expect(position("sed -i")).toBeGreaterThan(position("the Kubernetes API is unavailable"));
    expect(position("the Kubernetes API is available again")).toBeGreaterThan(position("sed -i"));
  });
});
