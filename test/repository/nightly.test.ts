/** Whatever a commit's tests leave out, a stage of `.ci/nightly` runs. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { reasonToSkip } from "../queue/skips.ts";

const project = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(project, path), "utf8");

describe("a test that is left to the nightly run", () => {
  it.each(["drills", "installers", "node-26"])("may be skipped if its title names the stage %s", (stage) => {
    expect(reasonToSkip("test/a.test.ts", `some cases [nightly: ${stage}]`)).toBe(`.ci/nightly ${stage} runs it`);
  });

  it.each(["[nightly: nosuch]", "[nightly: drill]", "[nightly: --background]", "[nightly: ]", "[nightly: drills] too"])(
    "may not be skipped with %s",
    (suffix) => expect(reasonToSkip("test/a.test.ts", `some cases ${suffix}`)).toBeUndefined(),
  );
});

/** @returns "STAGE VARIABLE" for each variable that the function of a stage passes to `npm test` */
function setByStages(): string[] {
  const functions = read(".ci/lib/long.sh");
  return [...read(".ci/nightly").matchAll(/^stage (\S+) ".*" (\w+)$/gm)].flatMap(([, stage, name]) => {
    const body = new RegExp(String.raw`^${name}\(\) \{$[^]*?^\}$`, "m").exec(functions)![0];
    return (body.match(/\b[A-Z_]+(?==.* npm test )/g) ?? []).map((variable) => `${stage} ${variable}`);
  });
}

/** @returns "STAGE VARIABLE" for each variable in the table of longer runs */
function documented(): string[] {
  const section = /^### Longer runs$[^]*?^#/m.exec(read("docs/contributing.md"))![0];
  return [...section.matchAll(/^\| (`.*?) \| (.*?) \|/gm)].flatMap(([, variables, stage]) =>
    variables!.match(/[A-Z_]+(?==)/g)!.map((variable) => `${stage!.replaceAll("`", "")} ${variable}`),
  );
}

it("the table of longer runs lists exactly the variables that the stages set", () => {
  expect(documented()).toContain("mixed MIXED");
  expect(documented().toSorted()).toEqual(setByStages().toSorted());
});
