/** The `kubeconfigs-verify` check: the kubeconfigs of a kubeadm cluster verify the API server's certificate. */
import * as v from "valibot";
import { parse } from "yaml";
import { polledKind } from "../kind.ts";
import { valueAt } from "../kubectl.ts";
import { all, bad, type Verdict } from "../verdict.ts";

const FILES = [
  ...["admin", "super-admin", "kubelet", "controller-manager", "scheduler"].map(
    (name) => `/etc/kubernetes/${name}.conf`,
  ),
  "/root/.kube/config",
];
const CONFIG_MAPS = [
  { namespace: "kube-system", name: "kube-proxy", key: "kubeconfig.conf" },
  { namespace: "kube-public", name: "cluster-info", key: "kubeconfig" },
];

function problemIn(place: string, kubeconfig: string): Verdict | undefined {
  const clusters = valueAt(parse(kubeconfig, { strict: false, uniqueKeys: false, logLevel: "silent" }), "clusters");
  for (const entry of Array.isArray(clusters) ? clusters : []) {
    const setting = (name: string): unknown => valueAt(entry, `cluster.${name}`);
    // kubectl reads YAML 1.1, in which these words are booleans too
    if (/^(true|yes|y|on)$/i.test(String(setting("insecure-skip-tls-verify"))))
      return bad(`${place} has insecure-skip-tls-verify, so its client accepts any server`);
    if (!setting("certificate-authority") && !setting("certificate-authority-data"))
      return bad(`${place} has no CA with which to verify the API server`);
  }
  return undefined;
}

export const kind = polledKind({
  name: "kubeconfigs-verify",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) => v.object({ host }),
  async evaluate(args, inspector): Promise<Verdict> {
    const verdicts = inspector.hosts.flatMap((host) =>
      FILES.map((path) => problemIn(`${path} on ${host}`, inspector.file(host, path)?.toString() ?? "")),
    );
    const api = inspector.api(args.host);
    for (const { namespace, name, key } of CONFIG_MAPS) {
      const map = await api.find("GET", `/api/v1/namespaces/${namespace}/configmaps/${name}`);
      const kubeconfig = valueAt(map, `data.${key.replaceAll(".", "\\.")}`);
      if (typeof kubeconfig === "string") verdicts.push(problemIn(`the ConfigMap ${name}`, kubeconfig));
    }
    return all(verdicts, "the kubeconfigs on the hosts, of kube-proxy and in cluster-info verify the API server");
  },
});
