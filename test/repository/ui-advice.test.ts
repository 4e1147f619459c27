/** The Your cluster view names its own controls, and no option of `quorum-lab backup`. This reaches even the rarest text. */
import { readdirSync, readFileSync } from "node:fs";
import ts from "typescript";
import { expect, test } from "vitest";
import { cliAdviceIn } from "../../core/lab/testing/cli-advice.ts";

const SOURCES = ["backup", "history", "etcd-files", "data-directory", "findings"].map(
  (name) => `core/recovery/${name}`,
);
const TEXTS = ["renderer/text/backups.ts", "renderer/text/backup-history.ts", "core/lab/backups/opened-backup.ts"];
const NOT_IN_UI = [
  /\.test\.ts$|\/testing\//,
  // The UI has no such commands, takes no time as input, and watches no backup job.
  /backup\/(get|serve|series)\/|times\/moment\.ts|rules\/age\.ts/,
  // These are shell scripts, whose flags are kubectl's.
  /undo\/script-functions\.ts|extract\/(commands|field-managers)\.ts/,
];

/** The strings of a file, without those under the key `cli`. */
function stringsOf(source: string): string[] {
  const strings: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && ts.isIdentifier(node.name) && node.name.text === "cli") return;
    if (ts.isStringLiteralLike(node)) strings.push(node.text);
    if (ts.isTemplateExpression(node))
      strings.push([node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join("X"));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest));
  return strings;
}

test("no text for the UI names an option of the command line", () => {
  const files = SOURCES.flatMap((directory) =>
    readdirSync(directory, { recursive: true, encoding: "utf8" }).map(
      (name) => `${directory}/${name.replaceAll("\\", "/")}`,
    ),
  ).filter((path) => path.endsWith(".ts") && !NOT_IN_UI.some((pattern) => pattern.test(path)));
  expect(files.length).toBeGreaterThan(100);
  const found = [...files, ...TEXTS].flatMap((path) =>
    stringsOf(readFileSync(path, "utf8")).flatMap((text) => (cliAdviceIn(text).length > 0 ? `${path}: ${text}` : [])),
  );
  expect(found).toEqual([]);
});

test.each([
  ["`If both were a mistake, add --change ${revision}.`", ["--change"]],
  ['({ cli: "Use --revision.", ui: `Use ${"--include-owned"}.` })', ["--include-owned"]],
  [`'To revert only one change, use "backup undo".'`, ['"backup undo']],
  ['"For a job: quorum-lab backup check FILE --max-age 36h"', []],
  ['"Remove --force-new-cluster and --config-file."', []],
])("%s has this advice: %j", (source, advice) => {
  expect(stringsOf(source).flatMap(cliAdviceIn)).toEqual(advice);
});
