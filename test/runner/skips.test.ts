/** Whatever a commit's tests leave out, a stage of `.ci/nightly` runs. */
import { describe, expect, it } from "vitest";
import { reasonToSkip } from "./skips.ts";

describe("a test that is left to the nightly run", () => {
  it.each(["drills", "installers", "real-hosts"])("may be skipped if its title names the stage %s", (stage) => {
    expect(reasonToSkip("test/a.test.ts", `some cases [nightly: ${stage}]`)).toBe(`.ci/nightly ${stage} runs it`);
  });

  it.each(["[nightly: nosuch]", "[nightly: drill]", "[nightly: --background]", "[nightly: ]", "[nightly: drills] too"])(
    "may not be skipped with %s",
    (suffix) => expect(reasonToSkip("test/a.test.ts", `some cases ${suffix}`)).toBeUndefined(),
  );
});
