/** Steps that several procedures have. */
import { code } from "../../../base/text/markdown.ts";
import { logOf } from "./etcd-tools.ts";
import { type Places, placesOf } from "./places.ts";
import { preflightScript } from "./preflight/index.ts";
import { BEFORE } from "./preflight/facts.ts";
import { HOST_DIRECTORY, on } from "./shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

/** The runbook prints this step's block once, for all procedures. */
export const PREFLIGHT_STEP = "preflight";

/** Every host of the cluster. */
export function allHosts({ profile: { members, learners, controlPlane } }: ProcedureInput): string[] {
  return [...new Set([...[...members, ...learners].map(({ host }) => host), ...(controlPlane?.hosts ?? [])])];
}

/** @param where Markdown: continues "Paste or source the preflight in a root shell on" */
export function preflightStep(input: ProcedureInput, where: string, hosts = allHosts(input)): Step {
  const script = preflightScript(input);
  return {
    id: PREFLIGHT_STEP,
    title: "Run the preflight",
    why: `Paste or source the [preflight](#preflight) in a root shell on ${where}, and use these shells for all steps. **Go on only when it has printed \`OK\` on all of them.**`,
    actions: hosts.map((host) => on(host, script)),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

/** The commands with which a stopped member becomes a learner. They replace a member with its peer URL. */
export const JOIN = [
  "has_stopped && can_join",
  "retry leave",
  "retry add_learner",
  "move_data_aside && give_to_owner",
  'cluster=$(joining_cluster) && set_setting initial-cluster "$cluster"',
  "set_setting initial-cluster-state existing",
  "start_etcd && retry has_joined",
];

export function promote({ profile }: ProcedureInput): string {
  const commands = 'retry promote && retry works "$CLIENT_URL"';
  return profile.learners.length === 0 ? commands : `if [[ $ROLES = *voter* ]]; then ${commands}; fi`;
}

/** A backup keeps the alarms of its cluster, and so does a survivor. */
export function clearAlarms(place: Places["anyVoter"]): Step {
  return {
    id: "clear-alarms",
    title: "Clear the alarms",
    why: "Alarms are part of the data, and etcd refuses writes while it has one. `CORRUPT` means that the members disagreed, so this copy may be the wrong one.",
    actions: place(
      "is_not_forced && etcdctl alarm list",
      "if has_alarm NOSPACE; then compact && etcdctl defrag --cluster --command-timeout=10m; fi",
      "etcdctl alarm disarm",
      "etcdctl lease grant 5 && has_no_alarm",
    ),
    verify: {
      expect: "A write succeeds. If `NOSPACE` returns, the data needs a larger [quota](#nospace).",
      actions: [],
    },
    backOut: { text: "This cannot be undone, and need not be.", actions: [] },
  };
}

/** @param place the members whose data or settings were changed */
export function finish(input: ProcedureInput, place: Places["members"]): Step {
  return {
    id: "new-backup",
    title: "Finish, and take a new backup",
    why:
      "Copy it to your backup storage. Once you trust the cluster, delete " +
      `${code(HOST_DIRECTORY)} and the ${code(`*${BEFORE}*`)} and ${code("*.abandoned*")} directories: they hold all your data.`,
    actions: [
      ...placesOf(input).anyVoter('mkdir -p -m 700 "$WORK" && etcdctl snapshot save "$WORK/after-recovery.db"'),
      ...place("is_not_forced && all_work && finish"),
    ],
    verify: CHECKS_ITSELF,
    backOut: { text: "The recovery cannot be backed out after this step.", actions: [] },
  };
}

/** Markdown. */
export const orReadLog = ({ profile }: ProcedureInput): string => `If not, read etcd's log: ${logOf(profile)}`;
