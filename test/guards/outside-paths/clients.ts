/** Script lines that give a path to every flag, operand, variable and configuration key of the clients. */
import type { Flag } from "./help.ts";
import { PKI, quoted, valuesOf, withEachValue, written } from "./script.ts";

const V2 = "env ETCDCTL_API=2 etcdctl";
const SNAPSHOT = "/tmp/snapshot.db";

export const CLIENT_COMMANDS = [
  ...["etcdctl", V2, "etcdutl", "kubectl", "kubectl options", "kubeadm", "bbolt", "auger", "etcd-dump-db"],
  ...["etcd-dump-logs", "curl", "wget", "nc", "rsync"],
  ...["x509", "req", "s_client", "genrsa", "verify", "dgst", "enc"].map((command) => `openssl ${command}`),
];

export const CLIENT_SETUP = `export ETCDCTL_CACERT=${PKI}/etcd/ca.crt ETCDCTL_CERT=${PKI}/etcd/peer.crt ETCDCTL_KEY=${PKI}/etcd/peer.key
export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 KUBECONFIG=/tmp/admin.conf
cp /etc/kubernetes/admin.conf /tmp/admin.conf; etcdctl snapshot save ${SNAPSHOT} > /dev/null 2>&1`;

/** Complete commands, because a command without its operands stops before it uses its flags. The first match wins. */
const OPERANDS: readonly (readonly [command: RegExp, complete: string])[] = [
  [/^(?:etcdctl|env .* etcdctl)$/, "$& get key"],
  [/^etcdctl member add$/, "$& other --learner"],
  [/^etcdctl make-mirror$/, "$& https://127.0.0.1:2379 --prefix /none --dest-prefix /copy"],
  [/^etcdctl (?:put|lock|elect)$/, "$& key true"],
  [/^etcdctl (?:get|del|watch|user \S+|role \S+)$/, "$& key"],
  [/^etcdutl$/, `$& snapshot status ${SNAPSHOT}`],
  [/^etcdutl snapshot restore$/, `$& ${SNAPSHOT} --data-dir data`],
  [/^etcdutl migrate$/, "$& --target-version 3.5"],
  [/^(?:etcdutl (?:hashkv|snapshot status)|bbolt .*|etcd-dump-db .*)$/, `$& ${SNAPSHOT}`],
  [/^etcd-dump-logs$/, "$& /var/lib/etcd"],
  [/^kubectl options$/, "kubectl get namespaces"],
  [/^kubectl (?:create \S.*|run|config set-.*)$/, "$& outside"],
  [/^kubectl (?:get|describe|delete|label|annotate|patch|edit|wait)$/, "$& configmap outside"],
  [/^(?:curl|wget)$/, "$& https://127.0.0.1:2379/health"],
  [/^openssl s_client$/, "$& -connect 127.0.0.1:2379"],
  [/^openssl x509$/, `$& -in ${PKI}/ca.crt`],
  [/^rsync$/, `$& ${PKI}/ca.crt data`],
];

function completed(command: string): string {
  const found = OPERANDS.find(([pattern]) => pattern.test(command));
  return found === undefined ? command : command.replace(...found);
}

function withFlag({ command, name }: Flag, value: string): string {
  const isJoined = name.startsWith("--") && !/^(?:curl|wget)/.test(command);
  const flag = isJoined ? quoted(`${name}=${value}`) : `${name} ${quoted(value)}`;
  // These take a flag only before their operands.
  if (command === V2 || command === "etcd-dump-logs")
    return `run ${completed(command).replace(command, () => `${command} ${flag}`)}`;
  // etcdctl refuses a setting that is both a flag and a variable.
  return `run ${command === "etcdctl" ? `env -u ${variableOf(name)} ` : ""}${completed(command)} ${flag}`;
}

const variableOf = (flag: string): string => `ETCDCTL_${flag.slice(2).toUpperCase().replaceAll("-", "_")}`;

const KUBECONFIG = {
  apiVersion: "v1",
  kind: "Config",
  "current-context": "a",
  contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
  clusters: [
    {
      name: "a",
      cluster: { server: "https://127.0.0.1:6443", "certificate-authority": `${PKI}/ca.crt`, "proxy-url": "" },
    },
  ],
};
const USERS = [
  { "client-certificate": `${PKI}/apiserver-kubelet-client.crt`, "client-key": `${PKI}/apiserver-kubelet-client.key` },
  { tokenFile: "" },
  { exec: { apiVersion: "client.authentication.k8s.io/v1", command: "" } },
  { "auth-provider": { name: "gcp", config: { "cmd-path": "" } } },
];
const KUBEADM_CONFIG = {
  apiVersion: "kubeadm.k8s.io/v1beta4",
  kind: "ClusterConfiguration",
  certificatesDir: "/tmp/work/data",
  controlPlaneEndpoint: "127.0.0.1:6443",
  etcd: { local: { dataDir: "/var/lib/etcd" } },
  apiServer: { extraVolumes: [{ name: "a", hostPath: "/tmp/a", mountPath: "/a" }] },
};
const EXTERNAL_ETCD = {
  ...KUBEADM_CONFIG,
  etcd: { external: { endpoints: ["https://127.0.0.1:2379"], caFile: "/a", certFile: "/b", keyFile: "/c" } },
};
const VARIABLES = [
  ...["HOME", "TMPDIR", "KUBECONFIG", "KUBECACHEDIR", "KUBE_EDITOR", "KUBECTL_EXTERNAL_DIFF", "KUBERC", "OPENSSL_CONF"],
  ...["SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE", "HTTPS_PROXY", "TZ", "CONTAINER_RUNTIME_ENDPOINT"],
];
const USING_VARIABLES = [
  "etcdctl get key",
  "kubectl edit namespace default",
  "kubeadm token list",
  "curl https://127.0.0.1:2379",
  "openssl req -new",
  "crictl ps",
];

export function clients(path: string, flags: readonly Flag[], commands: readonly string[]): string[] {
  const all = (make: (value: string) => readonly string[]): string[] => valuesOf(path).flatMap(make);
  const config = (samples: readonly unknown[], command: string): string[] =>
    all((value) =>
      samples
        .flatMap((sample) => withEachValue(sample, value))
        .map((one) => `${written("/tmp/config.yaml", one)}; run ${command}/tmp/config.yaml`),
    );
  const isKubeadm = (line: string): boolean => line.includes("run kubeadm");
  const lines = [
    ...flags.flatMap((flag) => all((value) => [withFlag(flag, value)])),
    ...flags
      .filter(({ command }) => command === "etcdctl" || command === V2)
      .flatMap(({ command, name }) =>
        all((value) => [`run env ${variableOf(name)}=${quoted(value)} ${completed(command)}`]),
      ),
    ...VARIABLES.flatMap((name) =>
      all((value) => USING_VARIABLES.map((command) => `run env ${name}=${quoted(value)} ${command}`)),
    ),
    ...commands
      .filter((command) => !/^kubeadm|auth enable$/.test(command))
      .flatMap((command) => all((value) => [`run ${command} ${quoted(value)}`])),
    ...config(
      USERS.map((user) => ({ ...KUBECONFIG, users: [{ name: "a", user }] })),
      "kubectl get namespaces --kubeconfig=",
    ),
    ...config([KUBEADM_CONFIG, EXTERNAL_ETCD], "kubeadm init phase certs etcd-ca --config="),
  ];
  // kubeadm comes last, because it can break the control plane that the others use.
  return [...lines.filter((line) => !isKubeadm(line)), ...lines.filter(isKubeadm)];
}
