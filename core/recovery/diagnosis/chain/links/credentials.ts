/** Every certificate that a host's components use, with its key and the CA that checks it. */
import type { KeyObject, X509Certificate } from "node:crypto";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { addressOf } from "../model/answers.ts";
import type { Component, ComponentName } from "../model/component.ts";
import { ADMIN_CONF, type ExaminedHost } from "../model/examined-host.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { certificatesAt, certificatesOf, publicKeysAt } from "../model/pem.ts";

/** A setting that names certificates. */
export interface Use {
  /** the file that has them */
  readonly file: string;
  readonly line: Evidence;
  readonly certificates: readonly X509Certificate[];
  /** none for an administrator's kubeconfig */
  readonly owner: Component | undefined;
}

export interface Credential extends Use {
  /** the file of its private key, and the public half of that key */
  readonly key: { readonly file: string; readonly half: KeyObject | undefined } | undefined;
  /** the CAs against which its peers on this host check it */
  readonly checkers: readonly Use[];
}

export interface KubeconfigUse {
  readonly kubeconfig: Kubeconfig;
  readonly owner: Component | undefined;
}

export function kubeconfigsOf(host: ExaminedHost): KubeconfigUse[] {
  const owners = host.all("kubelet", "kube-controller-manager", "kube-scheduler");
  const paths = [
    ...owners.map((owner) => ({ owner, path: owner.pathOf("kubeconfig") })),
    ...[ADMIN_CONF, "/root/.kube/config"].map((path) => ({ owner: undefined, path })),
  ];
  return paths.flatMap(({ owner, path }) => {
    const kubeconfig = Kubeconfig.at(host.facts, path);
    return kubeconfig === undefined ? [] : { kubeconfig, owner };
  });
}

export function credentialsOf(host: ExaminedHost): { credentials: Credential[]; authorities: Use[] } {
  const { facts } = host;
  const use = (name: ComponentName, flag: string, key?: string): Use[] => {
    const owner = host.get(name);
    const file = owner?.pathOf(flag, key);
    const certificates = certificatesAt(facts, file);
    return certificates === undefined ? [] : [{ file: file!, line: owner!.lineOf(flag, key), certificates, owner }];
  };
  const inKubeconfig = ({ kubeconfig, owner }: KubeconfigUse, key: string): Use[] => {
    const certificates = certificatesOf(facts, kubeconfig, key);
    return certificates === undefined
      ? []
      : [{ file: kubeconfig.pathOf(key) ?? kubeconfig.file, line: kubeconfig.lineOf(key), certificates, owner }];
  };
  const keyAt = (file: string | undefined): Credential["key"] =>
    file === undefined || !facts.has(file)
      ? undefined
      : { file, half: facts.seen.first("public-key", file) && publicKeysAt(facts, file)[0] };
  const pair = (name: ComponentName, flag: string, keyFlag: string, checkers: readonly Use[]): Credential[] =>
    use(name, flag).map((one) => ({ ...one, key: keyAt(one.owner!.pathOf(keyFlag)), checkers }));

  const kubeconfigs = kubeconfigsOf(host);
  const servers = host.get("kube-apiserver")?.setting("etcd-servers")?.split(",") ?? [];
  const whenLocal = (uses: Use[]): Use[] =>
    servers.some((url) => facts.isOwnAddress(addressOf(url).host)) ? uses : [];
  const ofKubeconfigs = kubeconfigs.flatMap((one) => inKubeconfig(one, "certificate-authority"));
  const [clients, ofEtcd, etcdClients, peers, proxies, ofKubelet] = [
    use("kube-apiserver", "client-ca-file"),
    use("kube-apiserver", "etcd-cafile"),
    use("etcd", "trusted-ca-file"),
    use("etcd", "peer-trusted-ca-file"),
    use("kube-apiserver", "requestheader-client-ca-file"),
    use("kubelet", "client-ca-file", "authentication.x509.clientCAFile"),
  ];
  // With SNI, or behind a proxy that ends TLS, clients see another certificate.
  const seeIt = ofKubeconfigs.filter(({ line }) =>
    kubeconfigs.some(
      ({ kubeconfig }) =>
        kubeconfig.file === line.file && (kubeconfig.answer?.failure !== undefined || host.facts.isOffline),
    ),
  );
  return {
    authorities: [...clients, ...ofEtcd, ...etcdClients, ...peers, ...proxies, ...ofKubelet, ...ofKubeconfigs],
    credentials: [
      ...pair("etcd", "cert-file", "key-file", whenLocal(ofEtcd)),
      ...pair("etcd", "peer-cert-file", "peer-key-file", peers),
      ...pair("kube-apiserver", "tls-cert-file", "tls-private-key-file", seeIt),
      ...pair("kube-apiserver", "etcd-certfile", "etcd-keyfile", whenLocal(etcdClients)),
      ...pair("kube-apiserver", "kubelet-client-certificate", "kubelet-client-key", ofKubelet),
      ...pair("kube-apiserver", "proxy-client-cert-file", "proxy-client-key-file", proxies),
      ...pair("kube-controller-manager", "cluster-signing-cert-file", "cluster-signing-key-file", clients),
      ...kubeconfigs.flatMap((one) =>
        inKubeconfig(one, "client-certificate").map((use) => ({
          ...use,
          key: keyAt(one.kubeconfig.pathOf("client-key") ?? one.kubeconfig.file),
          checkers: clients,
        })),
      ),
    ],
  };
}
