/** A vendor's procedures, after its documentation. No rehearsal runs them. */
import { databasePath, unpack } from "../../procedure/backup-file.ts";
import { HOST_DIRECTORY, on, remotePath } from "../../procedure/shell.ts";
import { type Action, NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "../../procedure/step.ts";

/** A step without a time in the lab. */
export type VendorStep = Omit<Step, "id">;

export interface VendorProcedures {
  /** the vendor's documentation */
  readonly page: string;
  /** Markdown: what to have ready */
  readonly needs: readonly string[];
  readonly totalLoss: readonly VendorStep[];
  /** undefined: the vendor documents no recovery from a survivor */
  readonly lostQuorum?: readonly VendorStep[];
}

export const CANNOT_UNDO: Step["backOut"] = { text: "This cannot be undone.", actions: [] };

export const hostsOf = ({ profile }: ProcedureInput): [string, ...string[]] => [
  profile.members[0]!.host,
  ...profile.members.slice(1).map(({ host }) => host),
];

export const onEach = (hosts: readonly string[], ...commands: readonly string[]): Action[] =>
  hosts.map((host) => on(host, ...commands));

export const NODES_ARE_READY: Step["verify"] = {
  expect: "The nodes become `Ready`. Delete the Node objects of machines that no longer exist.",
  actions: [on(WORKSTATION, "kubectl get nodes")],
};

/** @param source a shell word on the workstation */
export function copyTo(hosts: readonly string[], source: string, path: string): VendorStep {
  return {
    title: "Copy the backup",
    why: "If root cannot log in with SSH, get it to the same path in another way.",
    actions: [
      ...onEach(hosts, `mkdir -p -m 700 ${HOST_DIRECTORY}`),
      on(WORKSTATION, ...hosts.map((host) => `scp ${source} ${remotePath(host, path)}`)),
    ],
    verify: { expect: "The file has the backup's size.", actions: onEach(hosts, `ls -l ${path}`) },
    backOut: NOTHING_TO_UNDO,
  };
}

export function copyDatabaseTo(hosts: readonly string[], { backup }: ProcedureInput, path: string): VendorStep[] {
  return [...unpack(backup.file), copyTo(hosts, databasePath(backup.file), path)];
}

/** For a vendor whose restore cannot skip the check of the digest. */
export function needsDigest({ backup }: ProcedureInput): string[] {
  return backup.hasDigest ? [] : ["**A snapshot with a digest.** This backup has none, so the restore will refuse it."];
}
