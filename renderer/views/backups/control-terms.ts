/**
 * The backend words its advice for the command line. These functions word it for a tab, where each option is a control.
 * control-terms.test.ts finds an option that they miss.
 */
import { PLATFORM_NAMES, PLATFORMS } from "../../../core/contract/diagnosis/platforms.ts";
import { capitalized } from "../../text/wording.ts";

/** In the order in which they apply. */
type Terms = readonly (readonly [option: RegExp, control: string])[];

/** The lookaheads spare etcd's own flags, such as --config-file. */
const REHEARSAL: Terms = [
  [/\bPass(?= .* with --config(?!-))/g, "Add"],
  [/with --config(?!-)/g, "under Change settings"],
  [/files of --config(?!-)/g, "added files"],
  [/(?<!\S)--config(?![\w-])/g, "an added file"],
  [/(?<!\S)--set(?= \S+[=:])/g, "the override"],
  [/(?<!\S)--set(?![\w-])/g, "an override"],
  [/(?<!\S)--distribution\b/g, "the Distribution setting"],
  [/\badd --encryption-config\b/g, "choose the encryption configuration under Encryption keys"],
];

const DIAGNOSIS: Terms = [
  [/\b(?:add|diagnose it again with)(?= --platform \w)/gi, "choose"],
  ...PLATFORMS.map((id) => [new RegExp(`--platform ${id}(?= or --platform)`, "g"), PLATFORM_NAMES[id]] as const),
  ...PLATFORMS.map(
    (id) => [new RegExp(`--platform ${id}\\b`, "g"), `${PLATFORM_NAMES[id]} in the Platform list`] as const,
  ),
  [/\badd --platform\b/g, "use the Platform list"],
  [/(?<!\S)--platform\b/g, "the Platform list"],
];

/** A command in backticks stays as it is. */
function reword(sentence: string, terms: Terms): string {
  const inProse = (prose: string): string =>
    terms.reduce(
      (text, [option, control]) =>
        text.replace(option, (_, at: number) => (at === 0 || text.endsWith(". ", at) ? capitalized(control) : control)),
      prose,
    );
  return sentence.replace(/`[^`]*`|[^`]+/g, (part) => (part.startsWith("`") ? part : inProse(part)));
}

export const inSettingsTerms = (sentence: string): string => reword(sentence, REHEARSAL);
export const inDiagnosisTerms = (sentence: string): string => reword(sentence, DIAGNOSIS);
