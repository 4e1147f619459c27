/** Tests that exam codes keep their settings, and that typing errors are detected. */
import { describe, expect, it } from "vitest";
import { DRILL_TOPICS } from "./topics.ts";
import { examCode, parseExamCode } from "./exam-code.ts";
import { type ExamSettings, SEED_MAX } from "./exam.ts";

const SETTINGS: ExamSettings = { tasks: 5, level: 3, topic: "backup", seed: 772_461, kubernetes: true, fingerprint: 9 };

describe("an exam code", () => {
  it("keeps its meaning in every release", () => {
    expect(examCode(SETTINGS)).toMatchInlineSnapshot(`"JDAX5-F2M83"`);
  });

  it("holds every setting", () => {
    for (const topic of ["", ...DRILL_TOPICS] as const)
      for (const settings of [
        { tasks: 1, level: 1, topic, seed: 1 },
        { tasks: 20, level: 5, topic, seed: SEED_MAX, kubernetes: true, fingerprint: 511 },
      ])
        expect(parseExamCode(examCode(settings))).toEqual(settings);
  });

  it("can be typed in any case, with spaces, and with letters for 0 and 1", () => {
    const settings: ExamSettings = { tasks: 1, level: 1, topic: "", seed: 1 };
    expect(parseExamCode(` ${examCode(SETTINGS).toLowerCase().replace("-", " ")}\n`)).toEqual(SETTINGS);
    expect(parseExamCode(examCode(settings).replaceAll("0", "o").replaceAll("1", "l"))).toEqual(settings);
  });

  it("is rejected with a wrong, missing or swapped character", () => {
    const code = examCode(SETTINGS).replace("-", "");
    const mistyped = code.split("").flatMap((digit, at) => {
      const [before, after] = [code.slice(0, at), code.slice(at + 1)];
      const wrong = "0123456789ABCDEFGHJKMNPQRSTVWXYZ".split("").map((other) => before + other + after);
      return [...wrong, before + after, before + after.slice(0, 1) + digit + after.slice(1)];
    });
    expect([...mistyped, "", "772461", "?"].filter((one) => one !== code && parseExamCode(one))).toEqual([]);
  });
});
