/** The arguments of `quorum-lab lab`. */
import { lastWord } from "./syntax/definition.ts";
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import {
  countHosts,
  LAB_KUBERNETES,
  LAB_TEMPLATES,
  type LabShape,
  type LabTemplate,
  type RealEtcdChoice,
  normalizeShape,
  shapeProblem,
  defaultEtcd,
} from "../contract/labs/state.ts";
import { assignZones, type HostZones, type Zone } from "../contract/zones/state.ts";
import { realEtcdChoices } from "./real-etcd.ts";

export type LabRequest =
  | { readonly verb: "list" }
  | {
      readonly verb: "create";
      readonly name: string;
      readonly shape: LabShape;
      readonly realEtcd?: readonly RealEtcdChoice[];
    }
  | { readonly verb: "set-etcd"; readonly lab: string; readonly realEtcd: readonly RealEtcdChoice[] }
  | { readonly verb: "clone" | "rename"; readonly lab: string; readonly name: string }
  | { readonly verb: "delete"; readonly lab: string; readonly confirm: string | undefined }
  | { readonly verb: "save"; readonly lab: string; readonly file: string | undefined }
  | {
      readonly verb: "export";
      readonly lab: string;
      readonly to: "compose" | "kubernetes";
      readonly directory: string;
      readonly host: string | undefined;
    }
  | { readonly verb: "open"; readonly file: string; readonly name: string };

export interface LabArguments {
  readonly command: "lab";
  /** Undefined: the library in the user's data directory. */
  readonly library: string | undefined;
  readonly json: boolean;
  readonly request: LabRequest;
}

/** @throws UsageError */
export function labArguments(input: CommandInput): LabArguments {
  return { command: "lab", library: input.text("labs"), json: input.has("json"), request: requestOf(input) };
}

function requestOf(input: CommandInput): LabRequest {
  const verb = lastWord(input.command) as LabRequest["verb"];
  const [first = "", second] = input.operands;
  const realEtcd = realEtcdChoices(input.list("etcd"));
  switch (verb) {
    case "list":
      return { verb };
    case "create":
      return { verb, name: first, shape: shapeOf(input), ...(realEtcd.length > 0 && { realEtcd }) };
    case "set-etcd":
      return { verb, lab: first, realEtcd };
    case "clone":
    case "rename":
      return { verb, lab: first, name: second! };
    case "delete":
      return { verb, lab: first, confirm: input.text("confirm") };
    case "save":
      return { verb, lab: first, file: second };
    case "open":
      return { verb, file: first, name: second ?? "" };
    case "export": {
      const to = input.choice("to", ["compose", "kubernetes"]);
      if (to === undefined) throw new UsageError("lab export needs --to compose or --to kubernetes");
      return { verb, lab: first, to, directory: second!, host: input.text("host") };
    }
  }
}

function shapeOf(input: CommandInput): LabShape {
  const ids = LAB_TEMPLATES.map(({ id }) => id);
  const template = LAB_TEMPLATES[ids.indexOf(input.choice("template", ids) ?? ids[0]!)]!;
  const { zones: _, ...shape } = template.shape;
  const flavour = input.choice("flavour", ["systemd", "kubeadm"]) ?? shape.flavour;
  const made = normalizeShape({
    ...shape,
    voters: input.integer("members", 0, 9) ?? shape.voters,
    learners: input.integer("learners", 0, 2) ?? shape.learners,
    workers: input.integer("workers", 0, 8) ?? shape.workers ?? 0,
    spare: input.integer("spare", 0, 9) ?? shape.spare,
    tls: shape.tls || input.has("tls"),
    auth: shape.auth || input.has("auth"),
    etcd: input.choice("compatible-with", ["3.7", "3.6"]) ?? defaultEtcd(flavour),
    flags: input.choice("flags", ["3.6", "3.4"]) ?? shape.flags,
    flavour,
    kubernetes: shape.kubernetes || input.has("kubernetes"),
    kubernetesVersion: input.choice("kubernetes-version", LAB_KUBERNETES) ?? shape.kubernetesVersion,
  });
  const problem = shapeProblem(made);
  if (problem !== "") throw new UsageError(problem);
  const zones = hostZones(input.list("zone"), template, countHosts(made));
  return { ...made, ...(zones && { zones }) };
}

/** @param values each is NAME=HOST,...; they replace the template's zones @throws UsageError */
function hostZones(values: readonly string[], { id, shape }: LabTemplate, hostCount: number): HostZones | undefined {
  if (values.length === 0) {
    if (shape.zones === undefined || shape.zones.length === hostCount) return shape.zones;
    throw new UsageError(
      `the template ${id} has zones for ${shape.zones.length} hosts, but this lab has ${hostCount}: assign them with --zone`,
    );
  }
  const given = values.map((value): Zone => {
    const [, name, hosts] = /^([^=]+)=(.+)$/s.exec(value) ?? [];
    if (name === undefined) throw new UsageError("--zone takes a name and hosts, such as dc1=m1,m2");
    return { name, hosts: hosts!.split(",") };
  });
  const { zones, problem } = assignZones(given, hostCount);
  if (problem !== "") throw new UsageError(problem);
  return zones;
}
