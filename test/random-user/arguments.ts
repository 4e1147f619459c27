/**
 * Generates a command's arguments from its schema. The schema gives the structure, the choices and the limits. Names
 * and IDs come from what the user has seen, so that most commands reach something that exists.
 */
import * as v from "valibot";
import type { Random } from "../../core/base/platform/random.ts";
import { type Args, type CommandName, entryOf } from "../../core/contract/commands.ts";
import { LAB_TEMPLATES } from "../../core/contract/labs/state.ts";
import type { LabState } from "../../core/contract/state.ts";

export interface Seen {
  readonly state: LabState;
  /** the latest reply to each command */
  readonly replies: ReadonlyMap<CommandName, unknown>;
}

/** The properties of valibot's schemas that the generator reads. */
type Schema = v.GenericSchema & {
  readonly entries?: Record<string, Schema>;
  readonly options?: readonly unknown[];
  readonly wrapped?: Schema;
  readonly item?: Schema;
  readonly literal?: unknown;
};

export const pick = <T>(random: Random, all: readonly T[]): T => all[random.below(all.length)]!;
const base64 = (...texts: string[]): string[] => texts.map((text) => Buffer.from(text).toString("base64"));

/** All values of a field, at any depth. */
function valuesOf(field: string, value: unknown): unknown[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => (name === field ? [inner] : valuesOf(field, inner)));
}

function replied({ replies }: Seen, field: string, ...names: CommandName[]): unknown[] {
  return names.flatMap((name) => valuesOf(field, replies.get(name)));
}

function seenIds(seen: Seen, command: CommandName): unknown[] {
  const { state } = seen;
  const { servedBy } = entryOf(command);
  if (command.startsWith("fault.")) return state.faults.map(({ id }) => id);
  if (command.startsWith("terminal.")) return state.terminals.map(({ id }) => id);
  if (servedBy === "library") return replied(seen, "id", "labs.list");
  if (servedBy === "lessons") return [state.lab.id];
  if (servedBy === "backups" || servedBy === "rehearsal") return replied(seen, "id", "backups.list");
  if (servedBy === "drills") return replied(seen, "id", "results.list");
  return [];
}

/** Large amounts would only make the lab too slow to probe. */
const SMALL_AMOUNTS = [0, 1, 2, 3];

/** What a user would give for a field, by the field's name. */
function usualValues(field: string, command: CommandName, seen: Seen, random: Random): unknown[] {
  const { state } = seen;
  const hosts = state.members.map(({ host }) => host);
  const moments = replied(seen, "from", "recording.span");
  const keys = base64("/app/color", "/app/size", "/registry/namespaces/default");
  const zones = state.members.flatMap(({ zone }) => zone ?? []);
  const newName = `lab ${random.below(1000)}`;
  const byField: Record<string, unknown[]> = {
    host: hosts,
    side: hosts,
    from: command.startsWith("recording.") ? moments : hosts,
    // A lab with one host has no second host to name.
    to: command.startsWith("recording.") ? [Date.now()] : [...hosts, ...(hosts.length < 2 ? ["m9"] : [])],
    at: moments,
    segment: replied(seen, "id", "recording.span"),
    zone: zones,
    other: zones,
    id: seenIds(seen, command),
    old: seenIds(seen, command),
    new: seenIds(seen, command),
    event: valuesOf("id", state.controlPlane?.step.held),
    letters: valuesOf("id", state.mail),
    key: command.startsWith("backups.") ? [] : keys,
    value: base64("blue", "two\r\nlines", ""),
    prefix: base64("", "/app/"),
    file: replied(seen, "path", "disk.files"),
    path: command === "labs.import" ? replied(seen, "path", "labs.save") : ["/root/backup.db", "/tmp/second.db"],
    name: command.startsWith("labs.") ? [newName] : [],
    confirm: replied(seen, "name", "labs.list"),
    shape: LAB_TEMPLATES.filter(({ id }) => id === "single" || id === "three").map(({ shape }) => shape),
    selection: [{ namespace: "shop" }, { prefixes: ["/registry/configmaps/"] }],
    resource: ["pods", "namespaces"],
    overrides: ["data-dir=/mnt/etcd", "data-dir=/srv/etcd"],
    etcdDirectory: [""],
    configFiles: [[]],
    namespace: ["", "shop"],
    distribution: ["", "", "kubeadm", "k3s"],
    amount: command === "fault.skew" ? [-90_000, 0, 5000] : [0.1, 20],
    limit: [1, 50],
    columns: [80, 120],
    rows: [24],
    after: [-1, ""],
    data: command === "terminal.input" ? ["\r", "\x03", "ls\r"] : [],
  };
  return byField[field] ?? [];
}

/** What a user gives who has seen nothing that fits, or a value that is gone. */
const GUESSES = ["", "gone", "m9", "/gone", "abc", "m1/1/1", "0123456789", ...SMALL_AMOUNTS];

function generate(schema: Schema, field: string, command: CommandName, seen: Seen, random: Random): unknown {
  const inner = (next: Schema, name = field): unknown => generate(next, name, command, seen, random);
  const fitting = (values: readonly unknown[]): unknown[] => values.filter((value) => v.is(schema, value));
  if (schema.wrapped !== undefined) {
    if (random.below(2) === 0) return schema.type === "nullable" ? null : undefined;
    return inner(schema.wrapped);
  }
  const usual = fitting(usualValues(field, command, seen, random));
  if (usual.length > 0) return pick(random, usual);
  if (schema.type === "array") return Array.from({ length: random.below(3) }, () => inner(schema.item!));
  if (schema.entries !== undefined)
    return Object.fromEntries(
      Object.entries(schema.entries)
        .map(([name, entry]) => [name, inner(entry, name)])
        .filter(([, value]) => value !== undefined),
    );
  if (schema.type === "picklist") return pick(random, schema.options!);
  if (schema.type === "literal") return schema.literal;
  if (schema.type === "boolean") return random.below(2) === 0;
  if (schema.options !== undefined) return inner(pick(random, schema.options) as Schema);
  const { servedBy } = entryOf(command);
  const related = [...seen.replies].filter(([name]) => entryOf(name).servedBy === servedBy).map(([, reply]) => reply);
  const known = schema.type === "string" ? fitting(valuesOf(field, related)) : [];
  return pick(random, known.length > 0 && random.below(8) > 0 ? known : fitting(GUESSES));
}

/** A schema can relate its fields to each other, so the fields are drawn again until they fit together. */
const DRAWS_MAX = 200;

/** @throws Error if the generator does not know a field of the command */
export function argumentsOf<K extends CommandName>(command: K, seen: Seen, random: Random): Args<K> {
  const schema = entryOf(command).args;
  for (let draw = 1; ; draw++) {
    const args = generate(schema, "", command, seen, random);
    const { issues } = v.safeParse(schema, args);
    if (issues === undefined) return args as Args<K>;
    if (draw === DRAWS_MAX)
      throw new Error(`${command}: add values for "${v.getDotPath(issues[0]) ?? ""}" to usualValues in arguments.ts`);
  }
}
