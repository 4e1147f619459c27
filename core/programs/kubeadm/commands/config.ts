/** `kubeadm config`: prints defaults, validates and migrates configuration files, and lists and pulls images. */
import { KUBERNETES_RELEASES, kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Command } from "../../cobra/command.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { clusterText } from "../cluster/configuration.ts";
import { API_VERSION, CRI_SOCKET, DEFAULT_CLUSTER, NODE_TOKEN_GROUP, TIMEOUTS } from "../configuration.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { imagesOf } from "../images.ts";
import { runtimeProblem } from "../preflight.ts";
import { documentsOf, planOf, readDocuments } from "../read-configuration.ts";
import { CONFIG, flag, plain } from "./phases.ts";

const TOKEN = "abcdef.0123456789abcdef";

function nodeDefaults(kind: string, name: string, more: JsonMap): string {
  const nodeRegistration = {
    criSocket: CRI_SOCKET,
    imagePullPolicy: "IfNotPresent",
    imagePullSerial: true,
    name,
    taints: null,
  };
  return yamlText({ apiVersion: API_VERSION, kind, nodeRegistration, timeouts: TIMEOUTS, ...more });
}

function initDefaults({ io, version }: KubeadmHost): void {
  const bootstrapTokens = [
    { groups: [NODE_TOKEN_GROUP], token: TOKEN, ttl: "24h0m0s", usages: ["signing", "authentication"] },
  ];
  const node = nodeDefaults("InitConfiguration", "node", {
    bootstrapTokens,
    localAPIEndpoint: { advertiseAddress: "1.2.3.4", bindPort: 6443 },
  });
  io.stdout.write(
    `${node}---\n${clusterText({ ...DEFAULT_CLUSTER, kubernetesVersion: version.slice(1).replace(/\d+$/, "0") })}`,
  );
}

function joinDefaults({ io, hostname }: KubeadmHost): void {
  const discovery = {
    bootstrapToken: { apiServerEndpoint: "kube-apiserver:6443", token: TOKEN, unsafeSkipCAVerification: true },
    tlsBootstrapToken: TOKEN,
  };
  io.stdout.write(nodeDefaults("JoinConfiguration", hostname, { caCertPath: "/etc/kubernetes/pki/ca.crt", discovery }));
}

function validate(machine: KubeadmHost, flags: FlagSet): void {
  if (!flags.changed("config")) throw new KubeadmError("the --config flag is mandatory");
  planOf(machine, flags, documentsOf(machine, flags, true));
  machine.say("ok");
}

function migrate(machine: KubeadmHost, flags: FlagSet): void {
  if (!flags.changed("old-config")) throw new KubeadmError("the --old-config flag is mandatory");
  const documents = Object.values(
    readDocuments(machine.read(flags.string("old-config")), machine, { allowDeprecated: true }),
  );
  const text = documents
    .map((one) =>
      yamlText(String(one!["apiVersion"]).startsWith("kubeadm.") ? { ...one, apiVersion: API_VERSION } : one),
    )
    .join("---\n");
  if (flags.changed("new-config")) machine.write(flags.string("new-config"), text);
  else machine.io.stdout.write(text);
}

const IMAGE_FLAGS = [
  CONFIG,
  flag.string("kubernetes-version", "the Kubernetes version of the control plane"),
  flag.string("image-repository", "the registry to pull images from"),
];

function listImages(machine: KubeadmHost, flags: FlagSet): void {
  const plan = planOf(machine, flags, documentsOf(machine, flags));
  for (const image of Object.values(imagesOf(plan))) machine.say(image);
  const wanted = plan.cluster.kubernetesVersion;
  // Upstream kubeadm answers in the same way, without saying so.
  if (kubernetesMinor(wanted) !== kubernetesMinor(machine.version))
    machine.warn(
      `lab: the versions of CoreDNS, pause and etcd are those of kubeadm ${machine.version}; kubeadm ${wanted} may use other versions`,
    );
  else if (!KUBERNETES_RELEASES.includes(wanted))
    machine.warn(
      `lab: the lab has no kubeadm ${wanted}; the versions of CoreDNS, pause and etcd are those of kubeadm ${machine.version}`,
    );
}

async function pullImages(machine: KubeadmHost, flags: FlagSet): Promise<void> {
  const plan = planOf(machine, flags, documentsOf(machine, flags));
  const problem = await runtimeProblem(machine, plan.node.criSocket);
  if (problem !== false) throw new KubeadmError(problem);
  for (const image of Object.values(imagesOf(plan))) machine.say(`[config/images] Pulled ${image}`);
}

export const config: Command = {
  use: "config",
  short: "Manage configuration files for --config",
  commands: [
    {
      use: "images",
      short: "Manage the control-plane images",
      commands: [
        plain("list", "List the images", IMAGE_FLAGS, listImages),
        plain(
          "pull",
          "Pull the images (lab hosts already have them all)",
          [...IMAGE_FLAGS, flag.string("cri-socket", "the path of the CRI socket")],
          pullImages,
        ),
      ],
    },
    plain(
      "migrate",
      "Convert a configuration file to the newest API version",
      [
        flag.string("old-config", "the configuration file to convert"),
        flag.string("new-config", "the output file (default: standard output)"),
      ],
      migrate,
    ),
    {
      use: "print",
      short: "Defaults",
      commands: [
        plain("init-defaults", "Print the defaults for kubeadm init", [], initDefaults),
        plain("join-defaults", "Print the defaults for kubeadm join", [], joinDefaults),
      ],
    },
    plain(
      "validate",
      "Validate a configuration file",
      [CONFIG, flag.bool("allow-deprecated-api", "do not warn about a deprecated API version")],
      validate,
    ),
  ],
};
