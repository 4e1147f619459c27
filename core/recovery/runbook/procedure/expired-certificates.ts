/** Renews the certificates that kubeadm has issued. etcd reads them for each connection, so it has a quorum again before any restart. */
import { posix } from "node:path";
import { PKI as DEFAULT_PKI, RENEW_ALL } from "../../procedures/index.ts";
import { START_CONTROL_PLANE, START_WITHOUT_WAITING, STOP_CONTROL_PLANE } from "./control-plane.ts";
import { placesOf } from "./places.ts";
import { orReadLog, preflightStep } from "./shared-steps.ts";
import { quote } from "./shell.ts";
import { type ProcedureInput, type Step } from "./step.ts";

const OLD = '"$WORK/before-renewal"';
const KUBELET_PAGE =
  "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#kubelet-client-cert";

export function expiredCertificates(input: ProcedureInput): Step[] {
  const { controlPlane, anyVoter } = placesOf(input, true);
  const ca = input.profile.members[0]!.tls?.ca ?? "";
  const directory = ca.endsWith("/etcd/ca.crt") ? posix.dirname(posix.dirname(ca)) : DEFAULT_PKI;
  const pki = quote(directory);
  const option = directory === DEFAULT_PKI ? "" : ` --cert-dir=${pki}`;
  return [
    preflightStep(input, "every control-plane host"),
    {
      id: "renew",
      title: "Renew the certificates",
      why: "kubeadm signs them again with your CAs, so it cannot help if a CA has expired, or if its key is kept elsewhere. The old files are copied first.",
      actions: controlPlane(
        `{ (for ca in ca etcd/ca; do\n    [ -s ${pki}/$ca.key ] && openssl x509 -noout -checkend 0 -in ${pki}/$ca.crt > /dev/null || exit\n  done) || refuse "A CA has expired, or its key is not on this host."; }`,
        `mkdir -p -m 700 "$WORK" && old=$(mktemp -d ${OLD}.XXXXXX) && ln -sfn "$old" ${OLD}`,
        `cp -a ${pki} "$old/pki" && cp -a /etc/kubernetes/*.conf "$old/"`,
        RENEW_ALL + option,
        'openssl x509 -noout -enddate -checkend 86400 -in "$ETCDCTL_CERT"',
      ),
      verify: {
        expect: `The members reach each other with the new certificates. ${orReadLog(input)}`,
        actions: anyVoter("retry cluster_is_whole"),
      },
      backOut: {
        text: "Put the old files back. **If they have expired, this does not return to a working state.**",
        actions: controlPlane(`cp -a ${OLD}/pki/. ${pki}/ && cp -a ${OLD}/*.conf /etc/kubernetes/`),
      },
    },
    {
      id: "restart-control-plane",
      title: "Restart etcd and the control plane, one host at a time",
      why: "kubeadm requires it, because not every certificate is reloaded. The block waits until the API server is ready, which can take two minutes on each host.",
      actions: controlPlane(
        input.profile.members.length > 2 ? "others_have_quorum" : "",
        STOP_CONTROL_PLANE,
        'stop_etcd && start_etcd && retry works "$CLIENT_URL"',
        START_CONTROL_PLANE,
      ),
      verify: {
        expect:
          "The API server answers. **Replace every copy of `/etc/kubernetes/admin.conf`**, such as `~/.kube/config`. " +
          `If a node stays \`NotReady\`, [its kubelet's certificate](${KUBELET_PAGE}) may have expired too.`,
        actions: anyVoter("retry kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes"),
      },
      backOut: {
        text: "If the block stopped early, start them again.",
        actions: controlPlane(`start_etcd && ${START_WITHOUT_WAITING}`),
      },
    },
  ];
}
