/** Tests the commands with which a teacher writes a class, and a learner uses it without the UI. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { QUORUM_LAB, quorumLabSync } from "../shell/quorum-lab.ts";

describe.skipIf(!existsSync(QUORUM_LAB))(
  "quorum-lab class, drill new and lesson new (npm run build)",
  { timeout: 300_000 },
  () => {
    let directory: string;
    beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), "quorum-drill-cli-"))));
    afterEach(() => rmSync(directory, { recursive: true, force: true }));
    const run = (...args: string[]) =>
      quorumLabSync(args, {
        cwd: directory,
        env: { ...process.env, XDG_DATA_HOME: directory, LOCALAPPDATA: directory, HOME: directory },
        timeout: 280_000,
      });
    const drill = (...args: string[]) => run("drill", ...args);

    it("writes a valid drill and a valid lesson", () => {
      expect(drill("new", "mine").status).toBe(0);
      expect(drill("lint", "--drills", "drills").stdout).toBe("1 drill is valid\n");
      expect(drill("new", "mine")).toMatchObject({ status: 1, stderr: `${join("drills", "mine")} already exists\n` });
      expect(run("lesson", "new", "ours").status).toBe(0);
      expect(run("lesson", "lint", "--lessons", "lessons").stdout).toBe("1 lesson is valid\n");
      writeFileSync(join(directory, "lessons/ours/lesson.md"), "# Ours\n");
      const { status, stdout } = run("lesson", "lint", "lessons/ours");
      expect([status, stdout.split(": ")[0]]).toEqual([1, "lessons/ours/lesson.md:1"]);
    });

    it("replaces an earlier output of the same kind, and no other file", () => {
      const refuses = (file: string, ...args: string[]): void => {
        const before = readFileSync(join(directory, file));
        const { status, stdout, stderr } = run(...args, file);
        expect([status, stdout, stderr]).toEqual([1, "", expect.stringContaining(`${file}: it exists, and is not`)]);
        expect(readFileSync(join(directory, file))).toEqual(before);
      };
      const writesTwice = (...args: string[]): void =>
        expect([run(...args).status, run(...args).status]).toEqual([0, 0]);
      for (const file of ["snapshot.db", "other.qclass"]) writeFileSync(join(directory, file), Buffer.alloc(64, 0xed));
      writeFileSync(join(directory, "ada.json"), "");
      writesTwice("class", "export", "--name", "Ada", "ada.json");
      writesTwice("drill", "overview", "ada.json", "--report", "all.json");
      run("class", "new", "intro");
      writesTwice("class", "pack", "intro");
      refuses("ada.json", "drill", "overview", "all.json", "--report");
      refuses("all.json", "class", "export");
      refuses("other.qclass", "class", "pack", "intro");
      refuses("snapshot.db", "drill", "run", "first-key", "--solution", "reference", "--report");
      refuses("snapshot.db", "exam", "--solution", "reference", "--report");
    });

    it.each([
      ["drill overview ada.json --report", "class.xlsx"],
      ["drill run first-key --report", "debrief.csv"],
      ["exam --solution reference --report", "exam.PDF"],
      ["class export --name Ada", "ada.html"],
      ["backup rehearse snapshot.db --auto --runbook", "runbook.docx"],
    ])("%s refuses %s", (command, file) => {
      const { status, stdout, stderr } = run(...command.split(" "), file);
      expect(stderr).toMatch(/: \.\w+ is not supported; use \.\w+/);
      expect([status === 0, stdout, existsSync(join(directory, file))]).toEqual([false, "", false]);
    });

    it("drill show lists the health check, which every attempt ends with", () => {
      expect(drill("show", "first-key").stdout).toMatch(/\n\[ \] The cluster is healthy\n$/);
    });

    it("explains a name or a file that does not exist", () => {
      expect(drill("show", "lost-qourum").stderr).toMatch(
        /^lost-qourum: no such drill.*\nDid you mean "lost-quorum"\?\n$/,
      );
      drill("new", "mine");
      expect(drill("show", "mine").stderr).toContain("add --drills drills");
      expect(run("lesson", "lint", "--lessons", "typo")).toMatchObject({
        status: 1,
        stderr: "typo: no such directory\n",
      });
      expect(run("open", "nope.db").stderr).toBe("quorum-lab: cannot read nope.db: no such file or directory\n");
    });

    it("runs the drill and the exam of a class, and exports results only under a chosen name", () => {
      run("class", "new", "intro");
      const [, code] = /^Wrote intro.qclass: 1 lesson, 1 drill, 0 labs, exam (\S+)\.$/m.exec(
        run("class", "pack", "intro").stdout,
      )!;
      expect(run("class", "add", "intro.qclass").stdout).toBe('Added the class "My class".\n');
      expect(run("class", "list").stdout).toMatch(/^ {2}lesson {2}\d+\. intro-lesson$/m);
      expect(drill("list").stdout).toMatch(/^first-key [^]*^intro-drill /m);
      expect(drill("list", "--drills", "none").stdout).toMatch(/^intro-drill .*\n$/);
      expect(run("exam", "--code", code!, "--solution", "reference").stdout).toMatch(
        /Correct a setting[^]*Passed: 100%/,
      );
      expect(run("class", "export")).toMatchObject({ status: 1, stderr: expect.stringContaining("--name") as string });
      expect(run("class", "export", "first.json", "--name", "Ada").status).toBe(0);
      expect(run("class", "export", "second.json").status).toBe(0);
      const { status, stdout, stderr } = drill("overview", "first.json", "intro/class.yaml", "second.json");
      expect([status, stderr]).toEqual([1, "intro/class.yaml is not a drill record: it is not JSON\n"]);
      expect(stdout.match(/Ada/g)).toHaveLength(1);
      expect(drill("overview", "first.json", "--class", "intro")).toMatchObject({
        status: 1,
        stderr: "these files have no results of a class named intro\n",
      });
      expect(drill("results", "abc").stderr).toContain("there is no result with the ID abc");
      expect(run("class", "remove", "intro").status).toBe(0);
      expect(drill("show", "intro-drill").stderr).toContain("no such drill");
    });
  },
);
