/** Strings of the Rehearse tab. */
import { plural } from "../../core/base/text/numbers.ts";
import {
  type ClusterProfile,
  type Scenario,
  type ScenarioResult,
  unsupportedLayoutNotice,
} from "../../core/contract/rehearsal/state.ts";
import { DISTRIBUTION_NAMES } from "../../core/contract/diagnosis/distributions.ts";
import { dateTime } from "../derive/format.ts";
import { capitalized } from "./wording.ts";

const seconds = (value: number): string => `${value.toFixed(1)} s`;
const verdict = ({ passed, points }: ScenarioResult): string =>
  passed ? "passed" : `not passed, ${plural(points, "point")}`;

export const rehearsalText = {
  planning: "Reading your cluster from the backup",
  title: "Rehearse the recovery of this cluster",
  about:
    "Each scenario runs in a private lab with your members' names and paths. The lab holds a full copy of your data, including Secrets, and is deleted afterward. It connects to no address in the data. Your settings and results are kept for when you open this backup again.",
  vendor: ({ distribution }: ClusterProfile) =>
    `The lab tests that the data restores. The runbook has ${DISTRIBUTION_NAMES[distribution]}'s own procedure, which is not rehearsed.`,
  unsupported: ({ unsupportedLayout }: ClusterProfile) => unsupportedLayoutNotice(unsupportedLayout),
  runAll: "Run all scenarios",
  cancel: "Cancel",
  run: "Run",
  runLabel: (title: string) => `Run ${title} unattended`,
  byHand: "Do it by hand",
  byHandLabel: (title: string) => `Do it by hand: ${title}`,
  scenarios: {
    "total-loss": () => "Suppose every member loses its data. Restore them all from the backup.",
    "lost-quorum": () => "Suppose only one member survives. Make it a cluster again, and let the others rejoin.",
    "deleted-namespace": (namespace: string) =>
      `Suppose someone deletes the namespace ${namespace}. Bring it back without a rollback.`,
    "replace-member": () => "Suppose one member's data becomes corrupt. Replace it while the others keep serving.",
    nospace: () => "Suppose the database reaches its quota. Free space, and make etcd accept writes again.",
    "expired-certificates": () => "Suppose the certificates expire. Renew them, and restart the control plane.",
    "lost-hosts": () => "Suppose all control-plane hosts are gone. Rebuild them on empty hosts, with the saved keys.",
  } satisfies Record<Scenario, (namespace: string) => string>,
  whyNotAgain: (reason: string) => `This cannot be run again now: ${reason}.`,
  whyNot: (reason: string) => `${capitalized(reason)}.`,
  states: { waiting: "Waiting", preparing: "Preparing the lab", running: "Running", checking: "Checking the result" },
  badge: (result: ScenarioResult) =>
    result.mode === "auto" ? capitalized(verdict(result)) : `By hand: ${verdict(result)}`,
  details: (result: ScenarioResult) =>
    `${result.mode === "auto" ? "Unattended" : "By hand"}, ${verdict(result)}, ${seconds(result.seconds)} in the lab · ${dateTime(Date.parse(result.finishedAt))}`,
  outdated: "This result does not count, because the settings or the runbook's steps have changed since.",
  notStored: (problem: string) => `The settings and results of this backup are not stored as usual: ${problem}`,
  close: {
    title: "Close the backup?",
    about: "This stops the scenarios that are running or waiting. The settings and the finished results are kept.",
    go: "Stop and close",
  },
  seconds,
  passed: "passed",
  failed: "failed",
  runbook: {
    title: "Runbook",
    about:
      "One Markdown file with the commands for your own hosts. It contains no secret, and says which scenarios were rehearsed.",
    aboutGuidance: "One Markdown file with general guidance. It contains no secret.",
    save: "Save runbook",
    preview: "Preview",
  },
  cluster: {
    title: "The cluster in this backup",
    summary: ({ distribution, unsupportedLayout, etcdVersion, members }: ClusterProfile) =>
      `${capitalized(unsupportedLayout) || DISTRIBUTION_NAMES[distribution]}, etcd ${etcdVersion}, ${plural(members.length, "member")}`,
    on: (host: string) => `on ${host}`,
    learner: "(learner)",
    conflicts: "Conflicting evidence",
    assumptions: "Assumed",
    differences: (n: number) => `${plural(n, "difference")} in the lab`,
    sources: "Where this comes from",
    inherited: "The settings are from another backup of this cluster. Check that they still apply.",
    change: "Change settings...",
  },
  settings: {
    title: "Rehearsal settings",
    files: "Configuration files",
    filesHint: "etcd's manifest, or its unit with its environment or configuration file. They replace assumptions.",
    addFiles: "Add files...",
    remove: (name: string) => `Remove ${name}`,
    tooLarge: (name: string) => `${name} is too large to be a configuration file.`,
    tooMany: (most: number) => `At most ${most} files can be used.`,
    distribution: "Distribution",
    detect: "Detect",
    namespace: "Namespace to delete",
    anyNamespace: "One of typical size",
    etcd: "Directory of your own etcd, etcdctl and etcdutl",
    builtIn: "The built-in etcd",
    overrides: "Overrides of the backup and the files, one on each line",
    overridesExample: "data-dir=/mnt/etcd\nMEMBER:host=db1.example.com",
    overridesHint: "Each is [MEMBER:]KEY=VALUE. The runbook's preflight prints the ones that you need.",
    kept: "The settings are stored without the files' secrets. A result counts only for the settings that it was rehearsed with.",
    apply: "Apply",
  },
} as const;
