/** Commands that consist of phases, which run in order, can be skipped, or can be run individually. */
import { type ChangeName, hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { Command } from "../../cobra/command.ts";
import type { FlagDefinition, FlagSet } from "../../cobra/flags.ts";
import { KubeadmError, KubeadmHost, wrapped } from "../host.ts";
import { flagsOfPhase, isBelow, type PhaseFlags } from "./phase-flags.ts";

export interface Phase<Run> {
  readonly name: string;
  readonly short: string;
  /** runs with the whole command, but has no subcommand */
  readonly hidden?: true;
  /** the change that adds the phase */
  readonly since?: ChangeName;
  /** the change that removes the phase, and the path of the phase that then does its work */
  readonly removed?: { readonly by: ChangeName; readonly use: string };
  readonly phases?: readonly Phase<Run>[];
  run?(run: Run): Promise<void> | void;
}

export interface Workflow<Run> {
  readonly use: string;
  readonly short: string;
  readonly flags: readonly FlagDefinition[];
  readonly phases: readonly Phase<Run>[];
  readonly phaseFlags: PhaseFlags;
  /**
   * Builds the state that all phases share. `skipPhases` and `dryRun` come from its configuration. @param phase the
   * phase that is run alone
   */
  begin(machine: KubeadmHost, flags: FlagSet, phase?: string): Promise<Run> | Run;
  /** after all phases, but not after a single one */
  end?(run: Run): void;
}

export const flag = {
  string: (name: string, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
    name,
    kind: "string",
    default: "",
    usage,
    ...more,
  }),
  strings: (name: string, usage: string, fallback = ""): FlagDefinition => ({
    name,
    kind: "strings",
    default: fallback,
    usage,
  }),
  bool: (name: string, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
    name,
    kind: "bool",
    default: "false",
    usage,
    ...more,
  }),
};

export const CONFIG = flag.string("config", "the path of a kubeadm configuration file");
export const KUBECONFIG = flag.string("kubeconfig", "the kubeconfig file used to reach the cluster", {
  default: "/etc/kubernetes/admin.conf",
});
export const DRY_RUN = flag.bool("dry-run", "do not apply any changes; print what would be done");
export const IGNORE = flag.strings(
  "ignore-preflight-errors",
  "checks whose errors are shown as warnings; 'all' means every check",
);
export const PATCHES = flag.string(
  "patches",
  "a directory of patch files, with names such as kube-apiserver0+merge.yaml or kubeletconfiguration.json",
);
export const NODE_FLAGS: readonly FlagDefinition[] = [
  CONFIG,
  DRY_RUN,
  IGNORE,
  PATCHES,
  flag.string("apiserver-advertise-address", "the IP address that this node's API server advertises"),
  { name: "apiserver-bind-port", kind: "int", default: "6443", usage: "the port of this node's API server" },
  flag.string("certificate-key", "the key that encrypts the shared certificates in the kubeadm-certs Secret"),
  flag.string("cri-socket", "the path of the CRI socket"),
  flag.string("node-name", "the node's name"),
  flag.string("token", "the bootstrap token, such as abcdef.0123456789abcdef"),
];

/** A command without phases. */
export function plain(
  use: string,
  short: string,
  flags: readonly FlagDefinition[],
  run: (machine: KubeadmHost, flags: FlagSet) => Promise<void> | void,
): Command {
  return {
    use,
    short,
    flags,
    run: async (given, io) => {
      await run(new KubeadmHost(io), given);
      return 0;
    },
  };
}

function pathsOf<Run>(phases: readonly Phase<Run>[], above = ""): string[] {
  return phases.flatMap(({ name, phases: below = [] }) => [above + name, ...pathsOf(below, `${above}${name}/`)]);
}

function phasesIn<Run>(release: string, phases: readonly Phase<Run>[]): Phase<Run>[] {
  return phases
    .filter(({ since }) => since === undefined || hasChange(release, since))
    .filter(({ removed }) => removed === undefined || !hasChange(release, removed.by))
    .map((one) => (one.phases === undefined ? one : { ...one, phases: phasesIn(release, one.phases) }));
}

/** The paths of the phases that a release has removed, each with the path of its replacement. */
function replacementsIn<Run>(release: string, phases: readonly Phase<Run>[], above = ""): [string, string][] {
  return phases.flatMap(({ name, removed, phases: below = [] }): [string, string][] =>
    removed !== undefined && hasChange(release, removed.by)
      ? [[above + name, removed.use]]
      : replacementsIn(release, below, `${above}${name}/`),
  );
}

interface Configured {
  readonly skipPhases?: readonly string[];
  readonly dryRun?: boolean;
}

/** @returns the command of each release */
export function commandOf<Run extends Configured>(workflow: Workflow<Run>): (release: string) => Command {
  return (release) => commandIn(release, workflow);
}

function commandIn<Run extends Configured>(release: string, workflow: Workflow<Run>): Command {
  const { use, short, flags } = workflow;
  const phases = phasesIn(release, workflow.phases);
  const replacements = new Map(replacementsIn(release, workflow.phases));
  /** @returns the path of the phase that does the work in this release */
  const current = (machine: KubeadmHost, path: string): string => {
    const replacement = replacements.get(path);
    if (replacement !== undefined) machine.noteRemoved(`the phase ${path}`, `use the phase ${replacement}`);
    return replacement ?? path;
  };
  const walk = async (
    run: Run,
    some: readonly Phase<Run>[],
    above: string,
    isOn: (path: string) => boolean,
  ): Promise<void> => {
    for (const phase of some) {
      const path = above + phase.name;
      if (isOn(path)) await wrapped(`error execution phase ${path}`, (async () => phase.run?.(run))());
      await walk(run, phase.phases ?? [], `${path}/`, isOn);
    }
  };
  const begin = async (machine: KubeadmHost, given: FlagSet, phase?: string): Promise<Run> => {
    const run = await workflow.begin(machine, given, phase);
    if (given.changed("dry-run") ? given.bool("dry-run") : run.dryRun === true) machine.beginDryRun(use.split(" ")[0]!);
    return run;
  };
  const single = (name: string, words: string, wanted: string): Command => {
    const taken = flagsOfPhase(workflow.phaseFlags, wanted);
    // the others stay defined, because `begin` reads their defaults
    const own = flags.map((one) => ({ ...one, hidden: !taken.has(one.name) }));
    return plain(name, words, own, async (machine, given) => {
      const phase = current(machine, wanted);
      await walk(await begin(machine, given, phase), phases, "", (path) => isBelow(path, phase));
    });
  };
  const ofPhase = ({ name, short: words, phases: below }: Phase<Run>): Command =>
    below === undefined
      ? single(name, words, name)
      : {
          use: name,
          short: words,
          commands: [
            single("all", "Run all of these phases", name),
            ...below.map((one) => single(one.name, one.short, `${name}/${one.name}`)),
            ...[...replacements.keys()]
              .filter((path) => isBelow(path, name))
              .map((path) => ({ ...single(path.slice(name.length + 1), "A removed phase", path), hidden: true })),
          ],
        };
  const whole = plain(use, short, [...flags, flag.strings("skip-phases", "phases to skip")], async (machine, given) => {
    const run = await begin(machine, given);
    const named = given.changed("skip-phases") ? given.strings("skip-phases") : (run.skipPhases ?? []);
    const skipped = named.map((path) => current(machine, path));
    const unknown = skipped.find((one) => !pathsOf(phases).includes(one));
    if (unknown !== undefined) throw new KubeadmError(`invalid phase name: ${unknown}`);
    await walk(run, phases, "", (path) => !skipped.some((one) => isBelow(path, one)));
    workflow.end?.(run);
  });
  const shown = phases.filter(({ hidden }) => hidden !== true);
  const list = shown.flatMap((one) => [
    `${one.name.padEnd(31)}${one.short}`,
    ...(one.phases ?? []).map((below) => `  /${below.name.padEnd(30)}${below.short}`),
  ]);
  return {
    ...whole,
    long: `${short}\n\nPhases:\n${list.join("\n")}`,
    commands: [{ use: "phase", short: "Run a single phase", commands: shown.map(ofPhase) }],
  };
}
