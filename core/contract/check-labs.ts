/** Validates the arguments of the lab library's commands. */
import {
  HOSTS_MAX,
  LAB_KUBERNETES,
  type LabShape,
  type LabsCommands,
  type RealEtcdChoice,
  nameProblem,
  PLAIN_SHAPE,
  normalizeShape,
  shapeProblem,
} from "./labs/state.ts";
import { anyText, bad, type Check, host, integer, list, oneOf, record, text, bool } from "./validators.ts";

const PATH_CHARS_MAX = 4096;
const count = integer(0, 9);

/** A directory name in the library, or ~ and a number for a lab that is stored elsewhere. */
const labId = text(/^(?:[a-z0-9][a-z0-9-]{0,63}|~\d{1,4})$/, "a lab ID");
/** Also accepts the lab of a drill or a lesson, which can only be displayed. */
const shownId = text(/^(?:[a-z0-9][a-z0-9-]{0,63}|~\d{1,4}|(?:drill|lesson)~\d{1,9})$/, "a lab ID");

const name: Check<string> = (value, field) => {
  const given = anyText(1000)(value, field);
  const problem = nameProblem(given);
  return problem === "" ? given : bad(`${field}: ${problem}`);
};
const nameOrNone: Check<string> = (value, field) => (value === "" ? "" : name(value, field));

const fields = record<LabShape>({
  voters: count,
  learners: count,
  spare: count,
  tls: bool,
  auth: bool,
  etcd: (value, field) => (value === undefined ? PLAIN_SHAPE.etcd : oneOf("3.7", "3.6")(value, field)),
  flags: oneOf("3.6", "3.4"),
  flavour: oneOf("systemd", "kubeadm"),
  kubernetes: bool,
  kubernetesVersion: (value, field) =>
    value === undefined ? PLAIN_SHAPE.kubernetesVersion : oneOf(...LAB_KUBERNETES)(value, field),
});
const shape: Check<LabShape> = (value, field) => {
  const required = fields(value);
  const { empty, workers, zones } = value as { readonly [K in keyof LabShape]?: unknown };
  const given = normalizeShape({
    ...required,
    ...(empty === true && { empty }),
    ...(workers !== undefined && { workers: count(workers, "workers") }),
    ...(zones !== undefined && { zones: list(anyText(1000), HOSTS_MAX)(zones, "zones") }),
  });
  const problem = shapeProblem(given);
  return problem === "" ? given : bad(`${field}: ${problem}`);
};

const absolute: Check<string> = (value, field) => {
  const path = anyText(PATH_CHARS_MAX)(value, field);
  return /^(\/|[A-Za-z]:[\\/])/.test(path) && !path.includes("\0") ? path : bad(`${field}: expected an absolute path`);
};

const choices = list(record<RealEtcdChoice>({ directory: absolute, hosts: list(host, 9) }), 9);
const realEtcd: Check<readonly RealEtcdChoice[] | undefined> = (value, field) =>
  value === undefined ? undefined : choices(value, field);

type Args<K extends keyof LabsCommands> = LabsCommands[K]["args"];

export const labsChecks: { readonly [K in keyof LabsCommands]: (args: unknown) => Args<K> } = {
  "labs.list": record<Args<"labs.list">>({}),
  "labs.create": record<Args<"labs.create">>({ name, shape, realEtcd }),
  "labs.clone": record<Args<"labs.clone">>({ id: labId, name, stopFirst: bool }),
  "labs.rename": record<Args<"labs.rename">>({ id: labId, name }),
  "labs.delete": record<Args<"labs.delete">>({ id: labId, confirm: anyText(1000) }),
  "labs.save": record<Args<"labs.save">>({ id: labId, stopFirst: bool }),
  "labs.import": record<Args<"labs.import">>({ path: absolute, name: nameOrNone }),
  "labs.importProgress": record<Args<"labs.importProgress">>({}),
  "labs.cancelImport": record<Args<"labs.cancelImport">>({}),
  "labs.open": record<Args<"labs.open">>({ id: shownId, left: oneOf("runs", "stops") }),
  "labs.stop": record<Args<"labs.stop">>({ id: labId }),
};
