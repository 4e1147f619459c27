import { expect, it } from "vitest";
import { versionLine } from "./build-identity.ts";

it.each([
  ["1.2.0", "abcd1234", "1.2.0 (commit abcd1234)"],
  ["1.2.0", "", "1.2.0"],
  ["1.3.0-dev", "abcd1234", "1.3.0-dev (commit abcd1234, development build)"],
  ["1.3.0-dev", "", "1.3.0-dev (development build)"],
  ["1.2.0+abcd1234-dirty", "abcd1234-dirty", "1.2.0 (commit abcd1234-dirty, not the tagged release)"],
])("describes version %s of commit %j", (version, commit, line) => {
  expect(versionLine({ version, commit })).toBe(`quorum-lab ${line}`);
});
