/** Tests one kubeadm host with YAML saved by other editors, and with commands and versions from guides for etcd 3.5. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { ETCD_RELEASES } from "../../core/base/platform/etcd-versions.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { TerminalSession } from "../../core/userland/terminal-session.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";

const etcdProgram = process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd");
const WAIT = { timeout: 120_000, interval: 300 };
const ETCD = ETCD_RELEASES["3.6"];

/** As PowerShell 5's `>` writes it. */
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
const withCr = (text: string): Buffer => Buffer.from(`# a comment\n${text}`.replaceAll("\n", "\r"));
const ENCODINGS = [
  ["utf16", utf16],
  ["cr", withCr],
] as const;

describe.skipIf(!existsSync(etcdProgram))("a kubeadm host (npm run build)", { timeout: 240_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-guides-"));
  let lab: Lab;
  const real = (path: string): string => lab.machine("m1").files.real(path);

  async function run(line: string): Promise<{ readonly out: string; readonly err: string }> {
    const terminal = new CapturingTerminal();
    await runScript(line, { world: lab.world, host: lab.world.host("m1")!, terminal }, AbortSignal.timeout(120_000));
    return { out: terminal.stdout.toString(), err: terminal.stderr.toString() };
  }
  const output = async (line: string): Promise<string> => (await run(`{ ${line}; } 2>&1`)).out;
  const remarks = (text: string): string[] => text.split("\n").filter((line) => line.startsWith("lab: "));

  beforeAll(async () => {
    lab = await createLab({
      directory: join(directory, "lab"),
      name: "guides",
      members: 1,
      shape: {
        voters: 1,
        learners: 0,
        spare: 0,
        tls: true,
        auth: false,
        etcd: "3.6",
        flags: "3.6",
        flavour: "kubeadm",
        kubernetes: true,
        kubernetesVersion: "1.36",
      },
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram,
      // without a PATH, the lab's own kubectl runs
      programs: withInstalledPrograms({ env: {}, platform: process.platform }),
    });
    lab.start();
    expect(await lab.whenFounded(200_000)).toBe(true);
  }, 240_000);
  afterAll(async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  }, 60_000);

  describe.each(ENCODINGS)("with YAML in %s", (name, encode) => {
    it("kubectl reads manifests, standard input, patches and a kubeconfig", async () => {
      writeFileSync(
        real("/root/map.yaml"),
        encode(`apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  colour: grün\n`),
      );
      writeFileSync(real("/root/patch.yaml"), encode("data:\n  size: large\n"));
      writeFileSync(real("/root/admin.conf"), encode(readFileSync(real("/etc/kubernetes/admin.conf"), "utf8")));
      const script = `export KUBECONFIG=admin.conf; kubectl create -f map.yaml; kubectl patch cm ${name} --patch-file patch.yaml; kubectl get -f - -o jsonpath={.data} < map.yaml`;
      expect(await output(script)).toBe(
        `configmap/${name} created\nconfigmap/${name} patched\n{"colour":"grün","size":"large"}`,
      );
      expect(await output("kubeadm token create --kubeconfig admin.conf")).toMatch(/^\w{6}\.\w{16}$/m);
    });

    it("the kubelet reads a static pod", async () => {
      const pod = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n  - name: web\n    image: nginx\n`;
      writeFileSync(real(`/etc/kubernetes/manifests/${name}.yaml`), encode(pod));
      await expect.poll(() => output("kubectl get pods -o name"), WAIT).toContain(`pod/${name}-m1`);
    });

    it("etcd reads its config file", async () => {
      writeFileSync(real("/root/etcd.conf.yml"), encode("heartbeat-interval: 777\n"));
      expect(await output("etcd --config-file etcd.conf.yml")).toContain("--heartbeat-interval[777ms]");
    });
  });

  it("kubeadm reads a config file with CR line ends, and refuses UTF-16 as the real one does", async () => {
    const config = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nimageRepository: images.test\n";
    writeFileSync(real("/root/kubeadm.yaml"), withCr(config));
    expect(await output("kubeadm config images list --config kubeadm.yaml")).toContain("images.test/kube-apiserver");
    writeFileSync(real("/root/kubeadm.yaml"), utf16(config));
    expect(await output("kubeadm config images list --config kubeadm.yaml")).toContain(
      "yaml: incomplete UTF-16 character",
    );
  });

  it("etcdctl snapshot restore and status work, and one line says that the real tool no longer has them", async () => {
    const pki = "/etc/kubernetes/pki/etcd";
    const saved = await run(
      `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save backup.db; etcdutl snapshot status backup.db`,
    );
    expect(remarks(saved.err)).toEqual([]);
    const { out, err } = await run(
      "etcdctl -w fields snapshot status backup.db; etcdctl --data-dir restored snapshot restore backup.db; ls restored",
    );
    expect(out).toMatch(/"Revision"[^]*\nmember\n$/);
    expect(remarks(err)).toEqual(
      ["status", "restore"].map(
        (verb) =>
          `lab: the real etcdctl 3.6 no longer has "snapshot ${verb}"; outside the lab, use "etcdutl snapshot ${verb}"`,
      ),
    );
  });

  it("a shell in the etcd pod runs without the host's tools, and the forms in its note work", async () => {
    const { out, err } = await run(
      "kubectl -n kube-system exec etcd-m1 -- sh -c 'ETCDCTL_API=3 etcdctl version; jq --version; ls /bin'",
    );
    expect(out).toMatch(/^etcdctl version: 3\.6/);
    expect(err).toMatch(/jq: command not found\n.*ls: command not found\n/);
    expect(remarks(err)).toEqual([expect.stringContaining('exec: "sh": executable file not found in $PATH')]);
    for (const form of remarks(err)[0]!.split("shell: ")[1]!.split(", or "))
      expect(await run(form)).toEqual({ out, err: "" });
  });

  it("an interactive shell in the etcd pod has the same note and the same programs", async () => {
    let screen = "";
    const session = new TerminalSession({
      world: lab.world,
      host: lab.world.host("m1")!,
      columns: 400,
      rows: 24,
      onOutput: (data) => (screen += data),
      onEnd: () => undefined,
    });
    onTestFinished(() => session.close());
    session.start();
    session.write("kubectl -n kube-system exec -it etcd-m1 -- sh\r");
    await expect.poll(() => screen, WAIT).toMatch(/has no shell[^]*# /);
    session.write("kubeadm version; etcdutl version\r");
    await expect.poll(() => screen, WAIT).toMatch(/kubeadm: command not found[^]*etcdutl version: 3\.6/);
    expect(screen.match(/has no shell/g)).toHaveLength(1);
  });

  it("the kubelet starts with a flag that its release has removed, and one line says that the real one would not", async () => {
    const { err } = await run(`echo KUBELET_EXTRA_ARGS=--pod-infra-container-image=pause > /etc/default/kubelet
      systemctl restart kubelet; until curl -sf localhost:10248/healthz; do sleep 0.2; done; rm /etc/default/kubelet`);
    expect(remarks(err)).toEqual([
      expect.stringMatching(
        /^lab: on m1, --pod-infra-container-image .* the real kubelet v1\.36\.7 would refuse to start/,
      ),
    ]);
  });

  it("a download of 3.5 runs, and one line says which version runs in its place", async () => {
    const { out, err } =
      await run(`curl -sL https://github.com/etcd-io/etcd/releases/download/v3.5.21/etcd-v3.5.21-linux-amd64.tar.gz | tar xz
      ./etcd-v3.5.21-linux-amd64/etcd --version | head -1`);
    expect({ out, err }).toEqual({
      out: `etcd Version: ${ETCD}\n`,
      err: `lab: etcd 3.5.21 is not available in the lab: the programs in this archive run as ${ETCD}\n`,
    });
  });

  it("an image tag of 3.5 runs and its log says which version runs in its place; a flag without effect causes one warning", async () => {
    const log = (): Promise<string> => output("kubectl -n kube-system logs etcd-m1");
    expect(await log()).toContain("starting an etcd server");
    expect(await log()).not.toMatch(/flag has no effect|not available in the lab/);
    await run(
      String.raw`sed -i 's/etcd:3.*/etcd:3.5.16-0/; s/^\( *- \)etcd$/&\n\1--backend-bbolt-freelist-type=array/' /etc/kubernetes/manifests/etcd.yaml`,
    );
    let lines = "";
    await expect
      .poll(async () => (lines = await log()), WAIT)
      .toMatch(/not available in the lab[^]*ready to serve client requests/);
    expect(remarks(lines), lines.slice(0, 500)).toEqual([
      `lab: etcd 3.5.16 is not available in the lab: this container runs ${ETCD}`,
    ]);
    expect(lines).toContain(`"etcd-version":"${ETCD}"`);
    expect(lines.match(/"level":"warn".*"flag has no effect".*/g)).toEqual([
      expect.stringContaining('"flag":"--backend-bbolt-freelist-type"'),
    ]);
  });
});
