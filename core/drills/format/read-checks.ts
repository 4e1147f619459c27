/** Reads a drill's checks.yaml, and reports what is invalid in it. */
import { type Document, isMap, isSeq, LineCounter, parseDocument } from "yaml";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import { yamlValue } from "../../base/platform/yaml-value.ts";
import { Args, problemsOfArgs, resolveSynonyms } from "../checks/args.ts";
import { checkKinds, type CheckSpec } from "../checks/evaluate.ts";
import { DANGERS, isDanger } from "../records/dangers.ts";

/** @returns undefined if a YAML alias is invalid, after reporting it */
export function valueOf(document: Document, say: (line: number, message: string) => void): unknown {
  try {
    return yamlValue(document, (words) => new Error(words));
  } catch (error) {
    say(1, (error as Error).message);
    return undefined;
  }
}

/** Validates the IDs of the checks that a final check repeats. */
function problemsOfRepeated(args: unknown, earlier: readonly CheckSpec[]): string[] {
  const ids = (args as { checks?: unknown } | null)?.checks;
  return (Array.isArray(ids) ? ids.map(String) : []).flatMap((id) => {
    const check = earlier.find((one) => one.id === id);
    if (check === undefined) return [`there is no earlier check with the id ${id}`];
    return check.once || check.kind.final || ["uninterrupted", "always-running"].includes(check.kind.name)
      ? [`the check ${id} cannot be repeated after a reboot`]
      : [];
  });
}

/** @returns undefined if the file or one of its checks cannot be parsed */
export function readChecks(
  text: string | undefined,
  hosts: readonly string[],
  has: {
    readonly writes: number;
    readonly kubernetes: boolean;
    readonly kubernetesApi: boolean;
    readonly chaos: boolean;
    /** the names of the zones */
    readonly zones?: readonly string[];
    /** the marks that the setup sets */
    readonly marks: ReadonlySet<string>;
  },
  say: (line: number, message: string) => void,
): CheckSpec[] | undefined {
  if (text === undefined) {
    say(0, "is missing");
    return undefined;
  }
  const excess = yamlLimitProblem(text);
  if (excess !== "") {
    say(0, excess);
    return undefined;
  }
  const counter = new LineCounter();
  const document = parseDocument(text, { lineCounter: counter });
  for (const error of document.errors) say(counter.linePos(error.pos[0]).line, error.message.split("\n")[0]!);
  if (document.errors.length > 0 || valueOf(document, say) === undefined) return undefined;
  if (!isSeq(document.contents) || document.contents.items.length === 0) {
    say(1, "must be a list of checks");
    return undefined;
  }
  const checks: CheckSpec[] = [];
  for (const item of document.contents.items) {
    const line = counter.linePos((item as { range?: [number, number, number] }).range?.[0] ?? 0).line;
    if (!isMap(item)) {
      say(line, "a check must be a map with an id, a name and one kind");
      continue;
    }
    const { id, name, once, passed, failed, ...rest } = item.toJS(document) as Record<string, unknown>;
    const kinds = Object.keys(rest);
    const label = typeof id === "string" ? id : typeof name === "string" ? name : `number ${checks.length + 1}`;
    if (typeof id !== "string" || !/^[a-z][a-z0-9-]*$/.test(id))
      say(line, `check ${label}: id must consist of lowercase letters, digits and dashes`);
    if (typeof name !== "string" || name === "") say(line, `check ${label}: name must be a non-empty string`);
    if (once !== undefined && typeof once !== "boolean") say(line, `check ${label}: once must be true or false`);
    for (const [field, value] of Object.entries({ passed, failed }))
      if (value !== undefined && (typeof value !== "string" || value === ""))
        say(line, `check ${label}: ${field} must be a non-empty string`);
    if (checks.some((other) => other.id === id)) say(line, `check ${label}: duplicate id`);
    const [word = ""] = kinds;
    const kind = checkKinds.get(word);
    if (kinds.length !== 1 || kind === undefined) {
      const strange = kinds.filter((one) => !checkKinds.has(one));
      say(
        line,
        `check ${label}: ${strange.length > 0 ? `unknown kind ${strange.join(", ")}` : "must have exactly one kind"}; the kinds are ${[...checkKinds.keys()].join(", ")}`,
      );
      continue;
    }
    const args = resolveSynonyms(kind, rest[word]);
    for (const problem of problemsOfArgs(kind, args, hosts)) say(line, `check ${label}: ${problem}`);
    if (kind.needs === "kubernetes" && !has.kubernetes)
      say(line, `check ${label}: ${word} requires an API server; set needs: {kubernetes: true}`);
    if (kind.needs === "chaos" && !has.chaos)
      say(line, `check ${label}: ${word} requires a chaos entry in the front matter`);
    if (kind.needs === "service" && has.writes === 0 && !has.kubernetesApi)
      say(line, `check ${label}: ${word} requires a workload, but writes is 0`);
    if (kind.needs === "writes" && has.writes === 0)
      say(line, `check ${label}: ${word} requires a workload, but writes is 0`);
    if (word === "never")
      for (const act of [(rest[word] as { acts?: unknown }).acts].flat())
        if (!isDanger(String(act))) say(line, `check ${label}: ${String(act)} is not one of ${DANGERS.join(", ")}`);
    if (word === "snapshot" && has.writes === 0 && item.hasIn([word, "before-version"]))
      say(line, `check ${label}: before-version requires a workload, but writes is 0`);
    const { zones = [] } = has;
    if (kind.needs === "zones" && zones.length < 2)
      say(line, `check ${label}: ${word} requires at least two zones in the front matter`);
    else if (word === "zone-return" && !zones.includes(String(item.getIn([word, "zone"]))))
      say(line, `check ${label}: zone must be one of ${zones.join(", ")}`);
    if (word === "reboot" && item !== document.contents.items.at(-1))
      say(line, `check ${label}: a reboot check must be the last check`);
    if (kind.final) for (const problem of problemsOfRepeated(args, checks)) say(line, `check ${label}: ${problem}`);
    const earlierFinal = checks.find((check) => check.kind.final && check.kind.name !== "reboot");
    if (!kind.final && earlierFinal !== undefined)
      say(line, `check ${label} must come before ${earlierFinal.id}, which runs only at the end`);
    checks.push({
      id: String(id),
      name: String(name),
      kind,
      args: new Args(args as Record<string, unknown>),
      once: once === true,
      ...(typeof passed === "string" && { passed }),
      ...(typeof failed === "string" && { failed }),
    });
    for (const mark of marksOf(checks.at(-1)!).filter((one) => !has.marks.has(one)))
      say(line, `check ${label} refers to the mark ${mark}, which setup.sh does not set; add: drill mark ${mark}`);
  }
  return checks.length === document.contents.items.length ? checks : undefined;
}

function marksOf({ kind, args }: CheckSpec): string[] {
  const marks = ["before", "after"].filter((name) => args.has(name)).map((name) => args.text(name));
  for (const [name, type] of Object.entries(kind.takes))
    if (type === "revision" && args.text(name).startsWith("@")) marks.push(args.text(name).slice(1));
  return marks;
}
