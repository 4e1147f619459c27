/** `kubectl set`: updates one aspect of objects, and sends only the difference as a patch. */
import { isDeepStrictEqual } from "node:util";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { at, filled, type Json, type KubeObject, mapAt, mapsAt, textAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { SUBJECT_FLAGS, subjectsOf } from "./create/rbac.ts";
import { ALL_FLAG, amountsOf, FILE_FLAGS, manager, pairsOf, RECORD_FLAG, SELECTOR_FLAG } from "./flags.ts";
import { change } from "./write.ts";

const FLAGS = [
  ...FILE_FLAGS,
  SELECTOR_FLAG,
  ALL_FLAG,
  ...OUTPUT_FLAGS,
  DRY_RUN_FLAG,
  RECORD_FLAG,
  manager("kubectl-set"),
];
const CONTAINERS_FLAG = flag.string("containers", "the containers to change; * is a wildcard", {
  shorthand: "c",
  default: "*",
});

/** @param edit modifies a copy of the object */
async function setEach(
  session: Session,
  words: readonly string[],
  done: string,
  edit: (info: Info) => void,
): Promise<undefined> {
  const { infos, errors } = await selectedObjects(session, words);
  const print = resultPrinter(session);
  for (const info of infos) {
    const object: KubeObject = structuredClone(info.object);
    edit({ ...info, object });
    const after = await change(session, info, object);
    if (after !== undefined) print(info.mapping, after, done);
  }
  throwAll(errors);
  return undefined;
}

function podSpecOf({ mapping, name, object }: Info): Json {
  const path = ["spec.jobTemplate.spec.template.spec", "spec.template.spec", "spec"].find(
    (one) => at(object, `${one}.containers`) !== undefined,
  );
  if (path === undefined)
    throw new KubectlError(
      `${mapping.plural}/${name} the object is not a pod or does not have a pod template: *v1.${mapping.kind}`,
    );
  return mapAt(object, path);
}

function containersOf(info: Info, pattern: string): Json[] {
  const wanted = new RegExp(`^${pattern.replace(/[^\w*-]/g, "\\$&").replaceAll("*", ".*")}$`);
  return ["containers", "initContainers"]
    .flatMap((list) => mapsAt(podSpecOf(info), list))
    .filter((one) => wanted.test(textAt(one, "name")));
}

/** Splits the arguments into object names and the changes after them. */
function apart({ args }: Session): [objects: readonly string[], changes: readonly string[]] {
  const first = args.findIndex((word) => /=|.-$/.test(word));
  return first < 0 ? [args, []] : [args.slice(0, first), args.slice(first)];
}

const image: KubectlCommand = {
  name: "image",
  use: "(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ...",
  short: "Update the images of a pod template",
  flags: FLAGS,
  run(session) {
    const [words, changes] = apart(session);
    if (changes.length === 0) throw new KubectlError("at least one image update is required");
    return setEach(session, words, "image updated", (info) => {
      for (const [name, wanted] of Object.entries(pairsOf(changes))) {
        const containers = containersOf(info, name);
        if (containers.length === 0) throw new KubectlError(`unable to find container named "${name}"`);
        for (const container of containers) container["image"] = wanted;
      }
    });
  },
};

/** The variables of --from, each a reference to one key. */
async function referred(session: Session): Promise<Json[]> {
  const { flags } = session;
  if (flags.string("from") === "") return [];
  const [type = "", name = ""] = flags.string("from").split("/");
  const mapping = await session.discovery.resolve(type);
  if (!["ConfigMap", "Secret"].includes(mapping.kind))
    throw new KubectlError("unsupported resource specified in --from");
  const keys = Object.keys(mapAt(await session.client.get(pathOf(mapping, session.namespace, name)), "data")).sort();
  return keys
    .filter((key) => !flags.changed("keys") || flags.strings("keys").includes(key))
    .map((key) => {
      const variable = key.replace(/\W/g, "_").toUpperCase();
      if (variable !== key) session.warn(`Warning: key ${key} transferred to ${variable}\n`);
      return {
        name: variable,
        valueFrom: { [mapping.kind === "Secret" ? "secretKeyRef" : "configMapKeyRef"]: { key, name } },
      };
    });
}

function variableText(variable: Json): string {
  const [name, from] = [textAt(variable, "name"), Object.entries(mapAt(variable, "valueFrom"))[0]];
  if (from === undefined) return `${name}=${textAt(variable, "value")}\n`;
  const part = (path: string): string => textAt(from[1], path);
  const source: Readonly<Record<string, string>> = {
    configMapKeyRef: `configmap ${part("name")}, key ${part("key")}`,
    secretKeyRef: `secret ${part("name")}, key ${part("key")}`,
    fieldRef: `field path ${part("fieldPath")}`,
    resourceFieldRef: `resource field ${part("resource")}`,
  };
  return `# ${name} from ${source[from[0]] ?? from[0]}\n`;
}

const env: KubectlCommand = {
  name: "env",
  use: "RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N",
  short: "Update the environment variables of a pod template",
  flags: [
    ...FLAGS,
    CONTAINERS_FLAG,
    flag.strings("env", "name=value", { shorthand: "e", whole: true }),
    flag.string("from", "a config map or secret whose keys become variables"),
    flag.strings("keys", "import only these keys"),
    flag.string("prefix", "a prefix for the variable names"),
    flag.bool("list", "only list the variables"),
    flag.bool("overwrite", "overwrite existing values", { default: "true" }),
  ],
  async run(session) {
    const { flags } = session;
    const [words, typed] = apart(session);
    const changes = [...flags.strings("env"), ...typed];
    const gone = changes.filter((word) => !word.includes("=")).map((word) => word.replace(/-$/, ""));
    const given = Object.entries(pairsOf(changes.filter((word) => word.includes("=")))).map(([name, value]) =>
      filled({ name, value }),
    );
    const wanted = [...given, ...(await referred(session))].map((one): Json => ({
      ...one,
      name: flags.string("prefix") + textAt(one, "name"),
    }));
    return setEach(session, words, "env updated", (info) => {
      const { kind, plural } = info.mapping;
      const containers = containersOf(info, flags.string("containers"));
      if (containers.length === 0)
        session.warn(
          `Warning: ${kind}/${info.name} does not have any containers matching "${flags.string("containers")}"\n`,
        );
      for (const container of containers) {
        const variables = new Map(mapsAt(container, "env").map((one) => [textAt(one, "name"), one]));
        for (const variable of wanted) {
          const name = textAt(variable, "name");
          const before = variables.get(name) ?? variable;
          if (!flags.bool("overwrite") && !isDeepStrictEqual(before, variable))
            throw new KubectlError(
              `${plural}/${info.name} '${name}' already has a value (${textAt(before, "value")}), and --overwrite is false`,
            );
          variables.set(name, variable);
        }
        for (const name of gone) variables.delete(name);
        if (flags.bool("list"))
          session.print(
            `# ${kind} ${info.name}, container ${textAt(container, "name")}\n${[...variables.values()].map(variableText).join("")}`,
          );
        else if (variables.size === 0) delete container["env"];
        else container["env"] = [...variables.values()];
      }
    });
  },
};

const resources: KubectlCommand = {
  name: "resources",
  use: "(-f FILENAME | TYPE NAME) [--limits=LIMITS] [--requests=REQUESTS]",
  short: "Update the resource requests and limits of a pod template",
  flags: [
    ...FLAGS,
    CONTAINERS_FLAG,
    flag.strings("limits", "cpu=200m,memory=512Mi"),
    flag.strings("requests", "cpu=100m,memory=256Mi"),
  ],
  run(session) {
    const { flags } = session;
    const wanted = ["limits", "requests"]
      .filter((name) => flags.changed(name))
      .map((name) => [name, amountsOf(flags.strings(name))] as const);
    if (wanted.length === 0)
      throw new KubectlError("you must specify an update to requests or limits (in the form of --requests/--limits)");
    return setEach(session, session.args, "resource requirements updated", (info) => {
      const containers = containersOf(info, flags.string("containers"));
      if (containers.length === 0)
        throw new KubectlError(`unable to find container named ${flags.string("containers")}`);
      for (const container of containers) {
        for (const [name, amounts] of wanted)
          container["resources"] = {
            ...mapAt(container, "resources"),
            [name]: { ...mapAt(container, `resources.${name}`), ...amounts },
          };
      }
    });
  },
};

const serviceAccount: KubectlCommand = {
  name: "serviceaccount",
  aliases: ["sa"],
  use: "(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT",
  short: "Update the service account of a pod template",
  flags: FLAGS,
  run(session) {
    const name = session.args.at(-1);
    if (name === undefined) throw new KubectlError("serviceaccount is required");
    return setEach(
      session,
      session.args.slice(0, -1),
      "serviceaccount updated",
      (info) => void (podSpecOf(info)["serviceAccountName"] = name),
    );
  },
};

const selector: KubectlCommand = {
  name: "selector",
  use: "(-f FILENAME | TYPE NAME) EXPRESSIONS",
  short: "Set the selector of a service",
  flags: FLAGS,
  run(session) {
    const labels = session.args.at(-1)?.split(",") ?? [""];
    if (!labels.every((label) => /^[^=!\s]+=[^=\s]*$/.test(label)))
      throw new KubectlError("a service's selector must have the form label=value,label=value");
    return setEach(session, session.args.slice(0, -1), "selector updated", ({ mapping, object }) => {
      if (mapping.kind !== "Service") throw new KubectlError("setting a selector is only supported for Services");
      mapAt(object, "spec")["selector"] = pairsOf(labels);
    });
  },
};

const subject: KubectlCommand = {
  name: "subject",
  use: "(-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:name]",
  short: "Add users, groups or service accounts to a binding",
  flags: [...FLAGS, ...SUBJECT_FLAGS],
  run(session) {
    const wanted = subjectsOf(session);
    if (wanted.length === 0)
      throw new KubectlError("you must specify at least one value of user, group or serviceaccount");
    return setEach(session, session.args, "subjects updated", ({ object }) => {
      if (object["roleRef"] === undefined)
        throw new KubectlError("setting subjects is only supported for RoleBinding/ClusterRoleBinding");
      const there = mapsAt(object, "subjects");
      object["subjects"] = [...there, ...wanted.filter((one) => !there.some((other) => isDeepStrictEqual(one, other)))];
    });
  },
};

export const set: KubectlCommand = {
  name: "set",
  use: "SUBCOMMAND",
  short: "Set fields of objects",
  commands: [env, image, resources, selector, serviceAccount, subject],
};
