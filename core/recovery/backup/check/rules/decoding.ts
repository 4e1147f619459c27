/** The rule that objects can be decoded. An API server fails every list that includes one that cannot. */
import { formatCount, plural } from "../../../../base/text/numbers.ts";
import { argument, notChecked, objectText, type Result } from "../../../findings/index.ts";
import { checkpoint, type StoredRecord } from "../../../etcd-files/index.ts";
import type { CheckContext } from "../context.ts";

interface Outcome {
  decoded: number;
  encrypted: number;
  readonly failed: { readonly resource: string; readonly text: string }[];
  /** a line for each resource that has fields or a format that this program does not know */
  readonly unknown: Map<string, string>;
}

export async function decoding(context: CheckContext): Promise<Result | undefined> {
  const { backup, inventory } = context;
  if (inventory.objects === 0) return undefined;
  // A valid digest proves that the values are what etcd had, so a few of each resource and encoding stand for all.
  const sampled = backup.summary.digest === "valid" && !backup.summary.damaged;
  const samples = [...inventory.resources.values()].flatMap((one) => [...one.samples.values()]);
  const sample = sampled
    ? await decode(
        context,
        samples.flatMap(({ records }) => records),
      )
    : undefined;
  const all = sample === undefined || sample.failed.length > 0;
  const { decoded, encrypted, failed, unknown } = all
    ? await decode(context, backup.database.records.latest())
    : sample;
  const notes = [...unknown.values()];
  if (failed.length > 0)
    return {
      status: "error",
      message: `${formatCount(failed.length)} of ${plural(inventory.objects, "object")} cannot be decoded.`,
      evidence: [...failed.map(({ text }) => text), ...notes],
      fix:
        "Keep these objects, because your API server may read what this program cannot. " +
        `If it fails to list them, look for an intact version in another backup. To try: kubectl get ${argument(failed[0]!.resource)} -A`,
      caveat: `${plural(failed.length, "object")} cannot be decoded`,
    };
  if (notes.length > 0)
    return {
      status: "info",
      message: "Some objects have content that this program does not know; a restore keeps it.",
      evidence: notes,
    };
  if (decoded === 0) return notChecked("Decoding", "the encryption keys");
  if (!all) return { status: "passed", message: `A sample of ${plural(decoded, "object")} decodes.` };
  const rest = encrypted > 0 ? `; ${formatCount(encrypted)} more are encrypted` : "";
  return { status: "passed", message: `All ${plural(decoded, "readable object")} decode${rest}.` };
}

async function decode({ objects, inventory, task }: CheckContext, records: Iterable<StoredRecord>): Promise<Outcome> {
  const outcome: Outcome = { decoded: 0, encrypted: 0, failed: [], unknown: new Map() };
  const working = new Set<string>();
  const undecrypted: { readonly key: string; readonly group: string }[] = [];
  let done = 0;
  for (const record of records) {
    const name = objects.layout.locate(record.key);
    const { key, resource } = name;
    if (record.deleted || resource === "") continue;
    await checkpoint(task, "decoding", done++, inventory.objects);
    const reading = objects.readStored(record);
    const group = `${record.encoding} ${resource}`;
    if (reading.object !== undefined) {
      outcome.decoded++;
      working.add(group);
      if (reading.undecoded.length > 0 && !outcome.unknown.has(resource))
        outcome.unknown.set(resource, `${objectText(name)}: ${reading.undecoded.slice(0, 3).join(", ")}`);
    } else if (reading.reason === "encrypted") undecrypted.push({ key, group });
    else if (objects.resource(resource)?.origin === "unknown")
      outcome.unknown.set(resource, `${key} is in an unknown format`);
    else outcome.failed.push({ resource, text: `${objectText(name)} is ${reading.problem}` });
  }
  // A key that decrypts no value is the wrong key, which has its own rule.
  for (const { key, group } of undecrypted) {
    const name = objects.layout.locate(key);
    const text = `${objectText(name)} does not decrypt with the key that decrypts the others`;
    if (working.has(group)) outcome.failed.push({ resource: name.resource, text });
    else outcome.encrypted++;
  }
  return outcome;
}
