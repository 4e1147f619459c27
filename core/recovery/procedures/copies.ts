/**
 * The step that copies the data to the operator's computer, and checks the copy. It comes first where we have not run a
 * procedure. It stops nothing, because even a stop can lose data: a container may have no volume, and an entry point may
 * delete the files at the next start.
 */
import { quote } from "../../base/text/shell-quote.ts";
import type { FixStep } from "../../contract/diagnosis/report.ts";
import { restores } from "./guards.ts";
import type { Procedures, Target } from "./procedures.ts";
import type { MemberFacts, Situation } from "./situation.ts";
import { chain, hostOf, keepAsOld, sentences, step, voters } from "./steps.ts";
import { asStep, type VendorStep } from "./vendor-step.ts";

/** How a member's data gets to the operator's computer. `node` and `to` are shell words, and `to` does not exist yet. */
export interface Source {
  /** what `node` is, such as "address" */
  readonly noun: string;
  /** explains any other placeholder */
  readonly note?: string;
  /** a shell word; undefined if it is not known */
  readonly nodeOf: (member: MemberFacts) => string | undefined;
  /** It needs no quorum, and fails if the member has no files. */
  readonly files: (node: string, to: string) => string;
  /** Unlike a copy of the files, a snapshot is consistent while the member writes. */
  readonly snapshot?: (node: string, to: string) => string;
}

/** In words, for a step that has no room for the commands, or where we cannot locate the files. */
export const COPY_AND_CHECK = "copy the data directory, check the copy with `quorum-lab backup check`";
export const COPY_BY_HAND = `First, for each member, ${COPY_AND_CHECK}, and keep it until the cluster works.`;

export const addressOf = ({ peerUrls }: MemberFacts): string | undefined => peerUrls?.[0] && quote(hostOf(peerUrls[0]));

/**
 * The shell sorts `wal` after `snap`, so the WAL is not older than the database. tar exits with 1 if a file has changed
 * meanwhile, as the WAL of a running member does.
 * @param user who logs in and uses sudo, if root cannot
 */
export function filesOverSsh(dataDirectory: string, user?: string): Source {
  const tar = `cd ${quote(dataDirectory)} && { tar -czhf - member/* || [ $? = 1 ]; }`;
  const script = quote(user === undefined ? tar : `sudo sh -c "${tar}"`);
  return { noun: "address", nodeOf: addressOf, files: (node, to) => `ssh ${user ?? "root"}@${node} ${script} > ${to}` };
}

export interface CopyOptions {
  /** shell words; by default a placeholder */
  readonly nodes?: string | undefined;
  /** a shell word for the directory that gets the copies */
  readonly directory?: string;
}

/** From a member that works. */
export function copyOne(source: Source, { nodes, directory = "." }: CopyOptions): VendorStep {
  return {
    title: "Copy the data, and check the copy",
    text: sentences(
      "Copy the data to this computer, and check the copy.",
      nodes === undefined ? `HEALTHY is the ${source.noun} of a member that has the data.` : "",
      source.note ?? "",
    ),
    command: chain(
      `copy=$(mktemp -d ${directory}/etcd-copy.XXXXXX)/etcd`,
      (source.snapshot ?? source.files)(nodes ?? "HEALTHY", '"$copy"'),
      restores('"$copy"'),
    ),
  };
}

export interface CopyAllOptions extends CopyOptions {
  /** a shell word for the snapshot that is made from the copies, if a later step needs it */
  readonly snapshot?: string;
  /** whether another snapshot is restored, so that these files may be useless */
  readonly mayBeLost?: boolean;
}

/**
 * From every member that is up. A salvage is the check, because it also reads damaged files and the WAL. It refuses an empty
 * input, so a failed copy is removed. Each attempt has a new directory, so that no copy of an earlier incident is salvaged.
 */
export function copyAll(source: Source, { nodes, directory = ".", snapshot, mayBeLost }: CopyAllOptions): VendorStep {
  const failed = `{ rm -rf "\${copies:?}/$node"; echo "No copy of $node"; }`;
  return {
    title: "Copy every member's files, and check the copies",
    text: sentences(
      "Copy each member's files to this computer, and check them.",
      mayBeLost
        ? "If the check fails, go on only if every member that has files was copied."
        : "Go on only if this writes a snapshot, and only dead members have no copy.",
      nodes === undefined ? `MEMBERS lists the ${source.noun} of each.` : "",
      source.note ?? "",
    ),
    command: chain(
      snapshot === undefined ? "" : keepAsOld(snapshot),
      `copies=$(mktemp -d ${directory}/etcd-copies.XXXXXX) && for node in ${nodes ?? "MEMBERS"}; do\n` +
        `  ${source.files('"$node"', '"$copies/$node"')} ||\n    ${failed}\n` +
        `done && quorum-lab salvage "$copies"/* -o ${snapshot ?? '"$copies.db"'}`,
    ),
  };
}

export function oneNode({ nodeOf }: Source, situation: Situation, target: Target): CopyOptions {
  return { nodes: nodeOf(target === "self" ? situation : (voters(situation.others)[0] ?? {})) };
}

export function allNodes({ nodeOf }: Source, situation: Situation): CopyOptions {
  const nodes = [situation, ...(situation.others ?? [{}])].map(nodeOf);
  return { nodes: nodes.includes(undefined) ? undefined : nodes.join(" ") };
}

/** Begins each procedure that changes a member with a copy. @param sourceOf absent if the files cannot be located */
export function copyingFirst(procedures: Procedures, sourceOf?: (situation: Situation) => Source): Procedures {
  const copy = (situation: Situation, from: Target | "all", mayBeLost = false): FixStep => {
    const source = sourceOf?.(situation);
    if (source === undefined) return step(COPY_BY_HAND);
    return asStep(
      from === "all"
        ? copyAll(source, { ...allNodes(source, situation), mayBeLost })
        : copyOne(source, oneNode(source, situation, from)),
    );
  };
  return {
    ...procedures,
    remove: (situation) => [copy(situation, "others"), ...procedures.remove(situation)],
    replace: (situation, isListed) => [copy(situation, "others"), ...procedures.replace(situation, isListed)],
    lostQuorum: (situation) => [copy(situation, "all"), ...procedures.lostQuorum(situation)],
    prepareRestore: (situation) => [copy(situation, "all", true), ...procedures.prepareRestore(situation)],
    // Its first step only looks at the alarm.
    freeSpace: (situation, full) => procedures.freeSpace(situation, full).toSpliced(1, 0, copy(situation, "self")),
  };
}
