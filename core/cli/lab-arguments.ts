/** The command line of `quorum-lab lab`. */
import {
  LAB_TEMPLATES,
  type LabShape,
  type RealEtcdChoice,
  normalizeShape,
  shapeProblem,
  defaultEtcd,
} from "../contract/labs.ts";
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

export const LAB_USAGE = `  quorum-lab lab list [--json]
      List the labs in your library. --labs DIR uses another library directory, also with start and sh.
  quorum-lab lab create NAME [--template ${LAB_TEMPLATES.map((one) => one.id).join("|")}]
             [--members N] [--learners N] [--spare N] [--tls] [--auth] [--flags 3.6|3.4] [--kubernetes]
             [--flavour systemd|kubeadm] [--compatible-with 3.7|3.6] [--etcd [HOST,...=]DIR]...
      Create a lab. Start it with quorum-lab --lab NAME. --etcd runs your own etcd, etcdctl and etcdutl from DIR.
  quorum-lab lab set-etcd NAME [--etcd [HOST,...=]DIR]...
      Choose the real etcd of a lab that is not open. Without --etcd, it runs the built-in etcd.
  quorum-lab lab clone NAME NEW-NAME, lab rename NAME NEW-NAME, lab delete NAME [--confirm NAME]
      Clone, rename or delete a lab that is not open. delete asks you to confirm the name.
  quorum-lab lab save NAME [FILE], lab open FILE [NAME]
      Save a lab to a file, or import a saved lab.
  quorum-lab lab export NAME --to compose|kubernetes DIR [--host m1]
      Write the lab's etcd cluster and its data for real etcd. --host takes the data from that host.
`;

const text = { type: "string" } as const;
const plain = { type: "boolean" } as const;
/** `--kubernetes` is shared with the exam, and is declared there, because other commands reject the options here. */
export const LAB_OPTIONS = {
  labs: text,
  template: text,
  learners: text,
  spare: text,
  flags: text,
  flavour: text,
  "compatible-with": text,
  etcd: { type: "string", multiple: true },
  confirm: text,
  to: text,
  tls: plain,
  auth: plain,
} as const;

type Values = {
  readonly [K in Exclude<keyof typeof LAB_OPTIONS, "etcd">]?: (typeof LAB_OPTIONS)[K] extends typeof text
    ? string
    : boolean;
} & {
  readonly etcd?: readonly string[];
  readonly members?: string;
  readonly host?: string;
  readonly kubernetes?: boolean;
  readonly json?: boolean;
};

interface Checks {
  /** throws a usage error */
  readonly fail: (message: string) => never;
  /** Parses an integer option. */
  readonly count: (name: string, given: string | undefined, initial: number, min: number, max: number) => number;
}

export function labArguments(words: readonly string[], values: Values, checks: Checks): LabArguments {
  const { fail } = checks;
  const [verb = "list", ...rest] = words;
  const take = (least: number, most: number, what: string): readonly string[] =>
    rest.length >= least && rest.length <= most ? rest : fail(`lab ${verb} takes ${what}`);
  const realEtcd = realEtcdChoices(values.etcd, fail);
  if (realEtcd.length > 0 && verb !== "create" && verb !== "set-etcd")
    fail("--etcd applies only to lab create and lab set-etcd");
  const request = (): LabRequest => {
    switch (verb) {
      case "list":
        take(0, 0, "no names");
        return { verb };
      case "create":
        return {
          verb,
          name: take(1, 1, "a name")[0]!,
          shape: shapeOf(values, checks),
          ...(realEtcd.length > 0 && { realEtcd }),
        };
      case "set-etcd":
        return { verb, lab: take(1, 1, "the name of a lab")[0]!, realEtcd };
      case "clone":
      case "rename": {
        const [lab = "", name = ""] = take(2, 2, "the name of a lab and a new name");
        return { verb, lab, name };
      }
      case "delete":
        return { verb, lab: take(1, 1, "the name of a lab")[0]!, confirm: values.confirm };
      case "save": {
        const [lab = "", file] = take(1, 2, "the name of a lab and an optional file");
        return { verb, lab, file };
      }
      case "open": {
        const [file = "", name = ""] = take(1, 2, "a file and an optional name");
        return { verb, file, name };
      }
      case "export": {
        const [lab = "", directory = ""] = take(2, 2, "the name of a lab and a directory");
        const { to, host } = values;
        if (to !== "compose" && to !== "kubernetes") return fail("lab export needs --to compose or --to kubernetes");
        return { verb, lab, to, directory, host };
      }
      default:
        return fail("lab takes one of list, create, set-etcd, clone, rename, delete, save, open, export");
    }
  };
  return { command: "lab", library: values.labs, json: values.json === true, request: request() };
}

function shapeOf(values: Values, { fail, count }: Checks): LabShape {
  const wanted = values.template ?? LAB_TEMPLATES[0]!.id;
  const template = LAB_TEMPLATES.find((one) => one.id === wanted);
  if (template === undefined) return fail(`--template must be one of ${LAB_TEMPLATES.map((one) => one.id).join(", ")}`);
  const { shape } = template;
  const style = values.flags ?? shape.flags;
  if (style !== "3.6" && style !== "3.4") return fail("--flags must be 3.6 or 3.4");
  const flavour = values.flavour ?? shape.flavour;
  if (flavour !== "systemd" && flavour !== "kubeadm") return fail("--flavour must be systemd or kubeadm");
  const etcd = values["compatible-with"] ?? defaultEtcd(flavour);
  if (etcd !== "3.7" && etcd !== "3.6") return fail("--compatible-with must be 3.7 or 3.6");
  const made = normalizeShape({
    ...shape,
    voters: count("members", values.members, shape.voters, 0, 9),
    learners: count("learners", values.learners, shape.learners, 0, 2),
    spare: count("spare", values.spare, shape.spare, 0, 9),
    tls: shape.tls || values.tls === true,
    auth: shape.auth || values.auth === true,
    etcd,
    flags: style,
    flavour,
    kubernetes: shape.kubernetes || values.kubernetes === true,
  });
  const problem = shapeProblem(made);
  return problem === "" ? made : fail(problem);
}
