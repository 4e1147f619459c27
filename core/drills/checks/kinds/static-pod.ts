/** The `static-pod` check: whether a static pod's container is running, and which host directory it mounts. */
import { posix } from "node:path";
import { parse } from "yaml";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { isWithin, mountsOf } from "../containers.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const MANIFESTS = "/etc/kubernetes/manifests";

/** The runtime knows a mount by its path; only the manifest has the volume's name. */
function mountPathsOf(inspector: ClusterInspector, host: string, name: string, volume: string): string[] {
  const manifest: unknown = parse(decodeYaml(inspector.file(host, `${MANIFESTS}/${name}.yaml`) ?? Buffer.alloc(0)));
  return listAt(manifest, "spec.containers")
    .flatMap((container) => listAt(container, "volumeMounts"))
    .filter((mount) => textAt(mount, "name") === volume)
    .map((mount) => posix.resolve("/", textAt(mount, "mountPath")));
}

const evaluate: Evaluate = async (args, inspector) => {
  const [host, name] = [args.text("host"), args.text("name")];
  const mounts = await mountsOf(inspector, host, name);
  const state = `${name} ${mounts === undefined ? "is not running" : "is running"} on ${host}`;
  const wanted = !args.has("running") || args.flag("running");
  if (mounts === undefined)
    return wanted ? bad(`${state}; see ${MANIFESTS}, crictl ps -a and the kubelet's journal`) : good(state);
  if (!wanted) return bad(state);
  if (!args.has("at")) return good(state);
  const directory = inspector.resolvePath(host, args.text("at"));
  const named = args.has("volume") ? mountPathsOf(inspector, host, name, args.text("volume")) : undefined;
  const sources = mounts
    .filter(({ containerPath, hostPath }) => hostPath !== "" && (named?.includes(containerPath) ?? true))
    .map(({ hostPath }) => inspector.resolvePath(host, hostPath));
  const mounted = sources.some((source) => (named === undefined ? isWithin(directory, source) : source === directory));
  const subject = `the running ${name} container on ${host}`;
  if (mounted) return good(`${subject} has the host's ${directory} mounted`);
  const volume = args.has("volume") ? ` as volume ${args.text("volume")}` : "";
  return bad(
    `${subject} mounts ${sources.length === 0 ? "no host path" : list(sources)}${volume}; it should mount ${directory}`,
  );
};

export const kind: CheckKind = {
  name: "static-pod",
  takes: { host: "host!", name: "text!", volume: "text", at: "text", running: "boolean" },
  slow: true,
  evaluate,
};
