/** A time that the UI formats anywhere but in derive/format.ts would lack its zone. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const FORMATS_TIME = /timeStyle|toLocaleTimeString|toTimeString|getHours|hour: "|\blocalTime\(/;

test("one function formats the times of the UI", () => {
  const files = readdirSync("renderer", { recursive: true, encoding: "utf8" })
    .filter(
      (name) => /(?<!\.test)\.(ts|svelte)$/.test(name) && FORMATS_TIME.test(readFileSync(`renderer/${name}`, "utf8")),
    )
    .map((name) => name.replaceAll("\\", "/"));
  const exceptions = [
    // These put a time into the name of a file.
    "overlay/SaveSnapshotDialog.svelte",
    "parts/download.ts",
    // The timeline of logs is labeled UTC, because a log without a zone is read as UTC.
    "text/diagnosis.ts",
  ];
  expect(files.filter((name) => !exceptions.includes(name))).toEqual(["derive/format.ts"]);
});
