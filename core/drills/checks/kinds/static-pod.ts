import { parse } from "yaml";
import type { CheckKind } from "../kind.ts";
import { complaint, valueAt, words } from "../kubectl.ts";
import { bad, type Evaluate, good } from "../verdict.ts";
import { decodeYaml } from "../../../ground/platform/decode-yaml.ts";

const MANIFESTS = "/etc/kubernetes/manifests";

/** The manifest as the kubelet reads it, and whether a container of that name runs. */
const evaluate: Evaluate = async (args, eyes) => {
  const [host, name] = [args.text("host"), args.text("name")];
  const text = eyes.file(host, `${MANIFESTS}/${name}.yaml`);
  const wanted = args.has("running") ? args.flag("running") : true;
  if (text === undefined && wanted) return bad(`${host} has no manifest for ${name}`);
  if (text !== undefined && args.has("volume")) {
    const volumes = valueAt(parse(decodeYaml(text)), "spec.volumes");
    const volume = (Array.isArray(volumes) ? (volumes as unknown[]) : []).find((one) => valueAt(one, "name") === args.text("volume"));
    const path = words(valueAt(volume, "hostPath.path"));
    if (args.has("at") && path !== args.text("at"))
      return bad(`volume ${args.text("volume")} of ${name} on ${host} is the host path ${path}; it should be ${args.text("at")}`);
  }
  const answer = await eyes.run(host, `crictl ps --name '^${name}$' --state Running -q`);
  if (answer.status !== 0) return bad(`crictl failed on ${host}: ${complaint(answer)}`);
  const running = answer.out.trim() !== "";
  const said = `${name} ${running ? "is running" : "is not running"} on ${host}`;
  return running === wanted ? good(said) : bad(said);
};

export const kind: CheckKind = {
  name: "static-pod",
  takes: { host: "host!", name: "text!", volume: "text", at: "text", running: "boolean" },
  slow: true,
  evaluate,
};
