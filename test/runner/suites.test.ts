/** No test file may be forgotten: each is in one suite, and each system test belongs to some source. */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { systemTestsOf } from "../../tools/system-tests.mjs";
import { suiteOf, testFiles } from "./suites.ts";

const project = join(import.meta.dirname, "../..");
const files = testFiles(project);

/** @returns the files that `npm test -- ARGS` would run */
const listed = (...args: string[]): string[] => listedWith({}, ...args);

/** @param npm the variables that npm sets */
function listedWith(npm: NodeJS.ProcessEnv, ...args: string[]): string[] {
  const output = execFileSync(process.execPath, ["tools/test.mjs", ...args, "--list"], {
    cwd: project,
    env: { ...process.env, INIT_CWD: project, ...npm },
    stdio: "pipe",
    encoding: "utf8",
  });
  return output
    .replaceAll("\\", "/")
    .match(/\S+\.test\.\w+$/gm)!
    .toSorted();
}

describe("the suites", () => {
  it.each([
    ["core/etcd/raft/log.test.ts", "fast"],
    ["core/lab/killed.system.test.ts", "system"],
    ["test/static/ui.test.ts", "static"],
    ["renderer/views/log/LogView.test.ts", "renderer"],
    ["test/raft/paper.test.ts", "fast"],
    ["test/kube/kubectl.test.ts", "system"],
    ["test/kube/lab.e2e.test.ts", "e2e"],
    ["test/new-directory/a.test.ts", "system"],
  ])("put %s into %s", (file, suite) => expect(suiteOf(file)).toBe(suite));

  it("have no file with a misspelled suite in its name, which would run elsewhere", () => {
    expect(files.filter((file) => /\.(?!(fast|smoke|e2e|system)\.)[a-z]\w*\.test\.ts$/.test(file))).toEqual([]);
  });

  it("refuse an option that npm took as its own, instead of running other tests", () => {
    expect(() => listedWith({ npm_config_list: "true" }, "all")).toThrow("put -- before the options");
  });

  it("give npm run test:all every file once", () => {
    expect(listed("all")).toEqual(files.toSorted());
  });

  it("give npm test no end-to-end or system test, even with an option", () => {
    expect(listed("--bail=1")).toEqual(files.filter((file) => !["e2e", "system"].includes(suiteOf(file))).toSorted());
  });
});

describe("the system tests of a source directory", () => {
  const filters = ["core", "docs", "electron", "examples", "renderer", "resources", "tools"].flatMap(systemTestsOf);

  it("run with the directory's own tests, although they do not import it", () => {
    const selected = listed("all", "./core/recovery/history/");
    expect(selected).toContain("test/backup/history.test.ts");
    expect(selected).toContain("core/recovery/history/history.test.ts");
    expect(selected.filter((file) => file.startsWith("test/kube/"))).toEqual([]);
  });

  it("are selected by one source file too, and from a subdirectory", () => {
    const selected = listedWith({ INIT_CWD: join(project, "core/recovery") }, "all", "history/wal/extend.ts");
    expect(selected).toContain("test/backup/history.test.ts");
    expect(selected).toContain("core/recovery/history/history.test.ts");
  });

  it("are those of the directory for a file, and none for a name that only starts alike", () => {
    expect(systemTestsOf("core/recovery/live/index.ts")).toEqual(["test/live/"]);
    expect(systemTestsOf("core/recovery/liveness")).toEqual([]);
  });

  it("exist for every module", () => {
    const modules = ["core", "core/recovery"].flatMap((parent) =>
      readdirSync(join(project, parent), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => `${parent}/${name}`),
    );
    expect(modules.filter((module) => systemTestsOf(module).length === 0)).toEqual([]);
    expect(filters.filter((filter) => !files.some((file) => file.startsWith(filter)))).toEqual([]);
  });

  it("include every system test under test", () => {
    const systemTests = files.filter((file) => file.startsWith("test/") && suiteOf(file) === "system");
    expect(systemTests.filter((file) => !filters.some((filter) => file.startsWith(filter)))).toEqual([]);
  });
});
