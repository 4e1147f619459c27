/** Tests reading drills from a directory on disk. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { problemLine } from "./drill.ts";
import { DrillLibrary } from "./library.ts";

describe("an untrusted drill directory", () => {
  let base: string;
  let library: DrillLibrary;
  beforeEach(() => {
    base = mkdtempSync(join(tmpdir(), "quorum-drills-"));
    for (const name of ["drills/a", "drills/b"]) mkdirSync(join(base, name), { recursive: true });
    writeFileSync(join(base, "private.txt"), "private");
    writeFileSync(join(base, "drills/b/drill.md"), "---\ntitle: shared\n---\n");
    library = new DrillLibrary(join(base, "drills"));
  });
  afterEach(() => rmSync(base, { recursive: true, force: true }));
  const file = (name: string): string => join(base, "drills/a", name);
  const problem = (): string => {
    try {
      library.files("a");
      return "";
    } catch (error) {
      return (error as Error).message;
    }
  };

  it("may link to other drills, and to nothing else", () => {
    symlinkSync("../b/drill.md", file("drill.md"));
    expect(library.files("a").texts.get("drill.md")).toContain("shared");
    symlinkSync("../../private.txt", file("setup.sh"));
    expect(problem()).toContain("is a symbolic link that points outside the drills directory");
    rmSync(file("setup.sh"));
    symlinkSync(join(base, "nowhere"), file("setup.sh"));
    expect(problem()).toContain("is a broken symbolic link");
  });
  it("is rejected if a file is not text or is too large", () => {
    mkdirSync(file("folder"));
    expect(problem()).toContain("is not a regular file");
    rmSync(file("folder"), { recursive: true });
    writeFileSync(file("drill.md"), "");
    truncateSync(file("drill.md"), 8 * 1024 ** 3);
    expect(problem()).toContain("is larger than 1048576 bytes");
  });
  const builtIn = new DrillLibrary(fileURLToPath(new URL("../../../resources/drills", import.meta.url)));
  const copyOfFirstKey = (change: (text: string, name: string) => string | Buffer = (text) => text): void => {
    cpSync(join(builtIn.directory, "first-key"), file(""), { recursive: true });
    for (const name of readdirSync(file(""))) writeFileSync(file(name), change(readFileSync(file(name), "utf8"), name));
  };

  it("cannot put a control sequence into an error", () => {
    const sequence = "\x1b]0;title\x07\x9b";
    copyOfFirstKey();
    writeFileSync(
      file("wrong-1.sh"),
      `# fails: no because /${sequence}/\n# fails: ${sequence}\n# danger: ${sequence}\n`,
    );
    writeFileSync(file("checks.yaml"), `- id: "${sequence}"\n  "\\e[2J": 1\n`);
    const printed = library.lint("a").map((one) => problemLine(`a${sequence}`, one));
    expect(printed.join("")).toContain("]0;title");
    expect(printed.join("")).not.toMatch(/[\x1b\x07\x9b]/);
    expect(() => library.read("a", 1)).toThrow(/^[^\x1b\x07\x9b]+$/);
  });
  it("ignores a circular link, whose name the system's error would quote", () => {
    symlinkSync("loop", join(base, "drills/loop"));
    expect(library.names()).toEqual(["a", "b"]);
  });

  it.each<[string, (text: string) => string | Buffer]>([
    ["a byte order mark", (text) => `\uFEFF${text}`],
    ["UTF-16 and CRLF", (text) => Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le")],
    ["CR line ends", (text) => text.replaceAll("\n", "\r")],
    ["spaces after the front matter's dashes", (text) => text.replace(/^---$/gm, "--- ")],
  ])("is the same drill with %s", (_, change) => {
    copyOfFirstKey(change);
    expect(library.read("a", 1)).toEqual({ ...builtIn.read("first-key", 1), name: "a" });
  });
  it.each<[string, string, (text: string) => string | Buffer, string]>([
    [
      "variables that expand exponentially",
      "drill.md",
      (text) => {
        const many = (name: string): string => `["${`{{${name}}}`.repeat(150)}"]`;
        const vars = `vars:\n  a: ${many("b")}\n  b: ${many("c")}\n  c: ${many("d")}\n  d: [x]`;
        return text.replace("vars:", vars).replace("## Why", "## Why\n{{a}}");
      },
      "drill.md: its variables add more than 65536 characters",
    ],
    ["too many lines", "reference.sh", () => "\n".repeat(10_001), "reference.sh: has more than 10000 lines"],
    ["deep checks", "checks.yaml", () => "[".repeat(5000), "checks.yaml: is nested more than 64 levels deep"],
    [
      "deep front matter",
      "drill.md",
      (text) => text.replace("level:", `keep: ${"[".repeat(5000)}\nlevel:`),
      "drill.md:1: the front matter is nested more than 64 levels deep",
    ],
    ["deep conditions", "setup.sh", () => "{{if a: b}}\n".repeat(11), "setup.sh:11: {{if}} is nested more than 10"],
    ["deep lists", "drill.md", (text) => `${text}\n${"1. ".repeat(11)}x`, "lists that are nested more than 10 levels"],
    [
      "an unknown encoding",
      "setup.sh",
      () => Buffer.from("# \xcf\xf0\xe8\xe2\xe5\xf2", "latin1"),
      "setup.sh: is not a text file, or its encoding is not supported",
    ],
  ])("is reported as invalid with %s", (_, name, change, words) => {
    copyOfFirstKey();
    writeFileSync(file(name), change(readFileSync(file("drill.md"), "utf8")));
    expect(library.readAll().invalid[0]).toEqual({ name: "a", problem: expect.stringContaining(words) });
  });
  it("has a limited number of files and of reported problems", () => {
    copyOfFirstKey();
    writeFileSync(file("setup.sh"), "{{x}}".repeat(1000));
    expect(() => library.read("a", 1)).toThrow(
      expect.objectContaining({ problems: expect.objectContaining({ length: 100 }) }),
    );
    for (let at = 1; at <= 100; at++) writeFileSync(file(`wrong-${at}.sh`), "");
    expect(problem()).toContain("a drill can have at most 100 files");
  });
  it("may have a colon in its title", () => {
    copyOfFirstKey((text) => text.replace(/^title: .*/m, 'title: Step 1: the "first" key'));
    expect(library.read("a", 1).title).toBe('Step 1: the "first" key');
  });
  it("gets one error for front matter or checks that cannot be parsed", () => {
    copyOfFirstKey((text) => text.replace(/^level: .*/m, "level: [1"));
    expect(library.lint("a").map(({ file: name }) => name)).toEqual(["drill.md"]);
    copyOfFirstKey((text, name) => (name === "checks.yaml" ? "" : text));
    expect(library.lint("a")).toEqual([{ file: "checks.yaml", line: 1, message: "must be a list of checks" }]);
  });
  it("is read despite stray files from tools and another invalid drill", () => {
    copyOfFirstKey();
    for (const name of [".git", "__MACOSX"]) mkdirSync(join(library.directory, name));
    symlinkSync("nowhere", join(library.directory, "link"));
    for (const name of ["Thumbs.db", "drill.md~", "._drill.md", "#drill.md#"]) writeFileSync(file(name), "\0");
    const { drills, invalid } = library.readAll();
    expect(drills.map(({ name }) => name)).toEqual(["a"]);
    expect(invalid.map(({ name }) => name)).toEqual(["b"]);
  });
  it("is parsed again for a list only after it has changed", () => {
    copyOfFirstKey();
    const [first] = library.readAll().drills;
    expect(library.readAll().drills[0]).toBe(first);
    copyOfFirstKey((text) => text.replace(/^title: .*/m, "title: Edited"));
    expect(library.readAll().drills[0]?.title).toBe("Edited");
  });
  it("is rejected if it contains terminal control characters", () => {
    writeFileSync(file("drill.md"), "---\ntitle: \u001b]0;gone\u0007\n---\n");
    expect(library.lint("a").map(({ line, message }) => `${line}: ${message}`)).toContain(
      "2: contains a control character",
    );
  });
});
