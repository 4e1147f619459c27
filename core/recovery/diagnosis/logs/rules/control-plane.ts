/**
 * What keeps a control plane down beside etcd. The wordings of Kubernetes are in its programs of 1.36, except where a
 * comment names a report. A message that a working cluster logs too needs a condition, or is only a symptom.
 */
import { type Conditions, ENDPOINT, type Message, report } from "./message.ts";

const COMPONENT = "kube-(?:apiserver|controller-manager|scheduler|vip)";
/** The ports of kubeadm, of the proxies of K3s, RKE2 and Talos, and of minikube and MicroK8s, and the paths of the API. */
const API = String.raw`:(?:644[34]|9345|7445|8443|16443)\b|/api(?:s?/|\?)|Unable to connect to the server`;
const atApiServer: Conditions = { with: new RegExp(API) };
/** The API server also logs such errors of its own connections, to webhooks, extensions and kubelets. */
const toApiServer: Conditions = {
  with: new RegExp(String.raw`^(?!.{0,2048}(?:webhook|metrics\.k8s|:10250)).{0,2048}?(?:${API})`),
  endedBy: ["api-server-reached"],
};
/** A row of `crictl ps -a`. A reboot leaves an exited container too, so only a high attempt counts. */
const exitedAgain = (name: string): RegExp => new RegExp(String.raw` ago {2,64}Exited {2,64}${name} {2,64}\d\d`);
const NOT_EXPIRED = "is not yet valid: current time * is before";
const MANIFEST = String.raw`(?:${COMPONENT}|etcd)\.ya?ml[^.~]`;

/** The errors of Go's crypto/tls, if a component exits with them. A client such as etcdctl prints them too. */
const unreadable = (wordings: readonly string[], reason: string): Message[] => [
  report("component-certificate-unreadable", wordings, {
    with: /unable to load server certificate/,
    summary: `The API server or another component cannot load its serving certificate: ${reason}.`,
  }),
  report("component-certificate-unreadable", wordings, {
    with: /^F\d{4} |"command failed"/,
    summary: `A component of the control plane cannot load a certificate: ${reason}.`,
  }),
];

export const KUBERNETES_FAILURES = [
  // A container that exceeds its own limit has "Memory cgroup out of memory".
  report("host-out-of-memory", ["Out of memory: Killed process", "Out of memory: Kill process"]),
  ...unreadable(
    ["failed to find * PEM data in", "missing content for serving cert"],
    "the file or its key is empty, or is not PEM",
  ),
  ...unreadable(["tls: private key does not match", "tls: private key type does not match"], "its key does not match"),
  report("kubelet-certificate-expired", "part of the existing bootstrap client certificate * is expired", {
    endedBy: ["component-ready"],
  }),
  report("kubelet-certificate-expired", [
    "the server is not responsive. A restart may be necessary",
    "Current certificate is expired",
  ]),
  report("certificate-not-yet-valid", `Unable to authenticate the request * ${NOT_EXPIRED}`),
  report("certificate-not-yet-valid", NOT_EXPIRED, toApiServer),
  report("client-certificate-expired", "Unable to authenticate the request * certificate has expired"),
  report("api-certificate-expired", "certificate has expired", toApiServer),
  // kubeadm certs check-expiration
  report("api-certificate-expired", "<invalid>", {
    with: /^(?:apiserver|[\w-]{1,32}\.conf)\S{0,32} {2,64}\w{3} \d\d, \d{4} /,
    summary: "A certificate of the control plane has expired.",
  }),
  report("secrets-undecryptable", [
    "no matching prefix found",
    "no matching key was found for the provided",
    "identity transformer tried to read encrypted data",
    "failed to decrypt DEK",
    "transform * invalid padding on input",
    "transform * message authentication failed",
  ]),
  report("swap-enabled", "unning with swap on is not supported", { with: /failed to run Kubelet|ERROR Swap/ }),
  // crictl also tries the sockets of runtimes that are not installed. See kubernetes/kubernetes#114956 and #131164.
  report("runtime-unavailable", ["validate service connection", "unknown service runtime.v"], {
    with: /failed to run Kubelet|^FATA|level=fatal/,
  }),
  report("runtime-unavailable", "[ERROR CRI]"),
  report("runtime-unavailable", ["Cannot connect to the Docker daemon", "dial unix * connect:"], {
    with: /failed to (?:run Kubelet|create kubelet)/,
  }),
  // A kubelet that runs logs these every few seconds, and nothing when the runtime is back.
  report(
    "runtime-unavailable",
    ["container runtime is down", "Container runtime sanity check failed", "Cannot connect to the Docker daemon"],
    { writer: "kubelet", quietMs: 60_000 },
  ),
  report("manifest-invalid", "Could not process manifest file", { with: new RegExp(MANIFEST) }),
  // The kubelet also reports each change of a file, which is empty for a moment while `cp` writes it.
  report("manifest-invalid", ["couldn't parse as pod", "process config file * invalid pod"], {
    with: new RegExp(`^(?!.{0,2048}is missing in '(?:null)?').{0,2048}?${MANIFEST}`),
  }),
  report("control-plane-image-unavailable", ["Failed to pull image", "Back-off pulling image"], {
    with: /image \\{0,7}"[\w./:-]{0,200}\b(?:kube-(?:api|controller|scheduler)[\w-]{0,16}|pause)[:@]/,
  }),
  report("api-service-unavailable", "Discovery failed for some groups"),
  report("webhook-unavailable", "failed calling webhook", { with: /^(?:Error|error|Warning {1,16}FailedCreate)/ }),
  report("component-crash-loop", "restarting failed container", { with: new RegExp(`container[= ]${COMPONENT}`) }),
  // A pod that runs for a moment between its restarts, as in kubernetes/kubernetes#117293.
  report("component-crash-loop", "s ago)", {
    with: new RegExp(
      String.raw`^(?:kube-system {1,64})?${COMPONENT}\S{0,254} {1,128}\d/\d {1,64}Running {1,64}\d{2,6} \((?:\dm)?\d{1,3}s ago`,
    ),
  }),
  report("component-crash-loop", "Exited", { with: exitedAgain(COMPONENT) }),
  report("crash-loop", "Exited", { with: exitedAgain("etcd") }),
  report("component-crash-loop", "CrashLoopBackOff", {
    with: new RegExp(String.raw`^(?:kube-system {1,64})?${COMPONENT}\S{0,254} {1,128}\d/\d `),
  }),
];

/**
 * K3s and RKE2 share this code: k3s-io/k3s, pkg/cluster/storage.go and bootstrap.go. See also its reports 802, 2463, 3727,
 * 11014 and 12745, and rancher/rke2#5567.
 */
export const SERVER_FAILURES = [
  report("token-mismatch", "bootstrap data already found and encrypted with different token"),
  report("bootstrap-files-newer", "newer than datastore and could cause"),
  report("server-settings-differ", ["critical configuration value mismatch", "ritical configuration mismatched"]),
  report("join-token-rejected", [
    "token CA hash does not match",
    "failed to normalize * token",
    "_TOKEN is required to join a cluster",
    "bootstrap: 401 Unauthorized",
    "bootstrap: 403 Forbidden",
  ]),
  report("node-password-rejected", "Node password rejected"),
];

/** These say which component fails or waits, but not why. */
export const CONTROL_PLANE_SYMPTOMS = [
  report("kubeconfig-missing", ["connection to the server localhost:8080 was refused", "http://localhost:8080/api"], {
    with: /localhost:8080\b/,
  }),
  report("sqlite-error", ["database disk image is malformed", "database is locked"], {
    with: /^(?:[EF]\d{4} |time="|[A-Z]{4}\[)/,
  }),
  report("dqlite-error", ["raft_start(): ", "load closed segment", "no available dqlite leader"]),
  report("kubelet-without-credentials", "unable to load bootstrap kubeconfig"),
  report("node-disk-full", "no space left on device", { with: /^(?!.{0,2048}inotify)(?:[EW]\d{4} |time=")/ }),
  report("sandbox-failed", ["Failed to create sandbox for pod", "CreatePodSandbox for pod"], {
    with: new RegExp(`${COMPONENT}|etcd-`),
  }),
  report("join-failed-at-server", [
    "couldn't validate the identity of the API Server",
    "could not find a JWS signature",
  ]),
  report("server-not-ready", "failed to get CA certs * Service Unavailable", {
    endedBy: ["component-ready"],
    topic: ENDPOINT,
  }),
  // k3s-io/k3s#5345
  report("server-unreachable", "failed to get CA certs", { endedBy: ["component-ready"] }),
  report("api-server-untrusted", ["signed by unknown authority", "x509: certificate is valid for"], toApiServer),
  report("api-server-unauthorized", [
    "You must be logged in to the server",
    "asked for the client to provide credentials",
  ]),
  report("api-server-unauthorized", "Unauthorized", {
    with: /(?:resource lock|lease lock|register node|ensure lease).{0,512}Unauthorized/,
    endedBy: ["api-server-reached"],
  }),
  // The first is from kubernetes/kubernetes#66943.
  report("kubelet-down", [
    "the kubelet isn't running or healthy",
    "The kubelet is not healthy after",
    "failed while waiting for the kubelet to start",
    "Kubelet stopped posting node status",
  ]),
  report("kubelet-down", "NotReady", {
    with: /^\S{1,253} {2,64}NotReady\S{0,32} {2,64}\S{0,64}(?:control-plane|master)/,
  }),
  report("control-plane-timeout", [
    "error execution phase wait-control-plane",
    "couldn't initialize a Kubernetes cluster",
    "is not healthy after",
    "static Pod hash for component * did not change",
  ]),
  report("preflight-failed", "[ERROR", { with: /^\[ERROR \S{1,80}\]: / }),
  report("lease-lost", ["leaderelection lost", "ailed to renew lease"]),
  report("api-server-refused", "was refused - did you specify the right host or port"),
  report("api-server-refused", "connection refused", toApiServer),
  report(
    "api-server-unreachable",
    ["i/o timeout", "no route to host", "TLS handshake timeout", "no such host", "Client.Timeout exceeded", ": EOF"],
    toApiServer,
  ),
  report("api-server-unreachable", "Unable to connect to the server", atApiServer),
  report("api-server-not-ready", ["readyz check failed", "healthz check failed", "livez check failed"]),
  report("api-server-not-ready", "Error from server (ServiceUnavailable)"),
  // rancher/rke2#4907 and #5570
  report(
    "server-waiting",
    ["Waiting for API server to become available", "Pod for * not synced", "; server is not ready"],
    { endedBy: ["component-ready"] },
  ),
  // siderolabs/talos, pkg/cluster/check/default.go, and its report 8955
  report("talos-waiting", ["[talos] controller failed", 'task startAllServices * to be "up"'], {
    endedBy: ["component-ready"],
  }),
  report("talos-waiting", ["waiting for all control plane", "waiting for all k8s nodes"], { with: /: (?!OK|\.\.\.)/ }),
  report("pod-network-not-ready", "Container runtime network not ready"),
  report("component-ready", ["Started kubelet", "Serving securely on", "is up and running"], {
    with: /\] "?(?:Started kubelet"?$|Serving securely on)|(?:k3s|rke2) is up and running/,
  }),
  report("api-server-reached", ["uccessfully registered node", "uccessfully acquired lease"]),
];
