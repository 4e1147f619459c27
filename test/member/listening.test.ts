/**
 * A lab listens only on loopback, regardless of its hosts' files and commands. Verified against the kernel's socket
 * tables.
 */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { LAB_TEMPLATES } from "../../core/contract/labs/state.ts";
import { createLab, type Lab } from "../../core/lab/lab.ts";
import type { PublishedPort } from "../../core/lab/published-ports.ts";
import { LabCatalog } from "../../core/lab/library/catalog.ts";
import { spawnNodeMember } from "../../core/hosts/member/member-process.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { isLoopback, listening } from "./harness/listeners.ts";

const etcdProgram = process.env.OUR_ETCD ?? resolve("dist/bin/etcd");
const able = existsSync(etcdProgram) && process.platform === "linux";

/** The files on a host that hold etcd's flags (configuration, unit, manifest) and kube-apiserver's. */
const PLACES = ["/etc/etcd/etcd.conf.yml", "/etc/systemd/system/etcd.service", "/etc/kubernetes/manifests/etcd.yaml"];
const APISERVERS = ["/etc/systemd/system/kube-apiserver.service", "/etc/kubernetes/manifests/kube-apiserver.yaml"];

it.runIf(process.platform === "linux")("detects a wildcard listener, which the tests below look for", async () => {
  // the port is open only while the kernel's tables are read, and every connection is destroyed
  const servers = await Promise.all(
    ["127.0.0.1", "::1"].map(
      (host) =>
        new Promise<ReturnType<typeof createServer>>((done) => {
          const server = createServer((socket) => socket.destroy()).listen(0, host, () => done(server));
        }),
    ),
  );
  const [v4, v6] = servers.map((server) => (server.address() as { port: number }).port);
  const found = listening();
  for (const server of servers) server.close();
  expect(found).toEqual(expect.arrayContaining([`127.0.0.1:${v4}`, `[0:0:0:0:0:0:0:1]:${v6}`]));
  expect(
    ["127.0.1.1:2379", "[0:0:0:0:0:0:0:1]:1", "0.0.0.0:2379", "[0:0:0:0:0:0:0:0]:2379", "192.168.1.2:2379"].map(
      isLoopback,
    ),
  ).toEqual([true, true, false, false, false]);
});

describe.skipIf(!able)(
  "a lab whose hosts listen on all of their addresses (Linux, npm run build)",
  { timeout: 240_000 },
  () => {
    let base: string;
    let catalog: LabCatalog;
    const running: Lab[] = [];

    beforeEach(() => {
      base = mkdtempSync(join(tmpdir(), "quorum-listening-"));
      catalog = new LabCatalog({
        directory: join(base, "labs"),
        saved: join(base, "saved"),
        version: "0",
        now: () => Date.now(),
      });
    });
    afterEach(async () => {
      for (const lab of running.splice(0)) await lab.close("discard");
      rmSync(base, { recursive: true, force: true });
    });

    async function make(template: string, published: readonly PublishedPort[] = []): Promise<Lab> {
      const id = catalog.create(template, LAB_TEMPLATES.find((one) => one.id === template)!.shape);
      const lab = await createLab({
        directory: catalog.directoryOf(id),
        id,
        published,
        otherBlocks: catalog.otherBlocks(id),
        name: "lab",
        members: 1,
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram,
        programs: labPrograms,
      });
      running.push(lab);
      return lab;
    }

    async function shell(lab: Lab, script: string): Promise<string> {
      const terminal = new CapturingTerminal();
      await runScript(script, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
      return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
    }

    /**
     * Sets wildcard listen addresses in the hosts' files, as users do to allow remote access.
     * @returns the number of changed flags
     */
    function openUp(lab: Lab): number {
      let changed = 0;
      const edit = (path: string, change: (text: string) => string): void => {
        if (!existsSync(path)) return;
        writeFileSync(path, change(readFileSync(path, "utf8")));
      };
      for (const host of lab.hosts) {
        for (const place of PLACES) {
          edit(host.files.real(place), (text) =>
            text.replace(
              /(listen-(?:client|peer|metrics)-urls(?:: |=| ))(https?):\/\/[\d.]+(:\d+)\S*/g,
              (_, flag: string, scheme: string, port: string) => (changed++, `${flag}${scheme}://0.0.0.0${port}`),
            ),
          );
        }
        for (const place of APISERVERS)
          edit(host.files.real(place), (text) =>
            text.replace(
              /^(.*)--secure-port=/m,
              (_, before: string) => (
                changed++,
                `${before}--bind-address=0.0.0.0${before.includes("- ") ? `\n${before}` : " "}--secure-port=`
              ),
            ),
          );
        host.reload();
      }
      return changed;
    }

    // The templates with zones differ from the kubeadm template only in their zones and size.
    it.each(LAB_TEMPLATES.filter(({ shape }) => shape.voters > 0 && shape.zones === undefined).map(({ id }) => id))(
      "%s: each host listens on its own address, and nothing listens on an external interface",
      async (template) => {
        const lab = await make(template);
        const { voters, learners, kubernetes } = LAB_TEMPLATES.find((one) => one.id === template)!.shape;
        expect(openUp(lab)).toBeGreaterThanOrEqual(2 * (voters + learners));
        lab.start();
        expect(await lab.waitForLeader(90_000)).toBe(true);
        expect(await lab.whenFounded(90_000)).toBe(true);
        const members = lab.hosts.slice(0, voters + learners);
        const wanted = members.flatMap(({ address }) => [
          `${address}:2379`,
          `${address}:2380`,
          ...(kubernetes ? [`${address}:6443`] : []),
        ]);
        if (template.startsWith("kubeadm"))
          for (const { address } of members) wanted.push(`${address}:2381`, `${address}:10250`);
        await expect
          .poll(() => wanted.filter((address) => !listening().includes(address)), { timeout: 120_000, interval: 500 })
          .toEqual([]);
        expect(listening().filter((address) => !isLoopback(address))).toEqual([]);
      },
    );

    it("from-nothing: members set up by a guide's unit files form a cluster", async () => {
      const lab = await make("from-nothing");
      lab.start();
      const output = await shell(
        lab,
        `for n in 1 2 3; do
ssh m$n "cat > /etc/systemd/system/etcd.service" <<X
[Service]
Type=exec
ExecStart=/usr/bin/etcd --name m$n --data-dir /var/lib/etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://m$n:2379 --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://m$n:2380 --initial-cluster m1=http://m1:2380,m2=http://m2:2380,m3=http://m3:2380
X
ssh m$n "systemctl daemon-reload; systemctl start etcd"
done
for n in 1 2 3; do until etcdctl --endpoints=http://m$n:2379 endpoint health 2>/dev/null; do sleep 0.2; done; done
for n in 1 2 3; do ssh m$n "systemctl is-active etcd; grep -o 'listen-client-urls [^ ]*' /etc/systemd/system/etcd.service"; done`,
      );
      expect(output.match(/is healthy/g)).toHaveLength(3);
      expect(output.match(/^active\nlisten-client-urls http:\/\/0\.0\.0\.0:2379$/gm)).toHaveLength(3);
      expect(listening().filter((address) => !isLoopback(address))).toEqual([]);
    });

    it("a published port forwards to its host until the lab is closed", async () => {
      // a local address: publishing to other machines uses the same listener with a different address
      const lab = await make("single", [{ address: "127.0.0.1", port: 0, host: "m1", hostPort: 2379 }]);
      const [{ at, leadsTo }] = lab.published as [Lab["published"][number]];
      expect(leadsTo).toBe("m1:2379");
      expect(listening()).toContain(at);
      lab.start();
      expect(await lab.waitForLeader(60_000)).toBe(true);
      const visit = promisify(execFile)(join(dirname(etcdProgram), "etcdctl"), [
        "--endpoints",
        at,
        "put",
        "from",
        "outside",
      ]);
      expect((await visit).stdout).toBe("OK\n");
      expect(await shell(lab, "etcdctl get from --print-value-only")).toBe("outside\n");
      await lab.close();
      expect(listening()).not.toContain(at);
    });

    it("a TLS client works with an IP address as the server's name", async () => {
      const lab = await make("tls");
      lab.start();
      expect(await lab.waitForLeader(60_000)).toBe(true);
      const output = await shell(
        lab,
        `# The proxy refuses a certificate with a common name.
openssl req -new -newkey rsa:2048 -nodes -subj /O=proxy -keyout proxy.key -out proxy.csr
openssl x509 -req -in proxy.csr -CA $ETCDCTL_CACERT -CAkey /etc/etcd/pki/ca.key -out proxy.crt
etcd grpc-proxy start --endpoints=https://127.0.0.1:2379 --cacert $ETCDCTL_CACERT --cert proxy.crt --key proxy.key &
until curl -s -o /dev/null http://127.0.0.1:23790/proxy/metrics || ! kill -0 $!; do sleep 0.2; done
curl -s http://127.0.0.1:23790/metrics | grep ^etcd_server_has_leader
openssl s_client -connect m1:2379 -servername 127.0.0.1 -cert $ETCDCTL_CERT -key $ETCDCTL_KEY < /dev/null 2>&1 | grep -c 'BEGIN CERT'`,
      );
      expect(output).toContain("etcd_server_has_leader 1\n1\n");
    });

    it("proxies listen on the host's address, and cannot bind to an address that it does not have", async () => {
      const lab = await make("single");
      lab.start();
      expect(await lab.waitForLeader(60_000)).toBe(true);
      const seen = new Set<string>();
      const look = setInterval(() => listening().forEach((one) => seen.add(one)), 200);
      const output = await shell(
        lab,
        `etcd gateway start --endpoints=127.0.0.1:2379 --listen-addr=0.0.0.0:23790 2>/dev/null &
etcd grpc-proxy start --endpoints=127.0.0.1:2379 --listen-addr=:23791 --metrics-addr=http://[::]:23792 2>/dev/null &
until etcdctl --endpoints=127.0.0.1:23790 put a 1 2>/dev/null; do sleep 0.2; done
until etcdctl --endpoints=m1:23791 get a 2>/dev/null; do sleep 0.2; done
until curl -s http://127.0.0.1:23792/health; do sleep 0.2; done; echo
ss -lntp | grep -c 2379[01]
etcd --data-dir /tmp/x --listen-client-urls http://192.0.2.1:2379 --advertise-client-urls http://192.0.2.1:2379 --listen-peer-urls http://127.0.0.1:3380 2>&1 | grep -o 'listen tcp[^"]*' | tail -1
etcd gateway start --endpoints=127.0.0.1:2379 --listen-addr=192.0.2.1:23790 2>&1 | grep -o 'listen tcp.*' | tail -1
kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=192.0.2.1 2>&1 | grep -o 'failed to listen.*' | tail -1`,
      ).finally(() => clearInterval(look));
      expect(output).toContain('OK\na\n1\n{"health":"true"');
      expect(output).toMatch(
        /^2\nlisten tcp 192\.0\.2\.1:2379: bind: cannot assign requested address\nlisten tcp 192\.0\.2\.1:23790: bind: cannot assign requested address\nfailed to listen on 192\.0\.2\.1:6443: .*address.*$/m,
      );
      const { address } = lab.hosts[0]!;
      expect([...seen].filter((one) => !isLoopback(one))).toEqual([]);
      expect([...seen]).toEqual(
        expect.arrayContaining([`${address}:2379`, `${address}:23790`, `${address}:23791`, `${address}:23792`]),
      );
    });
  },
);
