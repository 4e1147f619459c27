/**
 * `kubeadm upgrade diff`: how an upgrade would change this host's manifests, which shows the manual edits that it would
 * drop.
 */
import { Readable } from "node:stream";
import { kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import { Api } from "../cluster/api.ts";
import { COMPONENTS, manifestOf, manifestPath } from "../files/manifests.ts";
import { KubeadmError } from "../host.ts";
import { knownPlan } from "./known-cluster.ts";
import { KUBECONFIG, plain } from "./phases.ts";

const FLAGS = [
  KUBECONFIG,
  {
    name: "context-lines",
    shorthand: "c",
    kind: "int",
    default: "3",
    usage: "how many lines of context in the diff",
  } as const,
];

export const diff = plain(
  "diff [version]",
  "Show how an upgrade would change the static Pod manifests",
  FLAGS,
  async (machine, flags) => {
    const missing = COMPONENTS.map(manifestPath).find((path) => !machine.has(path));
    if (missing !== undefined)
      throw new KubeadmError(
        `the manifest file "${missing}" does not exist: stat ${missing}: no such file or directory`,
      );
    const known = await Api.with(machine, flags.string("kubeconfig"), 0, (api) =>
      knownPlan(machine, api, flags, "upgrade/diff"),
    );
    const [version = known.cluster.kubernetesVersion] = flags.args;
    if (Number.isNaN(kubernetesMinor(version)))
      throw new KubeadmError(`could not parse ${JSON.stringify(version)} as version`);
    const plan = { ...known, cluster: { ...known.cluster, kubernetesVersion: version.replace(/^v?/, "v") } };
    for (const name of COMPONENTS) {
      const path = manifestPath(name);
      const argv = ["diff", "-U", String(flags.int("context-lines")), "-L", path, "-L", "new manifest", path, "-"];
      const status = await machine.io.spawn?.(
        argv,
        {},
        { stdin: Readable.from([Buffer.from(manifestOf(name, plan))]) },
      );
      if (status !== 0 && status !== 1) throw new KubeadmError(`error writing unified diff of ${path}`);
    }
  },
);
