/** Secondary addresses and keepalived, on hosts without etcd. HAProxy's statistics page tells which host answers. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import { PLAIN_SHAPE } from "../contract/labs/state.ts";
import { subnetOf } from "../programs/host-router.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

const WAIT = { timeout: 30_000, interval: 20 };
/** keepalived's seconds pass this much faster. */
const SPEED = 20;

let directory: string;
let lab: Lab;
let vip: string;

async function open(name = "lab"): Promise<Lab> {
  const opened = await createLab({
    directory: join(directory, name),
    name,
    members: 3,
    shape: { ...PLAIN_SHAPE, voters: 0, spare: 3 },
    version: "0",
    clock: { ...nodeClock, after: (ms, fire) => nodeClock.after(ms / SPEED, fire) },
    spawnMember: fakeMembers(true).spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
  opened.start();
  return opened;
}

async function sh(host: string, script: string): Promise<string> {
  const terminal = new CapturingTerminal();
  await runScript(script, { world: lab.world, host: lab.machine(host), terminal }, new AbortController().signal);
  return terminal.stdout.toString() + terminal.stderr.toString();
}

const serve = (host: string, bind = "*"): Promise<string> =>
  sh(
    host,
    `mkdir -p /etc/haproxy
    printf 'listen ${host}\\n mode http\\n bind ${bind}:8443\\n stats enable\\n server s m1:1\\n' > /etc/haproxy/haproxy.cfg
    apt-get install -y haproxy; systemctl restart haproxy`,
  );
const reachedFrom = async (host: string): Promise<string | undefined> =>
  /^(m\d),s/m.exec(await sh(host, `curl -s http://${vip}:8443/`))?.[1];
const owners = (): string[] => lab.hosts.flatMap(({ name, network }) => (network.has(vip) ? name : []));

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-addresses-"));
  lab = await open();
  vip = `${subnetOf(lab.machine("m1").address)}.100`;
});
afterEach(async () => {
  await lab.close("discard");
  rmSync(directory, { recursive: true, force: true });
});

describe("a secondary address", () => {
  it("is shown, and leads to its present owner", async () => {
    await Promise.all([serve("m1"), serve("m2")]);
    expect(await sh("m1", `ip addr add ${vip}/32 dev eth0; ip -br addr show eth0; ss -ltn`)).toMatch(
      new RegExp(`${vip}/32[^]*LISTEN .*${vip}:8443`),
    );
    expect([await reachedFrom("m3"), await sh("m3", `ssh ${vip} hostname`)]).toEqual(["m1", "m1\n"]);
    await sh("m1", `ip addr del ${vip}/32 dev eth0; ssh m2 ip addr add ${vip} dev eth0`);
    expect(await reachedFrom("m3")).toBe("m2");
  });

  it("breaks its connections when it moves", async () => {
    await serve("m1");
    const script = `ssh m1 ip addr add ${vip} dev eth0; exec 3<> /dev/tcp/${vip}/8443; ssh m1 ip addr del ${vip} dev eth0`;
    expect(await sh("m3", `${script}; cat <&3 2> /dev/null; echo broken`)).toBe("broken\n");
  });

  it("has no route without an owner, like a host without power; a running host refuses", async () => {
    const failure = async (host: string): Promise<string> =>
      (await sh("m3", `(exec 3<> /dev/tcp/${host}/6443) 2>&1 | tail -1 | sed 's/.*: //'`)).trim();
    await sh("m3", "fault power-off m1");
    expect([await failure(vip), await failure("m1"), await failure("m2")]).toEqual([
      "No route to host",
      "No route to host",
      "Connection refused",
    ]);
    expect(await sh("m3", `ping -c 1 ${vip}`)).toContain("Destination Host Unreachable");
    await sh("m3", "fault heal");
    expect(await failure("m1")).toBe("Connection refused");
  });

  it("leads each side of a partition to its own owner", async () => {
    for (const host of ["m1", "m2"]) await Promise.all([serve(host), sh(host, `ip addr add ${vip} dev eth0`)]);
    expect([await reachedFrom("m1"), await reachedFrom("m3")]).toEqual(["m1", "m2"]);
    await sh("m3", "fault isolate m2");
    expect([await reachedFrom("m2"), await reachedFrom("m3")]).toEqual(["m2", "m1"]);
    await sh("m3", "fault isolate m3");
    expect(await reachedFrom("m3")).toBeUndefined();
    expect(await sh("m3", "curl -s http://m1:8443/")).toContain("m1,s");
  });

  it("can be bound only by its owner, or with ip_nonlocal_bind", async () => {
    await serve("m1", vip);
    expect(await sh("m1", "journalctl -u haproxy")).toContain("Cannot assign requested address");
    await sh("m1", "sysctl -w net.ipv4.ip_nonlocal_bind=1; systemctl reset-failed; systemctl restart haproxy");
    await sh("m1", `ip addr add ${vip} dev eth0`);
    expect(await reachedFrom("m3")).toBe("m1");
  });

  it.for([
    ["add 127.0.1.300 dev eth0", 'Error: any valid prefix is expected rather than "127.0.1.300".'],
    ["add VIP", '"dev" argument is required'],
    ["add VIP dev ens3", 'Cannot find device "ens3"'],
    ["del VIP dev eth0", "Address not found."],
    ["del $(hostname -i) dev eth0", "only the secondary addresses"],
    ["add $(hostname -i) dev eth0", "Address already assigned."],
  ])("refuses ip addr %s", async ([words, message]) => {
    expect(await sh("m1", `ip addr ${words!.replace("VIP", vip)}`)).toContain(message);
    expect(lab.machine("m1").network.addresses).toEqual([]);
  });

  it("needs root, and leads no other host to an address outside the subnet or of another host", async () => {
    expect(await sh("m1", `sudo -u nobody ip addr add ${vip} dev eth0`)).toContain("Operation not permitted");
    await Promise.all([serve("m1"), serve("m2")]);
    expect(await sh("m1", "ip addr add 192.0.2.40 dev eth0")).toContain(`Use a free address, such as ${vip}`);
    expect(await sh("m1", `ip addr add ${lab.machine("m2").address} dev eth0`)).toContain("is the address of m2");
    expect(await sh("m3", "curl http://192.0.2.40:8443/")).toContain("is outside this lab");
    expect(await sh("m3", "curl -s http://m2:8443/")).toContain("m2,s");
  });

  it("stays in a reopened lab and in its copy, but not after a power loss", async () => {
    await Promise.all([serve("m1"), sh("m1", `ip addr add ${vip} dev eth0`)]);
    await lab.close("discard");
    cpSync(join(directory, "lab"), join(directory, "copy"), { recursive: true, verbatimSymlinks: true });
    const original = await open();
    lab = await open("copy");
    await original.close("discard");
    expect(lab.machine("m1").address).not.toBe(original.machine("m1").address);
    await expect.poll(() => reachedFrom("m3"), WAIT).toBe("m1");
    await sh("m3", "fault power-off m1; fault heal");
    expect(owners()).toEqual([]);
  });
});

describe("keepalived", () => {
  const configure = (host: string, priority: number, more = ""): Promise<string> =>
    sh(
      host,
      `mkdir -p /etc/keepalived; cat > /etc/keepalived/keepalived.conf <<END
vrrp_script check {
  script "/usr/bin/test ! -e /tmp/unhealthy"
  timeout 4000
}
vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress { ${vip} }
  ${more}
}
END`,
    );
  const startBoth = async (more = ""): Promise<void> => {
    await Promise.all([configure("m1", 200, more), configure("m2", 100, more)]);
    for (const host of ["m1", "m2"]) await sh(host, "apt-get install -y keepalived");
    await expect.poll(owners, WAIT).toEqual(["m1"]);
  };

  it.for([
    ["fault power-off m1", "fault heal", ["m2"]],
    ["ssh m1 systemctl stop keepalived", "ssh m1 systemctl start keepalived", ["m2"]],
    ["ssh m1 touch /tmp/unhealthy", "ssh m1 rm /tmp/unhealthy", ["m2"]],
    ["ssh m1 killall -9 keepalived", "ssh m1 systemctl start keepalived", ["m1", "m2"]],
    ["fault isolate m1", "fault heal", ["m1", "m2"]],
    ["fault loss m1 m2 100", "fault heal", ["m1", "m2"]],
    ["fault pause m1 keepalived", "fault heal", ["m1", "m2"]],
    ["ssh m2 iptables -A INPUT -p vrrp -j DROP", "ssh m2 iptables -F", ["m1", "m2"]],
    ["ssh m1 nft add rule inet filter output ip protocol vrrp drop", "fault heal", ["m1", "m2"]],
  ] as const)("follows `%s`, and its repair", async ([fault, repair, expected]) => {
    await startBoth("track_script { check }");
    await sh("m3", fault);
    await expect.poll(owners, WAIT).toEqual(expected);
    await sh("m3", repair);
    await expect.poll(owners, WAIT).toEqual(["m1"]);
  });

  it("applies a changed file on a reload, without a restart", async () => {
    await startBoth();
    const pid = await sh("m2", "pidof keepalived");
    await configure("m2", 250);
    expect(await sh("m2", "systemctl reload keepalived")).toBe("");
    await expect.poll(owners, WAIT).toEqual(["m2"]);
    expect(await sh("m2", "pidof keepalived")).toBe(pid);
  });

  it("is skipped without a configuration, and fails with a wrong interface", async () => {
    expect(await sh("m1", "apt-get install -y keepalived; journalctl -u keepalived")).toContain(
      "unmet condition check",
    );
    await configure("m1", 100, "interface ens3");
    expect(await sh("m1", "systemctl start keepalived; journalctl -u keepalived")).toMatch(
      /Keepalived_vrrp\[\d+\]: Non-existent interface[^]*status=2[^]*Job for keepalived.service failed/,
    );
  });

  it("gives a notice for a keyword that the lab lacks", async () => {
    await configure("m1", 100, "track_interface { eth0 }");
    expect(await sh("m1", "keepalived -t")).toContain("lab: track_interface has no effect in the lab's keepalived");
  });

  it("runs as a daemon only once, only for root, and until the host shuts down", async () => {
    await configure("m1", 100);
    expect(await sh("m1", "sudo -u nobody keepalived")).toContain("needs root");
    expect(await sh("m1", "keepalived; keepalived -l; pgrep -c keepalived")).toMatch(
      /^1\n[^]*daemon is already running/,
    );
    await expect.poll(owners, WAIT).toEqual(["m1"]);
    await sh("m3", "fault power-off m1");
    expect(lab.machine("m1").processes()).toEqual([]);
  });
});
