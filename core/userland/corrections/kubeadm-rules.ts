/** Rules for hosts whose control plane runs as static pods and therefore has no systemd units. */
import { programOf, type Rule } from "./correction.ts";

const PODS = ["etcd", "kube-apiserver"] as const;
const VERBS = /^(start|stop|restart|status|kill|is-active|reload-or-restart|try-restart)$/;

export const staticPods: Rule = {
  name: "systemctl on a static pod",
  apply(command, facts) {
    const program = programOf(command);
    if (!facts.staticPods || (program !== "systemctl" && program !== "service")) return undefined;
    const names = command.words.slice(1).map((word) => word.replace(/\.service$/, ""));
    const verb = names.find((word) => VERBS.test(word));
    if (verb === undefined) return undefined;
    const pod = PODS.find((one) => names.some((name) => name === one || (name.length >= 6 && one.startsWith(name))));
    if (pod === undefined || facts.units.includes(pod)) return undefined;
    const manifest = `/etc/kubernetes/manifests/${pod}.yaml`;
    if (verb === "start" || verb === "stop" || verb === "restart") {
      const out = `mv ${manifest} /etc/kubernetes/`;
      const back = `mv /etc/kubernetes/${pod}.yaml /etc/kubernetes/manifests/`;
      return {
        answered: true,
        followUp: { kind: "static-pod", pod, verb },
        remark: `${pod} is not a systemd unit on this host: the kubelet runs it from ${manifest}. Ran instead: ${{ start: back, stop: out, restart: `${out}, then moved it back after the pod stopped` }[verb]}`,
      };
    }
    return {
      remark: `${pod} is not a systemd unit on this host: the kubelet runs it from ${manifest}. To stop it, run mv ${manifest} /etc/kubernetes/; to start it, move the file back; to inspect it, use crictl ps and journalctl -u kubelet`,
    };
  },
};
