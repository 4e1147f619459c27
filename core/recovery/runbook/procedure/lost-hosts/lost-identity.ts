/** What a rebuild needs in addition if the endpoint or a key is lost too. No lab rehearses these steps. */
import { code } from "../../../../base/text/markdown.ts";
import { refuseUnless } from "../../../procedures/index.ts";
import { chain } from "../shell.ts";
import type { Action, ProcedureInput } from "../step.ts";
import { phase } from "./build.ts";
import { AS_ADMIN, COPY_TITLE, ON_WORKSTATION, oneNewHost, workstation } from "./places.ts";

export interface Complication {
  readonly title: string;
  /** `text` is Markdown, and precedes its commands. */
  readonly parts: readonly { readonly text: string; readonly actions: readonly Action[] }[];
}

const BEFORE_CHECK = 'Before "Check the workers"';
const onWorkers = (...commands: readonly string[]): Action[] => [
  { host: "each worker", role: "each worker", commands: chain(...commands) },
];

function lostEndpoint(input: ProcedureInput): Complication {
  return {
    title: "If the endpoint is lost",
    parts: [
      {
        text: `Every worker must be changed, but its pods keep running. Before "${COPY_TITLE}", set \`ENDPOINT\` to the new name and port: \`ENDPOINT=api.example.com:6443\`.`,
        actions: workstation(
          refuseUnless("[[ $ENDPOINT =~ ^[a-zA-Z0-9.-]+:[0-9]+$ ]]", "Set ENDPOINT to NAME:PORT."),
          `sed -i.before-endpoint '/^controlPlaneEndpoint:/d' "$work/kubeadm.yaml"`,
          `printf '\\ncontrolPlaneEndpoint: %s\\n' "$ENDPOINT" >> "$work/kubeadm.yaml"`,
        ),
      },
      {
        text: `${BEFORE_CHECK}, tell future nodes and kube-proxy. The first command also creates a bootstrap token, which lasts a day.`,
        actions: oneNewHost(input)(
          `${AS_ADMIN} && ${phase("bootstrap-token")} --skip-token-print`,
          "server=$(sed -n 's/^controlPlaneEndpoint: //p' kubeadm.yaml)",
          "kubectl -n kube-system get configmap kube-proxy --ignore-not-found -o yaml > ../kube-proxy.yaml",
          'if [ -s ../kube-proxy.yaml ]; then\n  sed "s|server: https://[]a-zA-Z0-9.:[-]*|server: https://$server|" ../kube-proxy.yaml | kubectl replace -f - &&\n  kubectl -n kube-system rollout restart daemonset kube-proxy\nfi',
        ),
      },
      {
        text: "Set `ENDPOINT` on each worker too. Then change it in your own kubeconfigs, and in any add-on that names the old endpoint.",
        actions: onWorkers(
          refuseUnless(
            'curl -sk --max-time 5 -o /dev/null "https://$ENDPOINT/livez"',
            "No API server answers at ENDPOINT:",
            '"$ENDPOINT"',
          ),
          'sed -i.before-$(date +%s) "s|server: .*|server: https://$ENDPOINT|" /etc/kubernetes/kubelet.conf',
          "systemctl restart kubelet",
        ),
      },
    ],
  };
}

const CONSEQUENCES = [
  "| `LOST` | Files | What a new key breaks |",
  "|---|---|---|",
  "| `etcd-ca` | `etcd/ca.key` | Only other clients of etcd, such as your backup job and your monitoring |",
  "| `front-proxy-ca` | `front-proxy-ca.key` | Only programs with their own copy of this CA. The API server publishes the new CA for aggregated APIs |",
  "| `sa` | `sa.key` | Nothing, if `sa.pub` is left. Otherwise [every service account token](#if-sapub-is-lost-too) |",
  "| `ca` | `ca.key` | [Every worker and every kubeconfig](#if-the-cluster-ca-is-new) |",
].join("\n");

const LOST_KEY: Complication = {
  title: "If a key is lost",
  parts: [
    {
      text:
        "A backup of etcd has none of these keys. **Each control-plane host had all of them**, so first look for a disk or an image of any such host. " +
        "**A key that an external CA keeps is not lost**: that CA must issue the new hosts' certificates, which this procedure does not cover. " +
        `The keys that encrypt data at rest cannot be replaced: without them, the encrypted objects are lost.\n\n${CONSEQUENCES}\n\n` +
        `Before "${COPY_TITLE}", set \`NEW_HOSTS\` as that step says, and \`LOST\` to words of the table: \`LOST='sa etcd-ca'\`. ` +
        `The first new host generates these keys, and they replace the copies in ${code(ON_WORKSTATION)}. ` +
        "An old `sa.pub` stays trusted. **If `sa.key` may have been stolen**, first delete `files/pki/sa.pub` in that directory.",
      actions: workstation(
        refuseUnless(
          '[[ "$LOST " =~ ^((ca|sa|etcd-ca|front-proxy-ca)\\ )+$ && $NEW_HOSTS = *=* ]]',
          "Set LOST and NEW_HOSTS first.",
        ),
        'address=${NEW_HOSTS#*=} && address=${address%% *} && new=$(mktemp -d "$work/new-keys.XXXXXX")',
        // The configuration has the cluster's algorithm. kubeadm refuses --cert-dir beside --config.
        `printf '%s\\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: InitConfiguration' \\
  "localAPIEndpoint: {advertiseAddress: $address}" --- \\
  "$(grep -v ^certificatesDir: "$work/kubeadm.yaml")" > "$new.yaml"`,
        `ssh "root@$address" "keys=\\$(mktemp -d) &&
  { cat && echo certificatesDir: \\$keys/pki; } > \\$keys/kubeadm.yaml && for key in $LOST; do
    kubeadm init phase certs \\$key --config \\$keys/kubeadm.yaml >&2 || exit
  done && tar -cf - -C \\$keys/pki . && rm -r \\$keys" < "$new.yaml" > "$new.tar"`,
        'tar -xf "$new.tar" -C "$new"',
        'if [ -e "$new/sa.pub" -a -e "$work/files/pki/sa.pub" ]; then\n  cat "$work/files/pki/sa.pub" >> "$new/sa.pub"\nfi',
        'cp -R "$new/." "$work/files/pki/"',
      ),
    },
  ],
};

function lostTokens(input: ProcedureInput): Complication {
  return {
    title: "If sa.pub is lost too",
    parts: [
      {
        text:
          "Every old token gets `401 Unauthorized`, although the nodes are `Ready` and the pods run. A pod gets a valid token when it is recreated. " +
          "A token in a Secret is never replaced by itself. " +
          `${BEFORE_CHECK}, this block saves those Secrets, and makes Kubernetes issue their tokens again. Then give the new tokens to the programs outside the cluster, ` +
          "and recreate the pods that call the API, beginning with kube-proxy and the pod network: `kubectl -n NAMESPACE rollout restart daemonset,deployment`.",
        actions: oneNewHost(input)(
          `${AS_ADMIN} && type=type=kubernetes.io/service-account-token`,
          "(umask 077 && kubectl get secrets -A --field-selector $type -o yaml >> ../old-tokens.yaml)",
          'kubectl get secrets -A --field-selector $type --no-headers |\n  while read -r namespace name rest; do\n    kubectl -n "$namespace" patch secret "$name" -p \'{"data": {"token": null}}\'\n  done',
        ),
      },
    ],
  };
}

function newCa(input: ProcedureInput): Complication {
  return {
    title: "If the cluster CA is new",
    parts: [
      {
        text:
          "The workers do not trust the new API servers, and become `NotReady`. Their containers keep running, but **Kubernetes evicts their pods after about six minutes**. " +
          `Every kubeconfig with the old CA fails, so copy the new \`/etc/kubernetes/admin.conf\`. ${BEFORE_CHECK}, publish the new CA, and print a join command.`,
        actions: oneNewHost(input)(
          `${phase("bootstrap-token")} --skip-token-print`,
          "kubeadm token create --print-join-command",
        ),
      },
      {
        text:
          "On each worker, set `JOIN` to that command, in quotes. Add the options with which the worker first joined, such as `--node-name`. " +
          "The worker keeps its Node, and gets a new certificate. Afterward, recreate the pods that call the API, because a program may have read the old CA only at its start.",
        actions: onWorkers(
          refuseUnless("[[ $JOIN = 'kubeadm join '* ]]", "Set JOIN first."),
          refuseUnless("[ ! -e /etc/kubernetes/manifests/etcd.yaml ]", "This is a control-plane host."),
          "old=$(mktemp -d /var/backups/old-ca.XXXXXX) && systemctl stop kubelet",
          'for file in /etc/kubernetes/{kubelet.conf,bootstrap-kubelet.conf,pki/ca.crt} /var/lib/kubelet/pki; do\n  [ ! -e $file ] || mv $file "$old/"\ndone',
          'cp -a /var/lib/kubelet/{config.yaml,kubeadm-flags.env} "$old/" && $JOIN',
        ),
      },
    ],
  };
}

export function complications(input: ProcedureInput): Complication[] {
  return [lostEndpoint(input), LOST_KEY, lostTokens(input), newCa(input)];
}
