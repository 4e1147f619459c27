/** Undoes changes to keys that are not Kubernetes objects, with transactions that compare their revisions. */
import { formatBytes, plural } from "../../../base/text/numbers.ts";
import { plainLine } from "../../../base/text/plain-line.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { UndoChoice, UndoStep } from "../../../contract/backups/undo.ts";
import { checkpoint, isEncrypted, isUnknown, type StoredRecord } from "../../etcd-files/index.ts";
import type { Unavailable } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";
import { diffObject } from "../diff/object-diff.ts";
import { someOf } from "../extract/notes.ts";
import { whyNotWritable } from "../key-script/index.ts";
import { batches, literal } from "../key-script/script.ts";
import { isConfidentialKey, MASK } from "../objects/secrets.ts";
import { textOf } from "../objects/value-text.ts";
import type { Draft } from "./draft.ts";
import type { SelectedChange } from "./request.ts";
import { shortened } from "./revert.ts";
import { scriptHeader } from "./script-header.ts";

const WITNESSES_MAX = 5;

const FUNCTIONS = String.raw`dry= back= unverified= failures=0 result_text=reverted
for argument in "$@"; do
  shift
  case $argument in
    --dry-run) dry=yes ;;
    --take-back) back=yes result_text="taken back" ;;
    --unverified-cluster) unverified=yes ;;
    *) set -- "$@" "$argument" ;;
  esac
done

say() { printf '%s: %s\n' "$label" "$1"; }
fail() { say "NOT DONE: $1" >&2; failures=$((failures + 1)); }
# The empty lines end the comparisons, the requests, and the requests for a failed comparison.
txn() { input=$1; shift; printf '%s\n\n\n' "$input" | etcdctl "$@" txn; }
nl='
'
# The IDs of the copy's members, its revision, comparisons of which one must hold, and then the arguments of etcdctl.
# Two clusters with the same peer URLs and token have the same IDs, so those alone prove nothing.
cluster() {
  label="the cluster" members=$1 revision=$2 witnesses=$3 why=; shift 3
  header=$(txn "" "$@" --write-out=fields) || { fail "etcdctl failed"; exit 1; }
  member=$(printf '%s\n' "$header" | sed -n 's/^"MemberID" : //p') now=$(printf '%s\n' "$header" | sed -n 's/^"Revision" : //p')
  case " $members " in *" $member "*) ;; *) why="the member that answers is not in the copy" ;; esac
  [ -n "$why" ] || [ "$now" -ge "$revision" ] || why="its revision $now is lower than the copy's revision $revision"
  if [ -z "$why" ] && [ -n "$witnesses" ]; then
    case $(printf '%s\n' "$witnesses" | while read -r one; do txn "$one$nl" "$@" 2> /dev/null; done) in
      *SUCCESS*) ;;
      *) why="it lacks the copy's newest keys, or you cannot read them" ;;
    esac
  fi
  [ -n "$why" ] || return 0
  [ -z "$unverified" ] || { say "not verified: $why"; return; }
  fail "it cannot be verified: $why."
  echo "Nothing was changed. Check --endpoints. If you are sure of the cluster, add --unverified-cluster." >&2
  exit 1
}

# The description, the comparisons before, the requests, the comparisons after, and then the arguments of etcdctl.
step() {
  label=$1 expected=$2 requests=$nl$3 result=$4; shift 4
  [ -z "$dry" ] || requests=
  output=$(txn "$expected$nl$requests" "$@") || { fail "etcdctl failed"; return; }
  case $output in
    SUCCESS*) if [ -n "$dry" ]; then say "the comparisons hold (dry run)"; else say "$result_text"; fi ;;
    FAILURE*)
      case $(txn "$result$nl" "$@") in
        SUCCESS*) say "already $result_text" ;;
        *) fail "a key has changed since the copy, so none of these is written. Plan the undo again with a new copy." ;;
      esac ;;
    *) fail "etcdctl printed neither SUCCESS nor FAILURE. Do not change its output format." ;;
  esac
}
`;

/** undefined: the key does not exist */
interface KeyReversal {
  readonly name: BackupObjectName;
  readonly bytes: Buffer;
  readonly now: StoredRecord | undefined;
  readonly target: StoredRecord | undefined;
  /** one less than the revision of its first selected change */
  readonly revision: number;
}

export async function planKeys(
  changes: readonly SelectedChange[],
  draft: Draft,
): Promise<{ steps: UndoStep[]; script: string }> {
  const { backup, notes, request } = draft;
  const byKey = new Map<string, SelectedChange[]>();
  for (const change of changes) if (byKey.get(change.key)?.push(change) === undefined) byKey.set(change.key, [change]);
  const reversals: KeyReversal[] = [];
  const steps: UndoStep[] = [];
  for (const [index, selected] of [...byKey.values()].entries()) {
    await checkpoint(request, "decoding", index, byKey.size);
    const reversal = reversalOf(selected, draft);
    if (reversal === undefined) continue;
    const { name, now, target, revision } = reversal;
    const action = now === undefined ? "create" : target === undefined ? "delete" : "revert";
    reversals.push(reversal);
    steps.push({ ...name, action, fields: [], diff: diffObject(backup, backup, name.key, { new: revision }) });
  }
  const groups = [
    ...batches(
      reversals,
      ({ bytes, now, target }) => 3 * bytes.length + (now?.valueBytes ?? 0) + (target?.valueBytes ?? 0),
    ),
  ];
  if (groups.length > 1)
    notes.add(`The keys need ${plural(groups.length, "transaction")}, so they do not change all at once.`);
  if (groups.length > 0)
    notes.add(
      "The script's other arguments go to etcdctl: add your --endpoints and TLS flags, or set the ETCDCTL_ variables.",
    );
  const script = [
    scriptHeader(draft, "No key that has changed since the copy is overwritten."),
    FUNCTIONS,
    clusterLine(reversals, draft),
    'if [ -z "$back" ]; then',
    ...groups.map((group) => stepLine(group, true, draft)),
    "else",
    ...groups.map((group) => stepLine(group, false, draft)),
    "fi",
    '[ "$failures" = 0 ]\n',
  ];
  return { steps, script: script.join("\n") };
}

function reversalOf(selected: readonly SelectedChange[], draft: Draft): KeyReversal | undefined {
  const { backup } = draft;
  const { database, objects } = backup;
  const name = selected[0]!;
  const { key } = name;
  const problem = whyNotWritable(backup, key);
  if (problem !== undefined) return void draft.leaveAlone(name, problem);
  const stateAt = (revision?: number): StoredRecord | undefined => {
    const record = database.records.at(key, revision);
    return record?.deleted === false ? record : undefined;
  };
  const revision = name.revision - 1;
  const [target, after, now] = [stateAt(revision), stateAt(selected.at(-1)!.revision), stateAt()];
  if (target !== undefined && isUnknown(target))
    return void draft.cannotRead(name, (objects.plainValue(target) as Unavailable).unavailable);
  if (target && now ? database.value(target).equals(database.value(now)) : target === now) return undefined;

  let later: number | undefined;
  for (const record of database.records.history(key)) {
    if (record.revision <= revision) break;
    if (!selected.some((one) => one.revision === record.revision)) later ??= record.revision;
  }
  const reasons = [
    ...(later === undefined ? [] : [`It was written again at ${draft.writeText(key, later)}.`]),
    ...(target === undefined ? ["Undoing its creation deletes it."] : []),
    ...((target?.leased ?? false) || (target && now?.leased) ? ["It had a lease, and would never expire."] : []),
  ];
  const kind: UndoChoice["kind"] = later === undefined && target === undefined ? "creation" : "conflict";
  const show = (record: StoredRecord | undefined, label: string): string | null => {
    if (record === undefined) return null;
    if (isConfidentialKey(key) || isEncrypted(record)) return `${MASK} (${label})`;
    const text = textOf(database.value(record));
    return text === undefined ? `(binary, ${formatBytes(record.valueBytes)})` : shortened(JSON.stringify(text));
  };
  const values = { before: show(target, "before"), after: show(after, "after"), now: show(now, "now") };
  const offer = { kind, field: "", reason: reasons.join(" "), ...(later !== undefined && { values }) };
  if (reasons.length > 0 && !draft.offer(name, offer)) return undefined;
  return { name, bytes: bytesOf(key, backup), now, target, revision };
}

/** A key's create revision survives its updates. The newest keys are the least likely to be the same in another cluster. */
function clusterLine(reversals: readonly KeyReversal[], { backup }: Draft): string {
  const { database, objects } = backup;
  const planned = new Set(reversals.map(({ name }) => name.key));
  const witnesses = objects
    .list("")
    .flatMap(({ key, record }) => (planned.has(key) || record.leased || record.createRevision === 0 ? [] : record))
    .sort((a, b) => b.createRevision - a.createRevision)
    .slice(0, WITNESSES_MAX)
    .map(({ key, createRevision }) => `create(${literal(bytesOf(key, backup))}) = "${createRevision}"`);
  const members = database.metadata.members.map(({ id }) => BigInt(`0x${id}`));
  return `cluster ${[members.join(" "), String(database.revision), witnesses.join("\n")].map(quote).join(" ")} "$@"`;
}

const bytesOf = (key: string, { database }: Backup): Buffer => database.escapedKeys.get(key) ?? Buffer.from(key);

function stepLine(group: readonly KeyReversal[], isForward: boolean, { backup: { database } }: Draft): string {
  const has = (key: string, record: StoredRecord | undefined): string =>
    record === undefined ? `mod(${key}) = "0"` : `value(${key}) = ${literal(database.value(record))}`;
  const parts = group.map(({ bytes, now, target }) => {
    const key = literal(bytes);
    const [from, to] = isForward ? [now, target] : [target, now];
    return [
      // The revisions that the undo itself makes are not known, so taking it back compares values.
      isForward ? `mod(${key}) = "${now?.revision ?? 0}"` : has(key, from),
      to === undefined ? `del -- ${key}` : `put -- ${key} ${literal(database.value(to))}`,
      has(key, to),
    ];
  });
  const label = plainLine(someOf(group.map(({ name }) => name.name)));
  const args = [label, ...[0, 1, 2].map((column) => parts.map((row) => row[column]).join("\n"))];
  return `step ${args.map(quote).join(" ")} "$@"`;
}
