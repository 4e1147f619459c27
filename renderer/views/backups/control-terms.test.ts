/** The Rehearse and Diagnosis tabs name their controls, and no option of the command line. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAst } from "vite";
import { expect, test } from "vitest";
import { backup } from "../../../core/cli/syntax/commands/backup.ts";
import { diagnose } from "../../../core/cli/syntax/commands/diagnose.ts";
import { salvage } from "../../../core/cli/syntax/commands/salvage.ts";
import { inDiagnosisTerms, inSettingsTerms } from "./control-terms.ts";

const ROOT = join(import.meta.dirname, "../../..");
const COMMANDS = [diagnose, salvage, backup.commands.find(({ name }) => name === "backup rehearse")!];
const OPTION = new RegExp(
  `(?<![\\w-])--(${COMMANDS.flatMap(({ options }) => Object.keys(options ?? {})).join("|")})(?![\\w-])`,
);
/** A command to copy begins with its program, and has no full stop. */
const COMMAND =
  /`[^`]*`|(^|: |[(|&] ?)(sudo )?(quorum-lab|etcdctl|etcdutl|kubectl|kubeadm|crictl|journalctl|rke) [^\n]*/gm;
/** Tests, the reports for a terminal, and the salvage of an earlier moment, which the tab does not offer. */
const NOT_SHOWN = /\.test\.ts$|testing|\btext\.ts$|rollback\.ts$/;

/** Every sentence that the files can produce, also one that no sample triggers. An inserted value becomes "a=b". */
function sentencesIn(paths: readonly string[]): string[] {
  const found: string[] = [];
  const collect = (_: string, node: unknown): unknown => {
    const { type, value, quasis } = (node ?? {}) as {
      type?: string;
      value?: unknown;
      quasis?: { value: { cooked: string } }[];
    };
    if (type === "Literal" && typeof value === "string") found.push(value);
    if (type === "TemplateLiteral") found.push(quasis!.map((part) => part.value.cooked).join("a=b"));
    return typeof node === "bigint" ? null : node;
  };
  const files = paths.flatMap((path) =>
    path.endsWith(".ts")
      ? path
      : readdirSync(join(ROOT, path), { recursive: true, encoding: "utf8" }).map((name) => join(path, name)),
  );
  for (const file of files.filter((one) => one.endsWith(".ts") && !NOT_SHOWN.test(one)))
    JSON.stringify(parseAst(readFileSync(join(ROOT, file), "utf8"), { lang: "ts" }), collect);
  // Nothing but options and their values is a part of a command.
  return found.filter((text) => /[a-z]{2}/.test(text.replace(/--\S+( (?!--)\S+)?/g, "")));
}

const withOptions = (sentences: readonly string[]): string[] =>
  sentences.filter((sentence) => OPTION.test(sentence.replace(COMMAND, "")));

test.each([
  [
    "Rehearse",
    inSettingsTerms,
    [
      "core/rehearsal",
      "core/recovery/cluster-profile",
      "core/recovery/configuration",
      "core/recovery/runbook/procedure",
    ],
  ],
  [
    "Diagnosis",
    inDiagnosisTerms,
    [
      "core/recovery/diagnosis",
      "core/recovery/procedures",
      "core/recovery/data-directory",
      "core/recovery/salvage/report",
    ],
  ],
])("no sentence for the %s tab names an option outside a command", (_, inTerms, paths) => {
  const sentences = sentencesIn(paths);
  expect(withOptions(sentences).length).toBeGreaterThan(3);
  expect(withOptions(sentences.map(inTerms))).toEqual([]);
});

test("the tabs' own texts name no option", () => {
  expect(withOptions(sentencesIn(["renderer/text/rehearsal.ts", "renderer/text/diagnosis.ts"]))).toEqual([]);
});

test.each([
  [
    "Pass the unit and its files with --config to replace this.",
    "Add the unit and its files under Change settings to replace this.",
  ],
  ["--config has m1. --set m1:host=HOST gives it.", "An added file has m1. The override m1:host=HOST gives it."],
  [
    "--distribution says k3s, but --set implies kubeadm.",
    "The Distribution setting says k3s, but an override implies kubeadm.",
  ],
  ["etcd runs with --config-file on a--set.", "etcd runs with --config-file on a--set."],
])("the Rehearse tab names settings instead of options: %s", (sentence, shown) => {
  expect(inSettingsTerms(sentence)).toBe(shown);
});

test.each([
  ["For another platform, add --platform.", "For another platform, use the Platform list."],
  ["For RKE2, add --platform rke2.", "For RKE2, choose RKE2 in the Platform list."],
  [
    "It is K3s. Diagnose it again with --platform k3s or --platform rke2, and follow those steps.",
    "It is K3s. Choose K3s or RKE2 in the Platform list, and follow those steps.",
  ],
  ["Save it. --platform gives the command.", "Save it. The Platform list gives the command."],
  ["Run `quorum-lab diagnose --platform k3s` there.", "Run `quorum-lab diagnose --platform k3s` there."],
])("the Diagnosis tab names its list instead of the option: %s", (sentence, shown) => {
  expect(inDiagnosisTerms(sentence)).toBe(shown);
});
