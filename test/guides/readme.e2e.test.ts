import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { followGuide } from "./guide.ts";

it.skipIf(missing.length > 0)(`the README shows the real output${needs}`, async () => {
  const path = join(import.meta.dirname, "../../README.md");
  await expect(await followGuide(readFileSync(path, "utf8"))).toMatchFileSnapshot(path);
});
