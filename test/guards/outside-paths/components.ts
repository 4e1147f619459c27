/** Script lines that give a path to the kubelet, the scheduler, the controller manager and HAProxy. */
import type { ComponentProgram } from "../../../core/hosts/control-plane/flags.ts";
import { isBoolean, namesOf, settingOf } from "../../../core/kubernetes/settings/index.ts";
import { PKI, quoted, valuesOf, withEachValue, written } from "./script.ts";

/** Leaves out the flags without effect that take a boolean, a number or a duration. */
function flagsOf(program: ComponentProgram): string[] {
  const isNumeric = /-(period|frequency|interval|timeout|ttl|qps|burst|size|threshold|syncs|limit)\b/;
  return namesOf(program).flatMap((name) => {
    const setting = settingOf(program, name)!;
    const isSkipped = setting.effect !== "works" && (isBoolean(setting) || isNumeric.test(name));
    return name.startsWith("--") && !isSkipped ? name.slice(2) : [];
  });
}

const SCHEDULER_CONFIG = {
  apiVersion: "kubescheduler.config.k8s.io/v1",
  kind: "KubeSchedulerConfiguration",
  clientConnection: { kubeconfig: "/etc/kubernetes/scheduler.conf" },
};
const KUBELET_CONFIG = {
  apiVersion: "kubelet.config.k8s.io/v1beta1",
  kind: "KubeletConfiguration",
  authentication: { x509: { clientCAFile: `${PKI}/ca.crt` } },
  ...{ staticPodPath: "/etc/kubernetes/manifests", containerRuntimeEndpoint: "", resolvConf: "", podLogsDir: "" },
  ...{ tlsCertFile: "", tlsPrivateKeyFile: "", volumePluginDir: "", staticPodURL: "" },
};
const POD = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "outside", namespace: "default", uid: "1" },
  spec: {
    containers: [
      {
        name: "main",
        image: "nginx",
        workingDir: "/",
        terminationMessagePath: "/message",
        volumeMounts: [{ name: "data", mountPath: "/data", subPath: "part" }],
      },
    ],
    volumes: [{ name: "data", hostPath: { path: "/tmp/volume", type: "DirectoryOrCreate" } }],
  },
};
const HAPROXY = ["bind %", "bind 127.0.0.1:3391\nserver a %", "bind 127.0.0.1:3391 ssl crt %", "errorfile 503 %"];

/** They run in the lab's process, and read their files as they start. */
const BRIEFLY = 'briefly() { fresh; timeout -s KILL 0.05 "$@" > /tmp/log 2>&1 < /dev/null; echo "ran $?"; }';
const KUBELET = `kubelet_with() {
  fresh; echo "KUBELET_EXTRA_ARGS=$1" > /etc/default/kubelet
  systemctl restart kubelet; echo "ran $?"
}`;

export function components(path: string): string[] {
  // A pod's names become parts of paths, so they also get a path that climbs.
  const pods = [...valuesOf(path), `${"../".repeat(20)}${path}`].flatMap((value) => withEachValue(POD, value));
  return [
    BRIEFLY,
    KUBELET,
    "mkdir -p /etc/default; fresh",
    ...pods.map((pod, at) =>
      written(`/etc/kubernetes/manifests/outside-${at}.yaml`, pod).replace(
        '"name":"outside"',
        `"name":"outside-${at}"`,
      ),
    ),
    "until crictl ps | grep -q outside; do sleep 0.1; done; systemctl restart kubelet",
    "rm /etc/kubernetes/manifests/outside-*",
    ...valuesOf(path).flatMap((value) => [
      ...(["kube-scheduler", "kube-controller-manager"] as const).flatMap((program) =>
        flagsOf(program).map(
          (flag) =>
            `briefly ${program} --kubeconfig=/etc/kubernetes/admin.conf --secure-port=7444 ${quoted(`--${flag}=${value}`)}`,
        ),
      ),
      ...withEachValue(SCHEDULER_CONFIG, value).map(
        (config) => `${written("/tmp/config.yaml", config)}; briefly kube-scheduler --config=/tmp/config.yaml`,
      ),
      ...HAPROXY.flatMap((line) => [line.replace("%", value), line.replace("%", `unix@${value}`)]).map(
        (line) => `echo ${quoted(`listen a\n${line}`)} > /tmp/haproxy.cfg; briefly haproxy -f /tmp/haproxy.cfg`,
      ),
    ]),
    ...valuesOf(path).flatMap((value) => [
      ...flagsOf("kubelet").map((flag) => `kubelet_with ${quoted(`--${flag}=${value}`)}`),
      ...withEachValue(KUBELET_CONFIG, value).map(
        (config) => `${written("/tmp/config.yaml", config)}; kubelet_with --config=/tmp/config.yaml`,
      ),
    ]),
  ];
}
