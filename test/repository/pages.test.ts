/** Checks the generated blocks of the docs. `npm test -- test/repository/pages.test.ts -u` regenerates them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { CHANGES_BY_PART } from "../../core/base/platform/kubernetes-changes/index.ts";
import { DrillLibrary } from "../../core/drills/index.ts";
import { FAULT_USAGE } from "../../core/userland/commands/lab/fault.ts";
import { ownCommands } from "../../core/userland/commands/index.ts";
import { commandReference } from "../../core/cli/syntax/help.ts";
import { PLATFORM_NAMES, type Platform } from "../../core/contract/diagnosis/platforms.ts";
import { collectCommand, LOCATIONS } from "../../core/recovery/procedures/locations.ts";
import { type Section, SETTINGS } from "../../core/kubernetes/settings/index.ts";
import { text } from "../../renderer/text/index.ts";
import { KNOWN_DIFFERENCES } from "../peers/differential/known-differences.ts";

const root = join(import.meta.dirname, "../..");

const printed = (output: string): string => `\`\`\`\n${output.trimEnd()}\n\`\`\``;
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");

function drills(): string {
  const library = new DrillLibrary(join(root, "resources/drills"));
  const all = library
    .names()
    .map((name) => library.read(name, 1))
    .sort((a, b) => a.level - b.level || a.minutes - b.minutes || a.name.localeCompare(b.name));
  return table(
    ["Drill", "Task", "Level", "Minutes"],
    all.map(({ name, title, level, minutes }) => [`\`${name}\``, title, String(level), String(minutes)]),
  );
}

function settings(section: Section): string {
  const rows = (["notice", "harmless"] as const).flatMap((wanted) =>
    [...new Set(SETTINGS[section].filter(({ effect }) => effect === wanted).map(({ reason }) => reason))].map(
      (reason) => [
        SETTINGS[section]
          .filter((row) => row.effect === wanted && row.reason === reason)
          .flatMap(({ entries }) => [...entries])
          .map(([name, [value]]) => `\`${name}\`${wanted === "notice" && value !== undefined ? ` (${value})` : ""}`)
          .join(", "),
        wanted,
        reason,
      ],
    ),
  );
  return table(["Settings", "Class", "Reason"], rows);
}

function changes(): string {
  const link = (source: string): string =>
    source.startsWith("#")
      ? `[${source}](https://github.com/kubernetes/kubernetes/pull/${source.slice(1)})`
      : `\`${source}\``;
  return Object.entries(CHANGES_BY_PART)
    .map(([part, all]) => {
      const rows = Object.values(all)
        .sort((a, b) => a.since - b.since)
        .map(({ since, what, source }) => [`1.${since}`, what, link(source)]);
      return `### ${part}\n\n${table(["Since", "What changed", "Source"], rows)}`;
    })
    .join("\n\n");
}

function collect(): string {
  const lines = Object.entries(LOCATIONS).map(
    ([platform, location]) => `# ${PLATFORM_NAMES[platform as Platform]}\n${collectCommand(location)}`,
  );
  return `\`\`\`sh\n${lines.join("\n")}\n\`\`\``;
}

/** between `<!-- name -->` and `<!-- /name -->` of a page */
const blocks: Readonly<Record<string, () => string>> = {
  "quorum-lab": commandReference,
  terminal: () =>
    [...ownCommands.keys()]
      .sort()
      .map((name) => `\`${name}\``)
      .join(", "),
  fault: () => printed(FAULT_USAGE),
  keys: () =>
    table(
      ["Keys", "What they do"],
      text.shortcuts.rows.map(([keys = "", what = ""]) => [keys.replaceAll("`", "backtick"), what]),
    ),
  collect,
  drills,
  changes,
  ...Object.fromEntries((Object.keys(SETTINGS) as Section[]).map((section) => [section, () => settings(section)])),
  versions: () =>
    table(
      ["Real member", "What differs", "Where etcd does it"],
      Object.entries(KNOWN_DIFFERENCES).flatMap(([version, all]) =>
        all.map(({ what, source }) => [version, what, source]),
      ),
    ),
};

it.each(["commands", "compatibility", "drills", "ignored-settings", "kubernetes-releases", "repairing-a-cluster"])(
  "docs/reference/%s.md matches the programs' output",
  async (name) => {
    const path = join(root, "docs/reference", `${name}.md`);
    const page = readFileSync(path, "utf8");
    const made = page.replace(
      /<!-- ([\w-]+) -->[^]*?<!-- \/\1 -->/g,
      (_, block: string) => `<!-- ${block} -->\n${blocks[block]!()}\n<!-- /${block} -->`,
    );
    await expect(made).toMatchFileSnapshot(path);
  },
);
