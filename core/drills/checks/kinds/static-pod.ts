/** The `static-pod` check: whether a static pod's container is running, and which host directory it mounts. */
import { posix } from "node:path";
import * as v from "valibot";
import { parse } from "yaml";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { isWithin, mountsOf } from "../containers.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

const MANIFESTS = "/etc/kubernetes/manifests";

/** The runtime knows a mount by its path; only the manifest has the volume's name. */
function mountPathsOf(inspector: ClusterInspector, host: string, name: string, volume: string): string[] {
  const manifest: unknown = parse(decodeYaml(inspector.file(host, `${MANIFESTS}/${name}.yaml`) ?? Buffer.alloc(0)));
  return listAt(manifest, "spec.containers")
    .flatMap((container) => listAt(container, "volumeMounts"))
    .filter((mount) => textAt(mount, "name") === volume)
    .map((mount) => posix.resolve("/", textAt(mount, "mountPath")));
}

export const kind = polledKind({
  name: "static-pod",
  runs: "seldom",
  args: ({ host }) =>
    v.object({ host, name: text, volume: v.optional(text), at: v.optional(text), running: v.optional(boolean) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, name } = args;
    const mounts = await mountsOf(inspector, host, name);
    const state = `${name} ${mounts === undefined ? "is not running" : "is running"} on ${host}`;
    const wanted = args.running ?? true;
    if (mounts === undefined)
      return wanted ? bad(`${state}; see ${MANIFESTS}, crictl ps -a and the kubelet's journal`) : good(state);
    if (!wanted) return bad(state);
    if (args.at === undefined) return good(state);
    const directory = inspector.resolvePath(host, args.at);
    const named = args.volume !== undefined ? mountPathsOf(inspector, host, name, args.volume) : undefined;
    const sources = mounts
      .filter(({ containerPath, hostPath }) => hostPath !== "" && (named?.includes(containerPath) ?? true))
      .map(({ hostPath }) => inspector.resolvePath(host, hostPath));
    const mounted = sources.some((source) =>
      named === undefined ? isWithin(directory, source) : source === directory,
    );
    const subject = `the running ${name} container on ${host}`;
    if (mounted) return good(`${subject} has the host's ${directory} mounted`);
    const volume = args.volume !== undefined ? ` as volume ${args.volume}` : "";
    return bad(
      `${subject} mounts ${sources.length === 0 ? "no host path" : list(sources)}${volume}; it should mount ${directory}`,
    );
  },
});
