/** `kubectl create deployment`, `job` and `cronjob`. */
import { flag } from "../../command.ts";
import { KubectlError, throwAll } from "../../failures.ts";
import { filled, type Json, mapAt, withAt } from "../../objects/json.ts";
import { infosOf } from "../../objects/targets.ts";
import type { Session } from "../../session.ts";
import { emptyMetadata, generator } from "./generator.ts";

const commandOf = ({ flags, args }: Session): readonly string[] =>
  flags.dashIndex < 0 ? [] : args.slice(flags.dashIndex);

const container = (session: Session, image: string, name: string): Json => ({
  image,
  name,
  resources: {},
  ...filled({ command: commandOf(session) }),
});

/** Characters that are invalid in a name become dashes. */
const nameFor = (image: string): string => image.split("/").at(-1)!.split(/[:@]/)[0]!.replace(/[._]/g, "-");

export const deployment = generator({
  name: "deployment",
  aliases: ["deploy"],
  type: ["apps/v1", "Deployment"],
  short: "Create a deployment",
  failed: "deployment:",
  required: ["image"],
  flags: [
    flag.strings("image", "images to run"),
    flag.int("replicas", 1, "the number of replicas", { shorthand: "r" }),
    flag.int("port", -1, "the port that the container exposes"),
  ],
  make(session, name) {
    const { flags } = session;
    const containers = flags.strings("image").map((image) => container(session, image, nameFor(image)));
    if (containers.length > 1 && commandOf(session).length > 0)
      throw new KubectlError("cannot specify multiple --image options and command");
    if (flags.int("port") >= 0 && containers[0] !== undefined)
      containers[0]["ports"] = [{ containerPort: flags.int("port") }];
    const labels = { app: name };
    const template = { metadata: { ...emptyMetadata(session), labels }, spec: { containers } };
    return {
      metadata: { labels },
      spec: { replicas: flags.int("replicas"), selector: { matchLabels: labels }, strategy: {}, template },
      status: {},
    };
  },
});

/** The pod template of a Job. */
const template = (session: Session, name: string, restartPolicy: string): Json => ({
  metadata: emptyMetadata(session),
  spec: { containers: [container(session, session.flags.string("image"), name)], restartPolicy },
});

export const job = generator({
  name: "job",
  type: ["batch/v1", "Job"],
  use: "NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]",
  short: "Create a job",
  failed: "job:",
  flags: [
    flag.string("image", "the image to run"),
    flag.string("from", "the cron job to create the job from, as cronjob/name"),
  ],
  async make(session, name) {
    const { flags } = session;
    const [image, from] = [flags.string("image"), flags.string("from")];
    if ((image === "") === (from === ""))
      throw new KubectlError(
        image === "" ? "either --image or --from must be specified" : "specifying --image and --from is not allowed",
      );
    if (from === "") return { spec: { template: template(session, name, "Never") }, status: {} };
    const { infos, errors } = await infosOf(session, [from], { live: true });
    throwAll(errors);
    const { mapping, object } = infos[0]!;
    if (mapping.kind !== "CronJob") throw new KubectlError(`unknown object type *v1.${mapping.kind}`);
    const annotations = {
      "cronjob.kubernetes.io/instantiate": "manual",
      ...mapAt(object, "spec.jobTemplate.metadata.annotations"),
    };
    const labels = mapAt(object, "spec.jobTemplate.metadata.labels");
    const spec = mapAt(object, "spec.jobTemplate.spec");
    // no blockOwnerDeletion, because a user who may create Jobs may lack permission to set finalizers
    const owner = {
      apiVersion: "batch/v1",
      controller: true,
      kind: "CronJob",
      name: object.metadata.name,
      uid: object.metadata.uid,
    };
    return {
      metadata: filled({ annotations, labels, ownerReferences: [owner] }),
      spec: withAt(spec, ["template", "metadata"], { ...emptyMetadata(session), ...mapAt(spec, "template.metadata") }),
      status: {},
    };
  },
});

export const cronJob = generator({
  name: "cronjob",
  aliases: ["cj"],
  type: ["batch/v1", "CronJob"],
  use: "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...]",
  short: "Create a cron job",
  failed: "cronjob:",
  required: ["image", "schedule"],
  flags: [
    flag.string("image", "the image to run"),
    flag.string("schedule", "the schedule, in cron format"),
    flag.string("restart", "the pods' restart policy"),
  ],
  make(session, name) {
    const spec = { template: template(session, name, session.flags.string("restart") || "OnFailure") };
    return {
      spec: {
        jobTemplate: { metadata: { ...emptyMetadata(session), name }, spec },
        schedule: session.flags.string("schedule"),
      },
      status: {},
    };
  },
});
