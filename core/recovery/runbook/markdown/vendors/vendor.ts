/** A vendor's procedures, after its documentation. No rehearsal runs them. */
import {
  copyAll,
  ETCD_GUIDE,
  ROLES,
  type Source,
  type VendorStep,
  type VendorSteps,
} from "../../../procedures/index.ts";
import { databasePath, unpack } from "../../procedure/backup-file.ts";
import { HOST_DIRECTORY, on, quote, remotePath, WORKSTATION_DIRECTORY } from "../../procedure/shell.ts";
import { type Action, CHECKS_ITSELF, NOTHING_TO_UNDO, type Step, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isSet } from "./guards.ts";

/** A step without a time in the lab. */
export type PrintedStep = Omit<Step, "id">;

export interface VendorProcedure {
  /** the documentation that the steps follow */
  readonly page: string;
  /** Markdown: what to know or to set before the first step */
  readonly note?: string;
  readonly steps: readonly PrintedStep[];
}

export const COVERED = ["total-loss", "lost-quorum", "replace-member", "nospace"] as const;
export type Covered = (typeof COVERED)[number];

export interface VendorRunbook {
  /** Markdown: what to have ready */
  readonly needs: readonly string[];
  /** a read-only command, and Markdown on how to read its output */
  readonly triage: { readonly actions: readonly Action[]; readonly reading: string };
  /** Where there are no steps to print, Markdown with a link. */
  readonly procedures: Readonly<Record<Covered, VendorProcedure | string>>;
}

export const FREE_SPACE = `compact, defragment every member and disarm the alarm, as in [etcd's guide](${ETCD_GUIDE}/maintenance/#space-quota)`;

export const READ_STATUS =
  "A member that does not answer is down. `ERRORS` shows `no leader` if the quorum is lost, and any alarm, such as `NOSPACE`.";

export const STATUS = "endpoint status -w table";

export const CANNOT_UNDO: Step["backOut"] = { text: "This cannot be undone.", actions: [] };

export const hostsOf = ({ profile }: RunbookInput): string[] => profile.members.map(({ host }) => host);

export const onEach = (hosts: readonly string[], ...commands: readonly string[]): Action[] =>
  hosts.map((host) => on(host, ...commands));

/** What the runbook adds to a step of the catalog, because it knows the cluster. */
export interface Additions {
  /** Markdown, after the step's text */
  readonly why?: string;
  /** in place of the step's role */
  readonly hosts?: readonly string[];
  /** commands that come before the step's own */
  readonly first?: readonly string[];
  readonly verify?: Step["verify"];
  readonly backOut?: Step["backOut"];
}

export function printed({ title, role, text, command }: VendorStep, additions: Additions = {}): PrintedStep {
  const {
    why = "",
    hosts = [role ?? WORKSTATION],
    first = [],
    verify = CHECKS_ITSELF,
    backOut = NOTHING_TO_UNDO,
  } = additions;
  return { title, why: `${text} ${why}`.trim(), actions: onEach(hosts, ...first, command), verify, backOut };
}

/** A procedure of the catalog, in its order. */
export function allPrinted<Name extends string>(
  steps: VendorSteps<Name>,
  additions: Readonly<Partial<Record<NoInfer<Name>, Additions>>>,
): PrintedStep[] {
  return (Object.keys(steps) as Name[]).map((name) => printed(steps[name], additions[name]));
}

export const MAKE_DIRECTORY = `mkdir -p -m 700 ${WORKSTATION_DIRECTORY}`;

/** For a copy from the member in the variable `HEALTHY`. */
export const FROM_HEALTHY = {
  options: { nodes: '"$HEALTHY"', directory: WORKSTATION_DIRECTORY },
  additions: {
    why: "Set `HEALTHY` to the address of a member that has the data.",
    first: [isSet("HEALTHY"), MAKE_DIRECTORY],
  },
} as const;

/** @param mayBeLost whether the backup is restored, so that the members' files may be useless */
export function copyMembers(source: Source, hosts: readonly string[], mayBeLost: boolean): PrintedStep {
  const options = { nodes: hosts.map(quote).join(" "), directory: WORKSTATION_DIRECTORY, mayBeLost };
  return printed(copyAll(source, options), { first: [MAKE_DIRECTORY] });
}

export const NODES_ARE_READY: Step["verify"] = {
  expect: "The nodes become `Ready`. Delete the Node objects of machines that no longer exist.",
  actions: [on(WORKSTATION, "kubectl get nodes")],
};

/** A target for scp on the host in the variable `NODE`. `path` must be plain. */
export const onChosenNode = (path: string, user = "root"): string => `"${user}@[$NODE]:${path}"`;

/**
 * @param source a shell word on the workstation
 * @param hosts undefined for the host in the variable `NODE`
 */
export function copyTo(hosts: readonly string[] | undefined, source: string, path: string): PrintedStep {
  const targets = hosts?.map((host) => remotePath(host, path)) ?? [onChosenNode(path)];
  const receivers = hosts ?? [ROLES.restored];
  return {
    title: "Copy the backup",
    why: "If root cannot log in with SSH, get it to the same path in another way.",
    actions: [
      ...onEach(receivers, `mkdir -p -m 700 ${HOST_DIRECTORY}`),
      on(WORKSTATION, hosts === undefined ? isSet("NODE") : "", ...targets.map((target) => `scp ${source} ${target}`)),
    ],
    verify: { expect: "The file has the backup's size.", actions: onEach(receivers, `ls -l ${path}`) },
    backOut: NOTHING_TO_UNDO,
  };
}

export function copyDatabaseTo(
  hosts: readonly string[] | undefined,
  { backup }: RunbookInput,
  path: string,
): PrintedStep[] {
  return [...unpack(backup.file), copyTo(hosts, databasePath(backup.file), path)];
}

/** For a vendor whose restore cannot skip the check of the digest. */
export function needsDigest({ backup }: RunbookInput): string[] {
  return backup.hasDigest ? [] : ["**A snapshot with a digest.** This backup has none, so the restore will refuse it."];
}
