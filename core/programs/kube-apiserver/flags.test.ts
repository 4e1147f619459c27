import { describe, expect, it } from "vitest";
import { parseFlags } from "./flags.ts";

/** As kubeadm writes them for a stacked etcd (cmd/kubeadm/app/phases/controlplane/manifests.go). */
const KUBEADM = [
  ...[
    "--advertise-address=10.0.0.1",
    "--allow-privileged=true",
    "--authorization-mode=Node,RBAC",
    "--client-ca-file=/etc/kubernetes/pki/ca.crt",
    "--enable-admission-plugins=NodeRestriction",
    "--enable-bootstrap-token-auth=true",
  ],
  ...[
    "--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt",
    "--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt",
    "--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key",
    "--etcd-servers=https://127.0.0.1:2379",
  ],
  ...[
    "--kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt",
    "--kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key",
    "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
  ],
  ...[
    "--proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt",
    "--proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key",
    "--requestheader-allowed-names=front-proxy-client",
    "--requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt",
  ],
  ...[
    "--requestheader-extra-headers-prefix=X-Remote-Extra-",
    "--requestheader-group-headers=X-Remote-Group",
    "--requestheader-username-headers=X-Remote-User",
    "--secure-port=6443",
    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
  ],
  ...[
    "--service-account-key-file=/etc/kubernetes/pki/sa.pub",
    "--service-account-signing-key-file=/etc/kubernetes/pki/sa.key",
    "--service-cluster-ip-range=10.96.0.0/12",
    "--tls-cert-file=/etc/kubernetes/pki/apiserver.crt",
    "--tls-private-key-file=/etc/kubernetes/pki/apiserver.key",
  ],
];

describe("kube-apiserver's flags", () => {
  it("accepts kubeadm's flags, with no notice", () => {
    const flags = parseFlags(KUBEADM);
    expect(flags["service-account-issuer"]).toBe("https://kubernetes.default.svc.cluster.local");
    expect(flags.unheeded).toEqual([]);
  });

  it("allows repeating list flags", () => {
    expect(
      parseFlags(["--service-account-key-file=a", "--service-account-key-file", "b"])["service-account-key-file"],
    ).toBe("a,b");
    expect(parseFlags(["--secure-port=1", "--secure-port=2"])["secure-port"]).toBe("2");
  });

  it("rejects invalid flags with pflag's messages", () => {
    expect(() => parseFlags(["--data-dir=/x"])).toThrow("unknown flag: --data-dir");
    expect(() => parseFlags(["--constructor=x"])).toThrow("unknown flag: --constructor");
    expect(() => parseFlags(["--etcd-servers"])).toThrow("flag needs an argument: --etcd-servers");
    expect(() => parseFlags(["--secure-port=x"])).toThrow('invalid argument "x" for "--secure-port" flag');
    expect(() => parseFlags(["--profiling=maybe"])).toThrow('invalid argument "maybe" for "--profiling" flag');
  });
});
