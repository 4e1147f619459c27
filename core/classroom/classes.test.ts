/** Tests packing a class, and adding, replacing and removing one, also from files that break the format's rules. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { parseExamCode } from "../contract/drills/exam-code.ts";
import { PLAIN_SHAPE } from "../contract/labs/state.ts";
import { createExam, drawTasks } from "../drills/exam/draw.ts";
import { BUILT_IN_SEEDS } from "../drills/format/incidents/catalog.ts";
import { DrillLibrary } from "../drills/format/library.ts";
import { LabCatalog } from "../lab/library/catalog.ts";
import { kindOfFile } from "../lab/library/opened-file.ts";
import { LessonLibrary } from "../lessons/library.ts";
import { type TarEntry, writeTar } from "../userland/tar-archive.ts";
import { type ClassEntry, EntryRules, writeClassFile } from "./class-file.ts";
import { type ClassSource, readClassSource } from "./class-source.ts";
import { ClassStore, type OwnMaterial } from "./class-store.ts";
import { exampleDrill, writeExample, writeExampleClass } from "./examples.ts";
import { Uploads } from "./uploads.ts";

let base: string;
let store: ClassStore;
let own: OwnMaterial;
const at = (...parts: string[]): string => join(base, ...parts);
const stored = (): string[] => (existsSync(at("classes")) ? readdirSync(at("classes")) : []);
const drills = (): DrillLibrary => new DrillLibrary(own.drill[0]!, () => store.directories("drill"));

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-classes-"));
  store = new ClassStore(at("classes"));
  own = { drill: [at("built-in")], lesson: [], incident: [resolve("resources/incidents")] };
  writeExample(at("built-in", "first-key"), exampleDrill);
  writeExampleClass(at("intro"));
});
afterEach(() => rmSync(base, { recursive: true }));

function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), content);
}
const edit = (path: string, from: string, to: string): void =>
  write(path, readFileSync(at(path), "utf8").replace(from, to));

async function pack(name: string, packedAt = 1000): Promise<string> {
  const { manifest, entries } = await readClassSource(at(name), own, { packedAt, program: "0" });
  const path = at(`${name}-${packedAt}.qclass`);
  await writeClassFile(path, manifest, entries);
  return path;
}

describe("a packed class", () => {
  it("is not added after a cancellation", async () => {
    await expect(store.add(await pack("intro"), own, AbortSignal.abort())).rejects.toThrow(
      "This operation was aborted",
    );
    expect(stored()).toEqual([]);
  });

  it("adds its lessons and drills to the built-in ones, and has its labs, until it is removed", async () => {
    const catalog = new LabCatalog({ directory: at("labs"), saved: at("saved"), version: "0", now: Date.now });
    await catalog.save(catalog.create("broken", PLAIN_SHAPE), at("intro", "labs", "Broken cluster.quorum-lab.tar.gz"));
    write("intro/class.yaml", Buffer.from("\uFEFFname: intro\r\ntitle: 2027\r\n", "utf16le"));
    write("intro/labs/.DS_Store", "");
    renameSync(await pack("intro"), at("download"));
    expect(await kindOfFile(at("download"))).toBe("class");
    const { added, replaced } = await store.add(at("download"), own);
    expect({ ...added, replaced }).toMatchObject({
      replaced: false,
      title: "2027",
      lessons: [{ name: "intro-lesson", conflict: "" }],
      drills: [{ name: "intro-drill", conflict: "" }],
      labs: [{ name: "Broken cluster" }],
    });
    expect(
      drills()
        .readAll()
        .drills.map(({ name }) => name),
    ).toEqual(["first-key", "intro-drill"]);
    expect(new LessonLibrary(at("none"), () => store.directories("lesson")).lint("intro-lesson")).toEqual([]);
    expect((await catalog.import(added.labs[0]!.path, "")).name).toBe("broken (2)");
    store.remove("intro");
    expect([drills().names(), stored()]).toEqual([["first-key"], []]);
    expect(() => store.remove("intro")).toThrow("there is no class named intro");
  });

  it("replaces an older version completely, but not a newer one", async () => {
    const older = await pack("intro");
    await store.add(older, own);
    renameSync(at("intro/drills/intro-drill"), at("intro/drills/second"));
    expect((await store.add(await pack("intro", 2000), own)).replaced).toBe(true);
    await expect(store.add(older, own)).rejects.toThrow('you have a newer version of "My class"');
    expect([drills().names(), stored()]).toEqual([["first-key", "second"], ["intro.2"]]);
  });

  it("is complete after a process was killed while it replaced the class", async () => {
    await store.add(await pack("intro"), own);
    renameSync(at("classes/intro.1"), at("classes/intro.10"));
    write("classes/intro.9/drills/old/drill.md", "");
    write("classes/.new-999999999-x/drills/half/drill.md", "");
    expect(drills().names()).toEqual(["first-key", "intro-drill"]);
    store.remove("intro");
    expect(stored()).toEqual([]);
  });

  it("can be removed or added again if its directory is corrupt", async () => {
    const file = await pack("intro");
    await store.add(file, own);
    write("classes/intro.1/class.json", "{");
    expect(store.list(own)).toMatchObject([
      { name: "intro", problem: expect.stringMatching(/^class.json cannot be read: .*JSON/), drills: [] },
    ]);
    expect((await store.add(file, own)).added.problem).toBe("");
  });

  it("says which material is used if names collide, unless it is the same", async () => {
    await store.add(await pack("intro"), own);
    const conflicts = (): string[] => store.list(own).map((one) => one.drills[0]!.conflict);
    edit("intro/class.yaml", "name: intro\ntitle: My class", "name: week-2\ntitle: Week 2");
    await store.add(await pack("intro", 2000), own);
    expect(conflicts()).toEqual(["", ""]);
    edit("intro/drills/intro-drill/drill.md", "Correct a setting", "Improved");
    await store.add(await pack("intro", 3000), own);
    expect(conflicts()).toEqual(["", 'The class "Week 2" has another drill named intro-drill, which is used instead']);
    expect(drills().read("intro-drill", 1).title).toBe("Improved");
    writeExample(at("built-in", "intro-drill"), exampleDrill);
    expect(conflicts()[0]).toBe("Quorum Lab has another drill named intro-drill, which is used instead");
    expect(drills().read("intro-drill", 1).title).toBe("Correct a setting");
  });

  it("can be uploaded in parts, and an abandoned upload is deleted", async () => {
    const bytes = readFileSync(await pack("intro"));
    const uploads = new Uploads(store);
    await uploads.append(0, bytes.subarray(0, 10));
    const id = await uploads.append(await uploads.append(0, bytes.subarray(0, 100)), bytes.subarray(100));
    await uploads.finish(id, (path) => store.add(path, own));
    await expect(uploads.append(id, bytes)).rejects.toThrow("the upload was interrupted");
    uploads.close();
    expect(stored()).toEqual(["intro.1"]);
  });
});

describe("packing", () => {
  const LESSON = "intro/lessons/intro-lesson/lesson.md";

  it.each<[string, (text: string) => Buffer]>([
    ["Windows-1252", (text) => Buffer.from(text.replace("–", "\x96").replace("€", "\x80"), "latin1")],
    ["UTF-16 without a byte order mark", (text) => Buffer.from(text, "utf16le")],
  ])("reads %s", async (_, encode) => {
    const title = "Größe – 5 €";
    for (const path of ["intro/class.yaml", LESSON])
      write(path, encode(readFileSync(at(path), "utf8").replace(/^title: .*/m, `title: ${title}`)));
    expect((await store.add(await pack("intro"), own)).added.title).toBe(title);
    expect(new LessonLibrary(at("none"), () => store.directories("lesson")).read("intro-lesson").title).toBe(title);
  });

  it.each([
    [LESSON, "lesson.MD"],
    ["intro/drills/intro-drill/drill.md", "Drill.md"],
  ])("says that %s must not be %s", async (path, name) => {
    renameSync(at(path), at(dirname(path), name));
    await expect(pack("intro")).rejects.toThrow(`rename ${name} to ${name.toLowerCase()}`);
  });

  it("packs the directory Lessons, or says to rename it where names are case-sensitive", async () => {
    renameSync(at("intro/lessons"), at("intro/Lessons"));
    const outcome = await pack("intro").catch((error: Error) => error.message);
    expect(outcome).toMatch(existsSync(at("intro/lessons")) ? /\.qclass$/ : /rename Lessons to lessons/);
  });

  it("accepts class.YAML, or says to rename it where names are case-sensitive", async () => {
    renameSync(at("intro/class.yaml"), at("intro/class.YAML"));
    const outcome = await pack("intro").catch((error: Error) => error.message);
    expect(outcome).toMatch(existsSync(at("intro/class.yaml")) ? /\.qclass$/ : /rename class.YAML to class.yaml/);
  });

  it.each([
    [LESSON, `\n${">".repeat(100_000)}`, /lesson.md:\d+: has block quotes or lists that are nested more than 10/],
    ["intro/class.yaml", `x: ${"[".repeat(5000)}`, /class.yaml: is nested more than 64 levels deep/],
    ["intro/class.yaml", "#".repeat(2 ** 20), /class.yaml is larger than 1 MiB/],
  ])("refuses %s beyond a limit (%#)", async (path, added, message) => {
    write(path, readFileSync(at(path), "utf8") + added);
    await expect(pack("intro")).rejects.toThrow(message);
  });

  it("refuses a lesson with deep YAML", async () => {
    edit(LESSON, "minutes:", `needs: ${"[".repeat(5000)}\nminutes:`);
    await expect(pack("intro")).rejects.toThrow("lesson.md:1: this block is nested more than 64 levels deep");
  });

  it.runIf(process.platform === "linux")("names the file on a full disk", async () => {
    symlinkSync("/dev/full", at(`intro-1000.qclass.${process.pid}.part`));
    await expect(pack("intro")).rejects.toThrow("intro-1000.qclass cannot be written: no space left on device");
  });

  it("reports every problem with its file and line", async () => {
    write("intro/class.yaml", "name: Intro\ntitel: x\nexam: ABCDE-12345\n");
    write("intro/labs/notes.txt", "");
    write("intro/labs/cut.qlab", "not gzip");
    edit("intro/drills/intro-drill/checks.yaml", "  keys:", "  kees:");
    edit("intro/lessons/intro-lesson/lesson.md", "drill: first-key", "drill: gone");
    for (const name of ["first-key", "aux"]) writeExample(at("intro/drills", name), exampleDrill);
    const message = await pack("intro").catch((error: Error) => error.message);
    expect(message.replaceAll(`${at("intro")}/`, "").split("\n")).toEqual(
      expect.arrayContaining([
        "class.yaml:1: name must have up to 64 lowercase letters, digits and dashes",
        "class.yaml:1: title is missing",
        "class.yaml:2: there is no field titel; the fields are name, title, description, exam",
        expect.stringMatching(/^class.yaml:3: exam/),
        expect.stringMatching(/^labs\/notes.txt: is not a saved lab/),
        "labs/cut.qlab: not a gzip file, or the file is corrupt",
        expect.stringMatching(/^drills\/intro-drill\/checks.yaml:5: .*kees/),
        "drills/first-key: a built-in drill has this name; rename the directory",
        "drills/aux/checks.yaml: the name is reserved on Windows",
        expect.stringMatching(/^lessons\/intro-lesson\/lesson.md:\d: the drill gone is neither/),
      ]),
    );
  });

  it.each([
    ["{from: class}", "intro-drill"],
    ["{from: built-in, tasks: 1, topic: troubleshooting, seed: 7}", "first-key"],
  ])("turns the exam %s into a code, which can also be given", async (settings, task) => {
    write("intro/class.yaml", `name: intro\ntitle: T\nexam: ${settings}\n`);
    const { exam } = (await store.add(await pack("intro"), own)).added;
    expect(createExam(drills(), parseExamCode(exam)!).tasks.map(({ name }) => name)).toEqual([task]);
    write("intro/class.yaml", `name: intro\ntitle: T\nexam: ${exam.toLowerCase()}\n`);
    expect((await store.add(await pack("intro"), own)).added.exam).toBe(exam);
  });

  it.each([
    ["{tasks: many}", "tasks must be an integer from 1 to 20"],
    ["{task: 1}", "there is no field task"],
    ["{topic: backup}", "no drill on backup"],
  ])("refuses the exam %s", async (settings, problem) => {
    write("intro/class.yaml", `name: intro\ntitle: T\nexam: ${settings}\n`);
    await expect(pack("intro")).rejects.toThrow(`class.yaml:3: exam: ${problem}`);
  });

  it("never overwrites a teacher's files with an example", () => {
    expect(() => writeExampleClass(at("intro"))).toThrow("intro already exists");
  });
});

describe("a class with incidents", () => {
  const BUILT_IN = "apiserver-unknown-flag";
  const library = (): DrillLibrary => new DrillLibrary(resolve("resources/drills"), () => store.directories("drill"));
  const isDrawn = (name: string): boolean =>
    library()
      .incidents.onCall()
      .some((one) => one.name === name);
  function writeClass(name: string, incident = "ours"): void {
    write(`${name}/class.yaml`, `name: ${name}\ntitle: ${name}\n`);
    cpSync(join(own.incident[0]!, BUILT_IN), at(name, "incidents", incident), { recursive: true });
  }
  /** Skips the validation of `class pack`, as another program could. */
  async function packChanged(name: string, change: (entry: ClassEntry) => ClassEntry): Promise<string> {
    const { manifest, entries } = await readClassSource(at(name), own, { packedAt: 1000, program: "0" });
    await writeClassFile(at("changed.qclass"), manifest, entries.map(change));
    return at("changed.qclass");
  }
  beforeEach(() => writeClass("team"));

  it("adds them to On call without naming them, even if it has no drills, until it is removed", async () => {
    const { added } = await store.add(await pack("team"), own);
    expect(added.incidents).toEqual({ count: 1, conflict: "" });
    expect(JSON.stringify(added)).not.toContain("ours");
    expect(isDrawn("ours")).toBe(true);
    store.remove("team");
    expect(isDrawn("ours")).toBe(false);
  });

  it("has format version 2, while another class still opens in earlier releases", async () => {
    const source = (name: string): Promise<ClassSource> =>
      readClassSource(at(name), own, { packedAt: 1, program: "0" });
    expect(await source("team")).toMatchObject({
      manifest: { version: 2 },
      contents: "0 lessons, 0 drills, 1 incident, 0 labs",
    });
    expect((await source("intro")).manifest.version).toBe(1);
  });

  it("is not packed with an invalid incident, or with the name of a built-in incident", async () => {
    writeClass("team", BUILT_IN);
    edit("team/incidents/ours/incident.md", "component: api-server", "component: api");
    await expect(pack("team")).rejects.toThrow(
      /a built-in incident has this name.*\n.*incidents\/ours\/incident.md:4: component/,
    );
  });

  it.each([
    ["incident.md", "---\nversion: 2\n---\n", "a later version needs a newer release"],
    ["repair.sh", "\n", "incidents/ours/repair.sh: is empty"],
    ["break.sh", "echo {{nothing}}\n", "incidents/ours/break.sh:1: {{nothing}} is undefined"],
  ])("is not added with an invalid %s", async (file, text, problem) => {
    const changed = await packChanged("team", (one) =>
      one.path.endsWith(file) ? { path: one.path, content: Buffer.from(text) } : one,
    );
    await expect(store.add(changed, own)).rejects.toThrow(problem);
    expect(stored()).toEqual([]);
  });

  it("does not replace a built-in incident, or the incident of a class that was packed later", async () => {
    const title = (name: string): string => library().incidents.entry(name).title;
    const builtInTitle = title(BUILT_IN);
    writeClass("later");
    await store.add(await pack("later", 2000), own);
    edit("team/incidents/ours/incident.md", "title: ", "title: Changed ");
    const renamed = await packChanged("team", (one) => ({ ...one, path: one.path.replace("ours", BUILT_IN) }));
    for (const file of [renamed, await pack("team")])
      expect((await store.add(file, own)).added.incidents.conflict).toMatch(/^1 incident is not used/);
    expect([title(BUILT_IN), title("ours")]).toEqual([builtInTitle, builtInTitle]);
  });

  it("adds none to the tasks of an exam, which must be the same on every computer", async () => {
    await store.add(await pack("team"), own);
    const drills = library();
    const { incidents } = drills;
    const entries = new Map(incidents.onCall().map((one) => [one.name, one]));
    const draw = (seed: number): string[] =>
      incidents.draw(seed, 1, "virtual-ip", (name) => entries.get(name) ?? incidents.entry(name));
    const candidates = [drills.read("on-call", 1)];
    const seeds = Array.from(
      { length: 600 },
      (_, seed) => drawTasks(candidates, { tasks: 1, level: 5, topic: "", seed })[0]!.seed,
    );
    expect(seeds.flatMap(draw)).not.toContain("ours");
    expect(seeds.flatMap((seed) => draw(BUILT_IN_SEEDS + seed))).toContain("ours");
  });
});

describe("a class file", () => {
  const MANIFEST = { format: "quorum-lab-class", version: 1, name: "intro", title: "T", description: "", exam: "" };
  type Entry = Partial<TarEntry> & { readonly path: string };

  async function archive(manifest: object, ...entries: Entry[]): Promise<Buffer> {
    const text = Buffer.from(JSON.stringify({ ...MANIFEST, packedAt: 5000, program: "0", ...manifest }));
    const file = { kind: "file", mode: 0o644, size: 0, target: "", at: 0 } as const;
    const tar = writeTar(async (add) => {
      await add({ ...file, path: "class.json", size: text.length }, text);
      for (const entry of [{ path: "drills/new/drill.md" }, ...entries])
        await add({ ...file, ...entry }, Buffer.alloc(entry.size ?? 0));
    });
    return gzipSync(await buffer(tar));
  }
  const withEntry = (entry: Entry) => () => archive({}, entry);

  it.each<[string, () => Promise<Buffer> | Buffer, string]>([
    ["a parent directory in a path", withEntry({ path: "drills/../x" }), "drills/../x: the directory's name must"],
    ["an absolute path", withEntry({ path: "/drills/a" }), "is not part of a lesson, a drill, an incident or a lab"],
    ["a backslash in a name", withEntry({ path: "drills/a/..\\..\\x" }), "the name must have"],
    ["a symbolic link", withEntry({ path: "drills/a/b", kind: "link", target: ".." }), "is not a regular file"],
    ["a hard link", withEntry({ path: "drills/a/b", kind: "twin", target: "class.json" }), "is not a regular file"],
    ["a name twice", withEntry({ path: "drills/new/DRILL.md" }), "another file has the same name"],
    ["a second manifest", withEntry({ path: "class.json" }), "is not part of"],
    ["an oversized file", withEntry({ path: "drills/a/b", size: 2 ** 20 + 1 }), "is larger than 1 MiB"],
    [
      "a path as its name",
      () => archive({ name: "../x" }),
      "class.json cannot be read: name: expected the name of a class",
    ],
    ["a later version", () => archive({ version: 3 }), "this class was written by a later release"],
    ["its end missing", async () => (await archive({})).subarray(0, -4), "corrupt"],
    [
      "a wrong checksum",
      async () => ((bytes) => bytes.fill(0, bytes.length - 8, bytes.length - 4))(await archive({})),
      "corrupt",
    ],
    ["other content", () => Buffer.from("notes"), "not a class file"],
    ["no content", () => Buffer.alloc(0), "not a class file"],
  ])("is refused with %s, and changes nothing", async (_, content, problem) => {
    await store.add(await pack("intro"), own);
    write("bad.qclass", await content());
    const before = readdirSync(base, { recursive: true }).sort();
    await expect(store.add(at("bad.qclass"), own)).rejects.toThrow(problem);
    expect(readdirSync(base, { recursive: true }).sort()).toEqual(before);
  });

  it.each<[number, (n: number) => string, number, string]>([
    [2000, (n) => `drills/a/${n}`, 0, "at most 2000 files"],
    [100, (n) => `lessons/${n}/a`, 0, "at most 100 lessons, drills and incidents"],
    [20, (n) => `labs/${n}.qlab`, 0, "at most 20 labs"],
    [8, (n) => `drills/a/${n}`, 2 ** 20, "at most 8 MiB in total"],
    [2, (n) => `labs/${n}.qlab`, 2 ** 28, "at most 512 MiB"],
  ])("has a limit after %i entries", (allowed, path, size, problem) => {
    const rules = new EntryRules();
    const problems = Array.from({ length: allowed + 1 }, (_, n) => rules.admit(path(n), size));
    expect(problems.filter((one) => one !== "")).toEqual([expect.stringContaining(problem)]);
  });
});
