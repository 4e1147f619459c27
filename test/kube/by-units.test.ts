/** Sets up a control plane from downloaded binaries and systemd units, on renamed hosts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { LEADS } from "../../core/contract/control-plane/components.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

describe.skipIf(!isBuilt)("a control plane without kubeadm (npm run build)", () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  beforeAll(async () => {
    await hosts.start(2);
    expect(await typed(readFileSync(join(import.meta.dirname, "by-units.sh"), "utf8"))).toBe("");
  });
  // Some tests restart etcd, the API server or the lab.
  beforeEach(() => expect.poll(() => typed("kubectl get --raw /readyz"), { timeout: 120_000 }).toBe("ok"));
  afterAll(() => hosts.close());

  it("schedules a pod on its worker, and keeps Secrets encrypted", async () => {
    await typed("kubectl create deployment web --image nginx; kubectl rollout status deployment web --timeout 120s");
    expect(
      await typed("kubectl get pods -l app=web -o jsonpath='{.items[*].spec.nodeName} {.items[*].status.phase}'"),
    ).toBe("worker-1 Running");
    expect(await typed("kubectl get lease -n kube-system kube-scheduler -o jsonpath='{.spec.holderIdentity}'")).toMatch(
      /^control-1_/,
    );
    const leading = (): string[] =>
      hosts.lab.snapshot().state.services.flatMap(({ name, detail }) => (detail === LEADS ? [name] : []));
    await expect.poll(() => leading().sort()).toEqual(["kube-controller-manager", "kube-scheduler"]);
    expect(
      await typed("kubectl create secret generic s --from-literal a=b; etcdctl get /registry/secrets/default/s"),
    ).toContain("k8s:enc:aescbc:v1:key1:");
    expect(await typed("etcdctl member list")).toMatch(/, started, control-1, /);
  });

  it("reaches its plaintext etcd at an http:// endpoint", async () => {
    expect(await typed("etcdctl --endpoints http://127.0.0.1:2379 put plain text 2>&1")).toBe("OK\n");
    expect(await typed("etcdctl --endpoints=http://control-1:2379 get plain 2>&1", "m2")).toBe("plain\ntext\n");
  });

  it("does not start etcd on an unused address of the lab's subnet", async () => {
    const script = `url=http://$(hostname -i | sed 's/[0-9]*$/50/'):12379
      etcd --data-dir moved --listen-peer-urls http://127.0.0.1:12380 --{listen,advertise}-client-urls=$url`;
    expect(await typed(script)).toMatch(/\.50:12379: bind: cannot assign requested address[^]*\(status 1\)$/);
  });

  it("reads logs from a kubelet whose tlsCertFile it verifies, whatever nsCertType says", async () => {
    const made = await typed(`set -e
      openssl req -new -key worker.key -subj /CN=worker-1 | openssl x509 -req -CA ca.crt -CAkey ca.key -out serving.crt \\
        -extfile <(echo subjectAltName=DNS:worker-1,IP:$IP2; echo nsCertType=client)
      scp ca.crt serving.crt worker.key m2:
      echo '{kind: KubeletConfiguration, apiVersion: kubelet.config.k8s.io/v1beta1, tlsCertFile: serving.crt,
        tlsPrivateKeyFile: worker.key, authentication: {x509: {clientCAFile: ca.crt}}}' | ssh m2 'cat > kubelet.yaml'
      add() { ssh $1 "sed -i '/^ExecStart/s#\\$# $3#' /etc/systemd/system/$2.service; systemctl daemon-reload; systemctl restart $2"; }
      kubectl run talker --image nginx > /dev/null
      add m2 kubelet '--config /root/kubelet.yaml'
      add m1 kube-apiserver '--kubelet-certificate-authority /root/ca.crt --kubelet-client-certificate /root/admin.crt --kubelet-client-key /root/admin.key'`);
    expect(made).toBe("");
    await expect
      .poll(() => typed("kubectl get --raw /api/v1/nodes/worker-1/proxy/healthz"), { timeout: 120_000 })
      .toBe("ok");
    await expect.poll(() => typed("kubectl logs talker > /dev/null"), { timeout: 120_000 }).toBe("");
    // curl uses OpenSSL, which does read nsCertType
    expect(await typed("curl -sS --cacert ca.crt https://worker-1:10250/healthz")).toMatch(
      /unsuitable certificate purpose/,
    );
  });

  it("reports why a scheduler does not start", async () => {
    expect(await typed("kube-scheduler --config none.yaml")).toMatch(
      /open none.yaml: no such file or directory[^]*\(status 1\)$/,
    );
    expect(await typed("kube-scheduler --config encryption.yaml")).toMatch(
      /no kind \\"EncryptionConfig\\" is registered/,
    );
  });

  // the Kubernetes cfssl guide creates such a certificate: OpenSSL treats it as self-signed, but Go does not
  it("trusts a server or client certificate that has the same subject as its CA", async () => {
    const made = await typed(`set -e
      openssl ecparam -name prime256v1 -genkey -noout -out namesake-key.pem
      openssl req -new -key namesake-key.pem -subj /CN=ca | openssl x509 -req -CA ca.crt -CAkey ca.key -out namesake.pem \\
        -extfile <(echo subjectAltName=DNS:control-1.lab.test; echo authorityKeyIdentifier=none)
      sed -i 's#--tls-cert-file [^ ]* --tls-private-key-file [^ ]*#--tls-cert-file /root/namesake.pem --tls-private-key-file /root/namesake-key.pem#' \\
        /etc/systemd/system/kube-apiserver.service
      systemctl daemon-reload; systemctl restart kube-apiserver`);
    expect(made).toBe("");
    await expect
      .poll(() => typed("cfssl certinfo -domain control-1.lab.test:6443 | jq -r .subject.common_name"))
      .toBe("ca\n");
    const asNamesake =
      "--kubeconfig /dev/null -s https://control-1.lab.test:6443 --certificate-authority ca.crt --client-certificate namesake.pem --client-key namesake-key.pem";
    await expect.poll(() => typed(`kubectl ${asNamesake} auth whoami`)).toMatch(/^Username +ca$/m);
    expect(await typed("cat admin.kubeconfig | KUBECONFIG=/dev/stdin kubectl auth whoami")).toMatch(
      /^Username +admin$/m,
    );
    // the controllers, scheduler and kubelet reconnect
    expect(
      await typed(
        "kubectl create deployment later --image nginx; kubectl rollout status deployment later --timeout 120s",
      ),
    ).toMatch(/successfully rolled out\n$/);
    expect(await typed("curl -sS --cacert ca.crt https://control-1.lab.test:6443/readyz")).toMatch(
      /self-signed certificate[^]*\(status 60\)$/,
    );
  });

  it("stores a cfssl key in a Secret unchanged, with a PEM label that OpenSSL does not know", async () => {
    const output = await typed(`
      echo '{"CN": "edwards", "key": {"algo": "ed25519"}}' | cfssl gencert -ca ca.crt -ca-key ca.key - 2> /dev/null | cfssljson -bare edwards
      kubectl create secret tls edwards --cert edwards.pem --key edwards-key.pem 2>&1
      kubectl get secret edwards -o json | jq -r '.data["tls.key"]' | base64 -d | cmp - edwards-key.pem`);
    expect(output).toBe("secret/edwards created\n");
  });

  it("etcd rejects a client whose certificate cfssl has revoked", async () => {
    const output = await typed(`
      for name in server ann bob; do echo "{\\"CN\\": \\"$name\\"}" | cfssl gencert -ca ca.crt -ca-key ca.key -hostname 127.0.0.1 - | cfssljson -bare $name; done
      cfssl certinfo -cert bob.pem | jq -r .serial_number | cfssl gencrl - ca.crt ca.key | base64 -d > revoked.crl
      etcd --data-dir strict --listen-peer-urls http://127.0.0.1:12380 --{listen,advertise}-client-urls=https://127.0.0.1:12379 \\
        --cert-file server.pem --key-file server-key.pem --trusted-ca-file ca.crt --client-crl-file revoked.crl 2> strict.log &
      as() { etcdctl --endpoints https://127.0.0.1:12379 --cacert ca.crt --cert $1.pem --key $1-key.pem "\${@:2}"; }
      until as ann put a 1; do sleep 0.2; done
      as bob put a 2 --command-timeout 1s || grep -o -m1 'transport: certificate serial [0-9a-f]* revoked' strict.log
      kill %1; wait`);
    expect(output).toMatch(/^OK\ntransport: certificate serial \w+ revoked\n$/);
  });

  it("lets the UI stop and start its member through the unit, and finds its log and data", async () => {
    const host = hosts.lab.machine("m1");
    expect(host.dataDirectory()).toBe("/var/lib/by-hand");
    expect((await host.memberLog.read("etcd.service")).some(({ text }) => text.includes('"name":"control-1"'))).toBe(
      true,
    );
    await host.stopMember();
    expect(await typed("systemctl is-active etcd")).toBe("inactive\n(status 3)");
    await host.startMember();
    expect(await typed("systemctl is-active etcd")).toBe("active\n");
  });

  it("keeps the persistent host name, not the transient one", async () => {
    expect(await typed("hostname for-now; hostname", "m2")).toBe("for-now\n");
    await typed("fault power-off m2; fault heal");
    await expect.poll(() => typed("hostname", "m2")).toBe("worker-1\n");
    await hosts.openAfter(0);
    onTestFinished(() => hosts.lab.start());
    expect(await typed("hostname -f")).toBe("control-1.lab.test\n");
    expect(await typed("systemctl cat kubelet | grep -c kubeadm", "m2")).toBe("0\n(status 1)");
  });
});
