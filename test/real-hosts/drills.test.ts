/**
 * Pastes the reference solutions of three drills on real kubeadm hosts, and observes what the cluster does afterward.
 * The drills' setup scripts need the lab, so each test prepares the same situation by other means.
 */
import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { expiredCopy } from "../../core/base/tls/expired-copy.ts";
import { solutionOf } from "../../core/drills/format/drill.ts";
import { solutionSteps } from "../../core/drills/format/solution-steps.ts";
import { endpointOn, haproxyConfig } from "../../core/hosts/apiserver/load-balancer.ts";
import { library } from "../drills/verify-solution.ts";
import { INTERACTIVE_BASH, OpenShell } from "../rehearsal/runbook-harness/open-shell.ts";
import { describeOnRealHosts, type RealHosts } from "./real-hosts.ts";
import { LIMIT_MS } from "./runbook-operator.ts";

const PKI = "/etc/kubernetes/pki";
const PEM = "/var/lib/kubelet/pki/kubelet-client-current.pem";
const NAME = "api.shop.test";
const ENDPOINT = `https://${NAME}:6443`;
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/;
const YEAR_S = 360 * 86_400;

/**
 * Pastes each step on the first host.
 * @param names the real hosts that play m1, m2 and so on
 * @returns all output, and the commands of the steps that failed
 */
async function pasteReference(
  hosts: RealHosts,
  drill: string,
  names: readonly string[],
): Promise<{ output: string; failed: string[] }> {
  const places = names.map((name, at) => {
    const address = hosts.address(name);
    return { host: `m${at + 1}`, address, clientUrl: `https://${address}:2379`, peerUrl: `https://${address}:2380` };
  });
  const script = solutionOf(library.read(drill, 1, places), "reference")
    .script.replaceAll(/\bm(\d)\b/g, (_, number: string) => names[Number(number) - 1]!)
    .replace('"$join"', '"$join --ignore-preflight-errors SystemVerification"');
  const shell = new OpenShell(hosts.spawnShell(names[0]!));
  const result = { output: "", failed: [] as string[] };
  try {
    await shell.paste(`exec ${INTERACTIVE_BASH.join(" ")}\nPS1= PS2=; cd`);
    for (const { commands } of solutionSteps(script)) {
      process.stdout.write(`${names[0]!}# ${commands}\n`);
      // Otherwise ssh would read the rest of the paste.
      const { status, stdout, stderr } = await shell.paste(`{\n${commands}\n} < /dev/null`);
      process.stdout.write(`${(stdout + stderr).trimEnd().replace(/^/gm, "    ")}\n`);
      result.output += stdout + stderr;
      if (status !== 0) result.failed.push(commands.trim());
    }
  } finally {
    shell.close();
  }
  return result;
}

/** Creates a Deployment in `shop`, and waits until its pod runs. Only the worker accepts pods. */
async function deploy(hosts: RealHosts, from: string, name: string): Promise<void> {
  const image = (await hosts.run("w1", "ctr -n k8s.io images list -q | grep /pause:")).trim();
  const create = `kubectl create deployment ${name} --image ${image} --dry-run=client -o yaml`;
  await hosts.until(from, `kubectl create namespace shop --dry-run=client -o yaml | kubectl apply -f -`);
  await hosts.until(from, `${create} | kubectl -n shop apply -f -`);
  await hosts.until(from, `kubectl -n shop rollout status deployment ${name} --timeout=20s`);
  expect(await hosts.until(from, `kubectl -n shop get pods -l app=${name} -o jsonpath={..nodeName}`)).toBe("w1");
}

/** The hosts share the computer's clock, so their certificates get past dates instead. The CAs keep their dates. */
async function expireCertificates(hosts: RealHosts): Promise<void> {
  const read = async (file: string): Promise<Buffer> => Buffer.from(await hosts.run("cp1", `cat ${PKI}/${file}`));
  const authorities: { crt: Buffer; key: Buffer }[] = [];
  for (const name of ["ca", "etcd/ca", "front-proxy-ca"])
    authorities.push({ crt: await read(`${name}.crt`), key: await read(`${name}.key`) });
  const expired = (pem: string): string => {
    const certificate = new X509Certificate(pem);
    const ca = authorities.find(({ crt }) => certificate.checkIssued(new X509Certificate(crt)));
    return ca === undefined || certificate.ca
      ? pem
      : expiredCopy(Buffer.from(pem), ca.crt, ca.key, new Date()).toString();
  };
  for (const host of ["cp1", "w1"]) {
    await hosts.run(host, "systemctl stop kubelet");
    await hosts.run(
      host,
      "cd /var/lib/kubelet/pki && openssl x509 -in kubelet.crt -key kubelet.key -days -1 -out expired && mv expired kubelet.crt",
    );
    const files = await hosts.run(
      host,
      `find /etc/kubernetes /var/lib/kubelet/pki /root -type f -regextype egrep -regex '.*(\\.(crt|pem|conf)|kube/config)'`,
    );
    for (const file of files.trim().split("\n")) {
      const text = (await hosts.run(host, `cat ${file}`))
        .replace(CERTIFICATE, expired)
        .replace(/(?<=client-certificate-data: )\S+/, (data) => btoa(expired(atob(data))));
      await hosts.run(host, `echo ${btoa(text)} | base64 -d > ${file}`);
    }
  }
}

describeOnRealHosts(
  "the reference solutions of drills",
  (hosts) => {
    it(
      "off-for-a-year: both kubelets get a certificate through a CSR, and a new pod runs",
      { timeout: LIMIT_MS },
      async () => {
        await deploy(hosts, "cp1", "web");
        const token = (await hosts.run("cp1", "kubectl -n shop create token default")).trim();
        // After a year, the requests and the bootstrap tokens would be gone.
        await hosts.run("cp1", "kubectl delete csr --all");
        await hosts.run(
          "cp1",
          "kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token",
        );
        await expireCertificates(hosts);
        for (const host of ["cp1", "w1"]) await hosts.powerOff(host);
        for (const host of ["cp1", "w1"]) {
          await hosts.powerOn(host);
          await hosts.until(host, "journalctl -b -u kubelet | grep -q 'bootstrap-kubelet.conf: no such file'");
        }
        expect(await hosts.run("cp1", "crictl ps -q")).toBe("");

        const { output, failed } = await pasteReference(hosts, "off-for-a-year", ["cp1", "w1"]);
        expect(failed).toEqual(["kubectl get nodes"]);
        expect(output).toMatch(/bootstrap client certificate in \S+ is expired/);
        expect(output).toMatch(/kubelet-client-current\.pem -> \/var\/lib\/kubelet\/pki\/kubelet-client-[\d-]+\.pem/);

        await deploy(hosts, "cp1", "after-a-year");
        expect(await hosts.run("cp1", "kubeadm certs check-expiration")).not.toContain("<invalid>");
        expect(
          await hosts.run(
            "cp1",
            `kubectl --kubeconfig /dev/null -s https://${hosts.address("cp1")}:6443 --certificate-authority ${PKI}/ca.crt --token ${token} auth whoami`,
          ),
        ).toContain("system:serviceaccount:shop:default");
        const issued = await hosts.run("cp1", "kubectl get csr -o jsonpath={..status.certificate}");
        for (const host of ["cp1", "w1"]) {
          expect(issued.split(" ").map(atob)).toContain(await hosts.run(host, `openssl x509 -in ${PEM}`));
          await hosts.run(host, `openssl x509 -noout -checkend ${YEAR_S} -in ${PEM}`);
          expect(await hosts.run(host, "cat /etc/kubernetes/kubelet.conf")).toContain(`client-certificate: ${PEM}`);
        }
        // The debrief says that the expired serving certificate does no harm.
        await hosts.run("w1", "! openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet.crt");
        await hosts.run("cp1", "kubectl -n shop logs deployment/after-a-year");
      },
    );

    it(
      "grow-control-plane: the administrator and the worker keep working without cp1",
      { timeout: LIMIT_MS },
      async () => {
        const names = ["cp1", "cp2", "cp3", "w1", "w2"];
        await deploy(hosts, "cp1", "web");
        for (const host of names) await hosts.run(host, `echo ${hosts.address("w2")} ${NAME} >> /etc/hosts`);
        await hosts.run("w2", "systemctl unmask haproxy && systemctl disable --now kubelet && mkdir -p .kube");
        await hosts.run("cp1", "scp .kube/config w2:.kube/");
        // Its pods cannot start without an image, but the solution can change its ConfigMap.
        await hosts.run("cp1", "kubeadm init phase addon kube-proxy --kubernetes-version $(kubeadm version -o short)");
        const container = "crictl ps -q --label io.kubernetes.pod.namespace=shop | sort";
        const containers = await hosts.run("w1", container);

        const { output, failed } = await pasteReference(hosts, "grow-control-plane", names);
        expect(failed).toEqual([`kubectl --server ${ENDPOINT} get nodes`]);
        expect(output).toContain(`not ${NAME}`);
        expect(await hosts.run("w1", container)).toBe(containers);
        for (const host of ["cp1", "cp2", "cp3"]) {
          for (const name of [NAME, hosts.address("w2")])
            await hosts.until("w2", `kubectl -s https://${host}:6443 --tls-server-name ${name} get --raw /readyz`);
          const servers = await hosts.run(host, "cd /etc/kubernetes; grep -h server: {admin,kubelet,scheduler}.conf");
          const own = `https://${hosts.address(host)}:6443`;
          expect(servers.match(/https\S+/g)).toEqual([ENDPOINT, own, own]);
        }
        for (const place of ["kube-public cluster-info", "kube-system kube-proxy"])
          expect(await hosts.run("w2", `kubectl get configmap -o yaml -n ${place}`)).toContain(`server: ${ENDPOINT}`);

        await hosts.powerOff("cp1");
        await deploy(hosts, "w2", "without-cp1");
        await hosts.until("w2", "kubectl -n shop logs deployment/without-cp1");
      },
    );
  },
  { controlPlanes: ["cp1"], workers: ["w1"], emptyHosts: ["cp2", "cp3", "w2"], endpoint: "" },
);

describeOnRealHosts(
  "the reference solution of movable-endpoint",
  (hosts) => {
    it(
      "keeps kubectl and the workers working without HAProxy on w1, and without w1",
      { timeout: LIMIT_MS },
      async () => {
        const names = ["cp1", "cp2", "cp3", "w1", "w2"];
        const config = haproxyConfig(endpointOn("w1"), names.slice(0, 3));
        for (const host of ["w1", "w2"]) await hosts.run(host, "systemctl unmask haproxy && systemctl enable haproxy");
        await hosts.run("w1", `echo ${btoa(config)} | base64 -d > /etc/haproxy/haproxy.cfg; systemctl restart haproxy`);
        for (const host of names)
          await hosts.run(host, `sed -i 's/.* ${NAME}$/${hosts.address("w1")} ${NAME}/' /etc/hosts`);
        // The computer's load balancer must not keep a kubelet's connection alive.
        for (const host of ["w1", "w2"]) await hosts.run(host, "systemctl restart kubelet");

        const { output, failed } = await pasteReference(hosts, "movable-endpoint", names);
        expect(failed).toEqual([]);
        expect(output.match(/ 10\.77\.0\.100\/32/g)).toHaveLength(1);

        const hasAddress = (host: string): Promise<string> => hosts.until(host, "ip address | grep -w 10.77.0.100");
        const recovers = async (workers: readonly string[]): Promise<void> => {
          const since = new Date().toISOString();
          await hasAddress("w2");
          for (const worker of workers) {
            const renewal = `kubectl --request-timeout=2s -n kube-node-lease get lease ${worker} -o jsonpath={.spec.renewTime}`;
            await hosts.until("cp1", `[[ $(${renewal}) > ${since} ]]`);
          }
          process.stdout.write(`recovered in ${(Date.now() - Date.parse(since)) / 1000} s\n`);
        };
        await hosts.run("w1", "systemctl stop haproxy");
        await recovers(["w1", "w2"]);
        await hosts.run("w1", "systemctl start haproxy");
        await hasAddress("w1");
        await hosts.powerOff("w1");
        await recovers(["w2"]);
      },
    );
  },
  { controlPlanes: ["cp1", "cp2", "cp3"], workers: ["w1", "w2"], emptyHosts: [], endpoint: `${NAME}:6443` },
);
