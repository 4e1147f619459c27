/** Verbs that change what stands on the server: scale, patch, replace, edit, set image, cordon, taint. */
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, StatusError, throwAll } from "../failures.ts";
import { isObject, type Json, mapsAt, textAt, withAt } from "../objects/json.ts";
import { infosOf, NO_RESOURCES } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import { yamlText } from "../output/yaml.ts";
import type { Session } from "../session.ts";
import { ALL_FLAG, FILE_FLAGS, manager, SELECTOR_FLAG } from "./flags.ts";
import { threeWayPatch } from "./three-way-patch.ts";
import { create, patch, type PatchKind, writeQuery } from "./write.ts";
import { existsSync, readFileSync, rmSync, writeFileSync } from "../../../ground/platform/rights/fs.ts";

const targets = (session: Session, args = session.args, nothing = NO_RESOURCES): ReturnType<typeof infosOf> =>
  infosOf(session, args, {
    filenames: session.flags.has("filename") ? session.flags.strings("filename") : [],
    selector: session.flags.has("selector") ? session.flags.string("selector") : "",
    all: session.flags.has("all") && session.flags.bool("all"),
    live: true,
    nothing,
  });

const scale: KubectlCommand = {
  name: "scale",
  use: "--replicas=COUNT (-f FILENAME | TYPE NAME)",
  short: "Change how many pods a deployment or replica set has",
  required: ["replicas"],
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    ALL_FLAG,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    flag.int("replicas", -1, "how many"),
    flag.int("current-replicas", -1, "only if it has as many now"),
    flag.string("resource-version", "only at this version"),
    flag.duration("timeout", "0s", "how long to wait"),
  ],
  run: async (session) => {
    const { flags } = session;
    const replicas = flags.int("replicas");
    if (replicas < 0) throw new KubectlError(`The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0`);
    const { infos, errors } = await targets(session);
    const print = resultPrinter(session);
    for (const info of infos) {
      if (!info.mapping.subresources.includes("scale")) throw new KubectlError(`could not find the requested resource`);
      const before = Number(flags.int("current-replicas"));
      const now = Number((info.object["spec"] as Json | undefined)?.["replicas"] ?? 0);
      if (before >= 0 && before !== now) throw new KubectlError(`Expected replicas to be ${before}, was ${now}`);
      if (dryRunOf(session) !== "client") await patch(session, info, "merge", { spec: { replicas } }, {}, "scale");
      print(info.mapping, info.object, "scaled");
    }
    throwAll(errors);
    return undefined;
  },
};

const autoscale: KubectlCommand = {
  name: "autoscale",
  use: "(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu-percent=CPU]",
  short: "Have the number of pods follow what they have to do",
  examples: ["kubectl autoscale deployment web --min=2 --max=10", "kubectl autoscale deployment web --max=5 --cpu-percent=80"],
  required: ["max"],
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-autoscale"),
    flag.int("min", -1, "the least number of pods"),
    flag.int("max", -1, "the greatest number of pods"),
    flag.int("cpu-percent", -1, "how busy the pods should be, of the CPU that they ask for"),
    flag.string("name", "the autoscaler's name; that of what is scaled unless said"),
  ],
  run: async (session) => {
    const { flags } = session;
    const [min, max, busy] = [flags.int("min"), flags.int("max"), flags.int("cpu-percent")];
    if (max < 1) throw new KubectlError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
    if (max < min) throw new KubectlError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    const { infos, errors } = await targets(session);
    const print = resultPrinter(session);
    const mapping = await session.discovery.kind("autoscaling/v1", "HorizontalPodAutoscaler", "");
    for (const { mapping: scaled, namespace, name, object } of infos) {
      if (!scaled.subresources.includes("scale"))
        throw new KubectlError(
          `cannot autoscale a ${scaled.kind}: could not find scale subresource for ${scaled.group}/${scaled.version}, Resource=${scaled.plural} in discovery information`,
        );
      const spec = {
        maxReplicas: max,
        ...(min > 0 ? { minReplicas: min } : {}),
        scaleTargetRef: { apiVersion: object.apiVersion, kind: scaled.kind, name },
        ...(busy >= 0 ? { targetCPUUtilizationPercentage: busy } : {}),
      };
      const made = {
        apiVersion: "autoscaling/v1",
        kind: "HorizontalPodAutoscaler",
        metadata: { creationTimestamp: null, name: flags.string("name") || name },
        spec,
        status: { currentReplicas: 0, desiredReplicas: 0 },
      };
      print(mapping, dryRunOf(session) === "client" ? made : await create(session, mapping, namespace, made), "autoscaled");
    }
    throwAll(errors);
    return undefined;
  },
};

/** An object without what every write changes. */
const bare = (object: Json): Json => ["managedFields", "resourceVersion"].reduce((one, name) => withAt(one, ["metadata", name], undefined), object);

const patchVerb: KubectlCommand = {
  name: "patch",
  use: "(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]",
  short: "Change fields of objects by a patch",
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-patch"),
    flag.string("patch", "the patch, JSON or YAML", { shorthand: "p" }),
    flag.string("patch-file", "a file with the patch"),
    flag.string("type", "json, merge or strategic", { default: "strategic" }),
    flag.string("subresource", "status or scale"),
  ],
  run: async (session) => {
    const { flags } = session;
    const kind = flags.string("type");
    if (!["json", "merge", "strategic"].includes(kind)) throw session.usage(`--type must be one of [json merge strategic], not ${JSON.stringify(kind)}`);
    const file = flags.string("patch-file");
    const text = file === "" ? flags.string("patch") : readFileSync(session.io.path(file), "utf8");
    if (text === "") throw new KubectlError("must specify --patch or --patch-file containing the contents of the patch");
    let body: unknown;
    try {
      body = parse(text);
    } catch (error) {
      throw new KubectlError(`unable to parse ${JSON.stringify(text)}: yaml: ${(error as Error).message.split("\n")[0]!}`);
    }
    const { infos, errors } = await targets(session);
    // this verb says nothing of a dry run
    const print = resultPrinter(session, [], false);
    for (const info of infos) {
      const after = dryRunOf(session) === "client" ? info.object : await patch(session, info, kind as PatchKind, body, {}, flags.string("subresource"));
      const same = isDeepStrictEqual(bare(after), bare(info.object));
      print(info.mapping, after, same ? "patched (no change)" : "patched");
    }
    throwAll(errors);
    return undefined;
  },
};

const replace: KubectlCommand = {
  name: "replace",
  use: "-f FILENAME",
  short: "Replace objects by what files say",
  flags: [...FILE_FLAGS, ...OUTPUT_FLAGS, DRY_RUN_FLAG, manager("kubectl-replace"), flag.bool("force", "delete, then create")],
  run: async (session) => {
    const { flags, client } = session;
    if (flags.strings("filename").length === 0) throw new KubectlError("must specify one of -f and -k");
    const { infos } = await infosOf(session, [], { filenames: flags.strings("filename"), recursive: flags.bool("recursive") });
    const print = resultPrinter(session);
    for (const { mapping, namespace, name, object } of infos) {
      const query = { ...writeQuery(session), fieldValidation: "Strict" };
      if (flags.bool("force")) {
        await client.send("DELETE", pathOf(mapping, namespace, name)).catch((error: unknown) => {
          if (!isReason(error, "NotFound")) throw error;
        });
        print(mapping, await client.send("POST", pathOf(mapping, namespace), { body: object, query }), "replaced");
      } else
        print(
          mapping,
          dryRunOf(session) === "client" ? object : await client.send("PUT", pathOf(mapping, namespace, name), { body: object, query }),
          "replaced",
        );
    }
    return undefined;
  },
};

const HEAD =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n# and an empty file will abort the edit. If an error occurs while saving this file will be\n# reopened with the relevant failures.\n#\n";

const edit: KubectlCommand = {
  name: "edit",
  use: "(TYPE NAME | -f FILENAME)",
  short: "Edit an object of the server in the editor",
  flags: [...FILE_FLAGS, ...OUTPUT_FLAGS, manager("kubectl-edit")],
  run: async (session) => {
    const { io } = session;
    const { infos, errors } = await infosOf(session, session.args, { filenames: session.flags.strings("filename"), live: true, namesNeeded: false });
    throwAll(errors);
    if (infos.length === 0) throw new KubectlError("edit cancelled, no objects found");
    if (io.spawn === undefined) throw new KubectlError("there is no shell here to run an editor in");
    for (const info of infos) {
      const name = `/tmp/kubectl-edit-${process.pid}${Date.now() % 1e6}.yaml`;
      const real = io.path(name);
      const clean = withAt(info.object, ["metadata", "managedFields"], undefined);
      const original = yamlText(clean);
      let head = HEAD;
      let text = original;
      for (;;) {
        writeFileSync(real, head + text);
        const editor = io.env["KUBE_EDITOR"] ?? io.env["EDITOR"] ?? "vi";
        const code = await io.spawn(["bash", "-c", `${editor} ${name}`], {});
        const edited = existsSync(real) ? readFileSync(real, "utf8") : "";
        if (code !== 0) throw new KubectlError(`there was a problem with the editor ${JSON.stringify(editor)}`);
        const plain = edited
          .split("\n")
          .filter((line) => !line.startsWith("#"))
          .join("\n");
        if (plain.trim() === "" || plain === text) {
          session.warn(
            plain.trim() === ""
              ? "Edit cancelled, saved file was empty.\n"
              : head === HEAD
                ? "Edit cancelled, no changes made.\n"
                : "Edit cancelled, no valid changes were saved.\n",
          );
          rmSync(real, { force: true });
          return head === HEAD ? undefined : 1;
        }
        text = plain;
        try {
          const wanted: unknown = parse(plain);
          if (!isObject(wanted)) throw new KubectlError("the edited file is no object");
          const made = threeWayPatch(clean, wanted, clean);
          const after = await patch(session, info, made.kind, made.patch, { fieldValidation: "Strict" });
          resultPrinter(session)(info.mapping, after, "edited");
          rmSync(real, { force: true });
          break;
        } catch (error) {
          if (!(error instanceof Error)) throw error;
          const why = error instanceof StatusError || error instanceof KubectlError || error.name.startsWith("YAML") ? error.message : undefined;
          if (why === undefined) throw error;
          head = `${HEAD}# ${info.mapping.plural} "${info.name}" was not valid:\n${why
            .split("\n")
            .map((line) => `# * ${line}\n`)
            .join("")}#\n`;
        }
      }
    }
    return undefined;
  },
};

const set: KubectlCommand = {
  name: "set",
  use: "SUBCOMMAND",
  short: "Set fields of objects",
  commands: [
    {
      name: "image",
      use: "(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ...",
      short: "Change the images of a pod template",
      flags: [...FILE_FLAGS, SELECTOR_FLAG, ALL_FLAG, ...OUTPUT_FLAGS, DRY_RUN_FLAG, manager("kubectl-set")],
      run: async (session) => {
        const pairs = session.args.filter((arg) => arg.includes("="));
        const { infos, errors } = await targets(
          session,
          session.args.filter((arg) => !arg.includes("=")),
        );
        if (pairs.length === 0) throw new KubectlError("at least one image update is required");
        const print = resultPrinter(session);
        for (const info of infos) {
          const path = info.mapping.kind === "Pod" ? "spec" : "spec.template.spec";
          const known = mapsAt(info.object, `${path}.containers`).map((one) => textAt(one, "name"));
          const containers = pairs.flatMap((pair) => {
            const [name = "", image = ""] = pair.split("=");
            if (name !== "*" && !known.includes(name)) throw new KubectlError(`unable to find container named "${name}"`);
            return (name === "*" ? known : [name]).map((one) => ({ name: one, image }));
          });
          const spec = { containers };
          const body = { spec: info.mapping.kind === "Pod" ? spec : { template: { spec } } };
          const after = dryRunOf(session) === "client" ? info.object : await patch(session, info, "strategic", body);
          if (textAt(after, "metadata.resourceVersion") !== textAt(info.object, "metadata.resourceVersion")) print(info.mapping, after, "image updated");
        }
        throwAll(errors);
        return undefined;
      },
    },
  ],
};

function cordonVerb(name: "cordon" | "uncordon"): KubectlCommand {
  const wanted = name === "cordon";
  return {
    name,
    use: "NODE",
    short: wanted ? "Let no new pods onto a node" : "Let pods onto a node again",
    flags: [DRY_RUN_FLAG, SELECTOR_FLAG],
    run: async (session) => {
      if (session.args.length === 0 && session.flags.string("selector") === "") throw session.usage(`USAGE: ${name} NODE [flags]`);
      const { infos, errors } = await targets(session, ["nodes", ...session.args.map((arg) => arg.replace(/^nodes?\//, ""))]);
      for (const info of infos) {
        const there = (info.object["spec"] as Json | undefined)?.["unschedulable"] === true;
        if (there !== wanted && dryRunOf(session) !== "client") await patch(session, info, "strategic", { spec: { unschedulable: wanted ? true : null } });
        session.print(`node/${info.name} ${there === wanted ? "already " : ""}${name}ed\n`);
      }
      throwAll(errors);
      return undefined;
    },
  };
}

const taint: KubectlCommand = {
  name: "taint",
  use: "NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ...",
  short: "Change the taints of nodes",
  flags: [ALL_FLAG, SELECTOR_FLAG, DRY_RUN_FLAG, manager("kubectl-taint"), flag.bool("overwrite", "change taints that are there")],
  run: async (session) => {
    const spec = /^([^=:]+?)(?:=([^:]*))?(?::(\w+))?(-?)$/;
    const changes = session.args.slice(1).filter((arg) => /[:=]/.test(arg) || arg.endsWith("-"));
    if (session.args.length < 2) throw new KubectlError("one or more resources must be specified as <resource> <name>");
    if (changes.length === 0) throw new KubectlError("at least one taint update is required");
    const { infos, errors } = await targets(
      session,
      session.args.filter((arg) => !changes.includes(arg)),
    );
    for (const info of infos) {
      let taints: Json[] = [...mapsAt(info.object, "spec.taints")];
      let removed = true;
      for (const change of changes) {
        const [, key = "", value = "", effect = "", minus] = spec.exec(change) ?? [];
        const same = (one: Json): boolean => one["key"] === key && (effect === "" || one["effect"] === effect);
        if (minus === "-") {
          if (!taints.some(same)) throw new KubectlError(`taint "${change.slice(0, -1)}" not found`);
          taints = taints.filter((one) => !same(one));
          continue;
        }
        removed = false;
        if (!["NoSchedule", "PreferNoSchedule", "NoExecute"].includes(effect))
          throw new KubectlError(`invalid taint effect: ${effect}, unsupported taint effect`);
        if (taints.some(same) && !session.flags.bool("overwrite"))
          throw new KubectlError(`node ${info.name} already has ${key} taint(s) with same effect(s) and --overwrite is false`);
        taints = [...taints.filter((one) => !same(one)), { key, effect, ...(value === "" ? {} : { value }) }];
      }
      if (dryRunOf(session) !== "client") await patch(session, info, "merge", { spec: { taints: taints.length === 0 ? null : taints } });
      session.print(`node/${info.name} ${removed ? "untainted" : "tainted"}\n`);
    }
    throwAll(errors);
    return undefined;
  },
};

export const changeCommands: readonly KubectlCommand[] = [scale, autoscale, patchVerb, replace, edit, set, cordonVerb("cordon"), cordonVerb("uncordon"), taint];
