/** Reads a drill's checks.yaml, and reports what is invalid in it. */
import { type Document, isMap, isSeq, LineCounter, parseDocument } from "yaml";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import { yamlValue } from "../../base/platform/yaml-value.ts";
import { type CheckKind, checkKinds, isPolled } from "../checks/all-kinds.ts";
import type { CheckSpec } from "../checks/evaluate.ts";
import type { FinalCheckSpec } from "../checks/final-kind.ts";
import type { Need } from "../checks/kind.ts";
import type { DrillChecks } from "./drill.ts";
import { readArguments } from "./read-arguments.ts";

/** What a drill offers to its checks. */
interface Offered {
  readonly writes: number;
  readonly kubernetes: boolean;
  readonly kubernetesApi: boolean;
  readonly chaos: boolean;
  /** the names of the zones */
  readonly zones?: readonly string[];
  /** the marks that the setup sets */
  readonly marks: ReadonlySet<string>;
}

/** A check that the file has listed, even if its arguments are invalid. */
interface Listed {
  readonly id: string;
  readonly kind: CheckKind;
  readonly once: boolean;
}

/** @returns undefined if a YAML alias is invalid, after reporting it */
export function valueOf(document: Document, say: (line: number, message: string) => void): unknown {
  try {
    return yamlValue(document, (words) => new Error(words));
  } catch (error) {
    say(1, (error as Error).message);
    return undefined;
  }
}

/** Returns what the author must add to the drill; undefined if the need is met. */
function lackOf(need: Need, { kubernetes, kubernetesApi, chaos, writes, zones = [] }: Offered): string | undefined {
  const workload = writes > 0 ? undefined : "a workload, but writes is 0";
  switch (need) {
    case "kubernetes":
      return kubernetes ? undefined : "an API server; set needs: {kubernetes: true}";
    case "zones":
      return zones.length >= 2 ? undefined : "at least two zones in the front matter";
    case "chaos":
      return chaos ? undefined : "a chaos entry in the front matter";
    case "writes":
      return workload;
    case "service":
      return kubernetesApi ? undefined : workload;
    case "dangers":
    case "member-events":
    case "initial-access-control":
      return undefined;
  }
}

/** Stored drills may have `mended`, the earlier name of the argument `fixed` of `chaos`. */
function withFixedForMended(args: unknown): unknown {
  if (!(args instanceof Object) || !("mended" in args) || "fixed" in args) return args;
  const { mended, ...others } = args;
  return { fixed: mended, ...others };
}

/** Returns why a final check cannot repeat the check with this ID; undefined if it can. */
function problemOfRepeating(id: string, earlier: readonly Listed[]): string | undefined {
  const check = earlier.find((one) => one.id === id);
  if (check === undefined) return `there is no earlier check with the id ${id}`;
  return check.once || !isPolled(check.kind) || check.kind.failsAfterRestart
    ? `the check ${id} cannot be repeated after a reboot`
    : undefined;
}

/** @returns undefined if the file or one of its checks cannot be parsed */
export function readChecks(
  text: string | undefined,
  hosts: readonly string[],
  has: Offered,
  say: (line: number, message: string) => void,
): DrillChecks | undefined {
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
  const scope = { ...has, hosts, hasWorkload: has.writes > 0 };
  const listed: Listed[] = [];
  const checks: CheckSpec[] = [];
  const finalChecks: FinalCheckSpec[] = [];
  for (const item of document.contents.items) {
    const line = counter.linePos((item as { range?: [number, number, number] }).range?.[0] ?? 0).line;
    if (!isMap(item)) {
      say(line, "a check must be a map with an id, a name and one kind");
      continue;
    }
    const { id, name, once, passed, failed, ...rest } = item.toJS(document) as Record<string, unknown>;
    const kinds = Object.keys(rest);
    const label = typeof id === "string" ? id : typeof name === "string" ? name : `number ${listed.length + 1}`;
    const report = (problem: string): void => say(line, `check ${label}: ${problem}`);
    if (typeof id !== "string" || !/^[a-z][a-z0-9-]*$/.test(id))
      report("id must consist of lowercase letters, digits and dashes");
    if (typeof name !== "string" || name === "") report("name must be a non-empty string");
    if (once !== undefined && typeof once !== "boolean") report("once must be true or false");
    for (const [field, value] of Object.entries({ passed, failed }))
      if (value !== undefined && (typeof value !== "string" || value === ""))
        report(`${field} must be a non-empty string`);
    if (listed.some((other) => other.id === id)) report("duplicate id");
    const [word = ""] = kinds;
    const kind = checkKinds.get(word);
    if (kinds.length !== 1 || kind === undefined) {
      const strange = kinds.filter((one) => !checkKinds.has(one));
      report(
        `${strange.length > 0 ? `unknown kind ${strange.join(", ")}` : "must have exactly one kind"}; the kinds are ${[...checkKinds.keys()].join(", ")}`,
      );
      continue;
    }
    const lacks = (kind.needs ?? []).flatMap((need) => lackOf(need, has) ?? []);
    for (const lack of lacks) report(`${word} requires ${lack}`);
    const common = {
      id: String(id),
      name: String(name),
      once: once === true,
      ...(typeof passed === "string" && { passed }),
      ...(typeof failed === "string" && { failed }),
    };
    if (isPolled(kind)) {
      const final = listed.find((check) => check.kind.runs === "at-end");
      if (final !== undefined) say(line, `check ${label} must come before ${final.id}, which runs only at the end`);
      const args = readArguments(kind, word === "chaos" ? withFixedForMended(rest[word]) : rest[word], scope, report);
      if (args !== undefined) checks.push({ ...common, kind, args });
    } else if (lacks.length === 0) {
      if (kind.runs === "last" && item !== document.contents.items.at(-1))
        report(`a ${word} check must be the last check`);
      const args = readArguments(kind, rest[word], scope, report);
      for (const problem of (args?.checks ?? []).flatMap((one) => problemOfRepeating(one, listed) ?? []))
        report(problem);
      if (args !== undefined) finalChecks.push({ ...common, kind, args });
    }
    listed.push({ ...common, kind });
  }
  return checks.length + finalChecks.length === document.contents.items.length ? { checks, finalChecks } : undefined;
}
