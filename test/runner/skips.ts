/** The tests that may be skipped in CI, where STRICT_SKIPS=1 makes any other skipped test a failure. */
import { readFileSync } from "node:fs";

const ALLOWED = [
  {
    file: "core/recovery/etcd-files/input/limits.test.ts",
    title: /a file without permission \(not as root\)$/,
    reason: "CI runs as root, who can read every file",
  },
  {
    file: "test/peers/real-etcd/fixes.test.ts",
    title: /^not applicable: /,
    reason: "it names upstream fixes that have nothing to test here",
  },
];

const nightly = readFileSync(new URL("../../.ci/nightly", import.meta.url), "utf8");
const NIGHTLY_STAGES = new Set(nightly.match(/(?<=^stage (?:--background )?)\w[\w-]*/gm));

export const skipsAreStrict = process.env["STRICT_SKIPS"] === "1";

/**
 * A test whose title ends in ` [nightly: STAGE]` may be skipped in any file, if `.ci/nightly` has that stage.
 * @returns why CI may skip the test
 */
export function reasonToSkip(file: string, title: string): string | undefined {
  const stage = / \[nightly: ([^\]]*)\]$/.exec(title)?.[1];
  if (stage !== undefined) return NIGHTLY_STAGES.has(stage) ? `.ci/nightly ${stage} runs it` : undefined;
  return ALLOWED.find((one) => one.file === file && one.title.test(title))?.reason;
}
