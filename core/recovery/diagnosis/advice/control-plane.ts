/** Advice for the components of Kubernetes beside etcd. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import {
  configFile,
  defaultDataDir,
  MANIFESTS,
  proceduresFor,
  RENEW_ALL,
  sentences,
  talosctl,
} from "../../procedures/index.ts";
import { type Adviser, copyFirst, harmless, isServer, onHost, step, usesKubeadm } from "./common.ts";
import type { Advice } from "./damage.ts";

const FOR_KUBEADM = "This is for kubeadm. For another platform, add --platform.";
const NO_RESET = "Do not run `kubeadm reset` on a control-plane host: it deletes etcd's data and the cluster's CA.";
const KUBELET_CONF = "/etc/kubernetes/kubelet.conf";
const KUBELET_PKI = "/var/lib/kubelet/pki";
const KUBELET_PEM = `${KUBELET_PKI}/kubelet-client-current.pem`;

/** The error names the runtime, or its socket. */
const RUNTIME_UNITS = [
  [/Docker daemon|\/docker\.sock/, "docker"],
  [/\/crio\.sock/, "crio"],
] as const;

/** A step whose command exists only on kubeadm's hosts. */
const onKubeadm = (platform: Platform | undefined, text: string, command: string): FixStep =>
  step(text, usesKubeadm(platform) ? command : "");

const assumption = (platform: Platform | undefined): string => (platform === undefined ? FOR_KUBEADM : "");

function outsideEtcd(platform: Platform | undefined, drill: string, fix: readonly FixStep[]): Advice {
  return harmless(drill, fix, ...(usesKubeadm(platform) ? [NO_RESET] : []));
}

/** rancher/rke2-docs, docs/cluster_access.md, and https://github.com/k3s-io/k3s/discussions/10024 */
const adminFile = (platform: Platform | undefined): string | undefined =>
  isServer(platform)
    ? configFile(platform).replace("config.yaml", `${platform}.yaml`)
    : usesKubeadm(platform)
      ? "/etc/kubernetes/admin.conf"
      : undefined;

export function adminKubeconfig(platform: Platform | undefined): FixStep {
  if (platform === "talos")
    return step("Write a new kubeconfig to a file, and try it.", talosctl("NODE", "kubeconfig ./kubeconfig"));
  const file = adminFile(platform);
  if (file === undefined) return step("Get a new kubeconfig from the program that installed the cluster, and try it.");
  return step(
    sentences(
      "As root on a control-plane host, try the cluster's own kubeconfig. If it works, copy it to ~/.kube/config, or to the client that fails.",
      assumption(platform),
    ),
    `kubectl --kubeconfig=${file} get nodes`,
  );
}

function checkCertificates(platform: Platform | undefined): FixStep {
  const text = "On a control-plane host, check the clock, and see which certificates have expired.";
  if (isServer(platform))
    return step(
      `${text} If none has, the client has an old copy of ${adminFile(platform)!}.`,
      `date -u; for file in ${defaultDataDir(platform)}/server/tls/*.crt; do\n  echo "$(openssl x509 -in "$file" -noout -enddate) $file"\ndone`,
    );
  if (!usesKubeadm(platform)) return adminKubeconfig(platform);
  return step(
    sentences(text, "If none has, the client has an old copy of admin.conf, or is a kubelet.", assumption(platform)),
    "date -u; kubeadm certs check-expiration",
  );
}

function renewal(platform: Platform | undefined): FixStep[] {
  if (!usesKubeadm(platform) && !isServer(platform))
    return [step("Check the hosts' clocks, and renew the certificates as the platform's documentation describes.")];
  // The steps for kubeadm would wait for a static pod of etcd to stop.
  if (platform === "systemd")
    return [
      step("On each control-plane host, renew the certificates. This cannot renew a CA.", RENEW_ALL),
      step(
        "On one host at a time, restart the API server, the controller manager and the scheduler. Then replace every copy of admin.conf.",
      ),
    ];
  const owner = platform ?? "kubeadm";
  return proceduresFor({ platform: owner }).renewCertificates({ platform: owner });
}

const certificateAdvice: Adviser = ({ situation: { platform } }) =>
  outsideEtcd(platform, "renew-control-planes", [checkCertificates(platform), ...renewal(platform)]);

/** https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#kubelet-client-cert */
export const newKubeletCertificate = (platform: Platform | undefined): FixStep[] => [
  step(
    sentences(
      "On a control-plane host, check the clock and the other certificates. If they have expired too, run `kubeadm certs renew all` first.",
      assumption(platform),
    ),
    "date -u; kubeadm certs check-expiration",
  ),
  step(
    `There, make a kubeconfig for the node. NODE is its name in the cluster. Give the file the \`server:\` of the node's ${KUBELET_CONF}, and copy it to that node.`,
    "(umask 077; kubeadm kubeconfig user --org system:nodes --client-name system:node:NODE > kubelet.conf.new)",
  ),
  step(
    "On the node, move the old files aside, install the new file, and restart the kubelet.",
    [
      "old=$(mktemp -d /etc/kubernetes/kubelet.old.XXXXXX) && test -s kubelet.conf.new &&",
      `mv ${KUBELET_CONF} "$old" && mv kubelet.conf.new ${KUBELET_CONF} &&`,
      `find ${KUBELET_PKI} -name 'kubelet-client*' -exec mv -t "$old" {} + && systemctl restart kubelet`,
    ].join("\n"),
  ),
  step(
    `When ${KUBELET_PEM} exists again, replace \`client-certificate-data\` and \`client-key-data\` in ${KUBELET_CONF} with \`client-certificate\` and \`client-key\`, both with that path. Restart the kubelet again. It then renews the certificate by itself.`,
  ),
];

/** Where the API server's keys are set. For Talos, see v1alpha1 and k8s in its pkg/machinery/config/types. */
function findEncryption(platform: Platform | undefined): FixStep {
  const text = "On every control-plane host, see which encryption configuration the API server has.";
  // https://docs.k3s.io/cli/secrets-encrypt
  if (isServer(platform))
    return step(
      `${text} Its file is in ${defaultDataDir(platform)}/server/cred.`,
      `${platform} secrets-encrypt status`,
    );
  if (platform === "talos")
    return step(
      "Compare the keys in the machine configurations with the original keys. They are in the document `KubeEtcdEncryptionConfig` (Talos 1.14 and later), or in the fields `secretboxEncryptionSecret` and `aescbcEncryptionSecret`.",
    );
  return onKubeadm(
    platform,
    sentences(text, assumption(platform)),
    `grep encryption-provider ${MANIFESTS}/kube-apiserver.yaml`,
  );
}

export const CONTROL_PLANE_ADVICE = {
  "kubelet-certificate-expired": ({ situation: { platform } }) =>
    outsideEtcd(
      platform,
      "",
      usesKubeadm(platform)
        ? newKubeletCertificate(platform)
        : [onHost({ platform }, "Check the clock.", "date -u"), ...renewal(platform)],
    ),
  "api-certificate-expired": certificateAdvice,
  "client-certificate-expired": certificateAdvice,
  // https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
  "secrets-undecryptable": ({ situation: { platform } }) => ({
    dataAtRisk: "unknown",
    risk: "etcd still has the Secrets, but they are lost if no copy of their key remains.",
    avoid: [
      "Do not delete the Secrets, and do not rotate the keys: the right key makes every Secret readable again.",
      "Do not restore etcd: a snapshot needs the same key.",
    ],
    fix: [
      findEncryption(platform),
      ...copyFirst({ platform }),
      step(
        "Copy the present configuration. Then add the provider and the key that wrote the Secrets, under the key's old name, from another control-plane host or a backup. Keep the present keys, and `identity` for Secrets that are not encrypted. With KMS, start its plugin, and restore its access to the key.",
      ),
      step(
        "Restart one API server at a time, and check that all Secrets can be read.",
        "kubectl get secrets -A > /dev/null",
      ),
    ],
    drill: "rotate-encryption-key",
  }),
  "swap-enabled": ({ situation: { platform } }) =>
    outsideEtcd(platform, "worker-not-ready", [
      onKubeadm(platform, "On that node, see which swap space is in use.", "cat /proc/swaps"),
      ...copyFirst({ platform }),
      onKubeadm(platform, "Turn it off, and restart the kubelet.", "swapoff -a && systemctl restart kubelet"),
      step("Remove its entry from /etc/fstab, or the next reboot turns it on again."),
    ]),
  // https://kubernetes.io/docs/setup/production-environment/container-runtimes/#containerd
  "runtime-unavailable": ({ errors, situation: { platform } }) => {
    const unit = RUNTIME_UNITS.find(([pattern]) => pattern.test(errors))?.[1] ?? "containerd";
    const plugins = unit === "containerd" ? "; grep disabled_plugins /etc/containerd/config.toml" : "";
    return outsideEtcd(platform, "worker-not-ready", [
      onKubeadm(
        platform,
        "On that node, see whether the runtime runs, and whether its socket is the one in the error. If it has failed, diagnose its log.",
        `systemctl status ${unit} --no-pager${plugins}`,
      ),
      ...copyFirst({ platform }),
      step(
        '"unknown service" means that the runtime is too old for this kubelet, or that its CRI plugin is off. For containerd, remove "cri" from disabled_plugins.',
      ),
      onKubeadm(
        platform,
        "Start the runtime, also at every boot, and then the kubelet.",
        `systemctl enable ${unit} && systemctl restart ${unit} kubelet`,
      ),
    ]);
  },
  "component-certificate-unreadable": ({ situation: { platform } }) =>
    outsideEtcd(platform, "apiserver-down", [
      onHost(
        { platform },
        "Find the files in the error, or in the component's flags, such as --tls-cert-file and --tls-private-key-file. Both commands must print the same public key.",
        "openssl x509 -in CERTIFICATE -noout -pubkey; openssl pkey -in KEY -pubout",
      ),
      step(
        "Keep a copy of both files. Put a matching pair back from a backup, or issue a new pair with the program that installed the cluster. If a file is empty, check first that its disk is not full.",
      ),
    ]),
  "manifest-invalid": ({ situation: { platform } }) =>
    outsideEtcd(platform, "apiserver-down", [
      step(
        "Correct the file at the line that the error names. The kubelet then starts the pod by itself. Keep copies outside the directory of the manifests, because the kubelet runs those too.",
      ),
    ]),
  "control-plane-image-unavailable": ({ situation: { platform } }) =>
    outsideEtcd(platform, "apiserver-down", [
      onKubeadm(platform, "Compare the image in the error with those on the node.", "crictl images"),
      step(
        "Correct the image's name or tag, or the node's access to the registry. The image `pause` is a setting of the container runtime, and no pod starts without it.",
      ),
    ]),
  "api-service-unavailable": ({ situation }) =>
    harmless(
      "stuck-namespace",
      [
        step(
          "Find the APIService that is not available, and the Service behind it.",
          "kubectl get apiservices | grep -v Local",
        ),
        ...copyFirst(situation),
        step(
          "Repair the pods of that Service. Only if they were uninstalled for good, keep a copy of the APIService, and delete it. A namespace that waits for it is then deleted.",
          "kubectl get apiservice NAME -o yaml > apiservice.yaml && kubectl delete apiservice NAME",
        ),
      ],
      "Do not remove the finalizer of a namespace: its objects would stay in etcd.",
    ),
  "webhook-unavailable": () =>
    harmless("webhook-lockout", [
      step(
        "Find the configuration of the webhook in the error.",
        "kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations",
      ),
      step(
        "Repair the pods of its Service. If the webhook blocks its own pods, exempt their namespace in its namespaceSelector.",
      ),
    ]),
} satisfies Record<string, Adviser>;
