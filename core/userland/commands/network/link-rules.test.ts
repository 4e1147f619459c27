/** Tests how tc, iptables and nft rules map to link faults. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runLines, type SmallWorld, smallWorld } from "../../testing/small-world.ts";

let world: SmallWorld;
beforeEach(() => (world = smallWorld()));
afterEach(() => world.remove());
const faults = (): string[] =>
  world.faults
    .list()
    .map(({ id, text }) => `${id} ${text.split(" ").at(-1)!}`)
    .sort();

describe("tc", () => {
  it("adds latency to all outgoing links, and removes it", async () => {
    const ran = await runLines(
      world,
      "tc qdisc add dev eth0 root netem delay 100ms 20ms loss 5%; tc qdisc show dev eth0; tc qdisc add dev eth0 root netem loss 1%",
    );
    expect(faults()).toEqual([
      "delay:m1>m2 80",
      "delay:m1>m3 80",
      "jitter:m1>m2 40",
      "jitter:m1>m3 40",
      "loss:m1>m2 0.05",
      "loss:m1>m3 0.05",
    ]);
    expect(ran.out).toBe("qdisc netem 8001: root refcnt 2 limit 1000 delay 100ms 20ms loss 5%\n");
    expect(ran.err).toBe("Error: Exclusivity flag on, cannot modify.\n");
    await runLines(world, "tc qdisc change dev eth0 root netem rate 1mbit");
    expect(faults()).toEqual(["bandwidth:m1>m2 125000", "bandwidth:m1>m3 125000"]);
    expect((await runLines(world, "tc qdisc del dev eth0 root; tc qdisc del dev eth0 root; echo $?")).out).toBe("2\n");
    expect(faults()).toEqual([]);
  });
  it("rejects settings with no matching fault, and changes nothing", async () => {
    const ran = await runLines(
      world,
      "tc qdisc add dev eth0 root netem delay 10ms corrupt 5%",
      "tc qdisc add dev eth0 parent 1:1 netem delay 1s",
      "tc qdisc add dev eth0 root tbf rate 1mbit",
      "tc qdisc add dev eth9 root netem delay 1s",
      "tc filter show",
    );
    expect(ran.err.match(/corrupt|fault delay|not tbf|Cannot find device "eth9"|not filter/g)).toHaveLength(5);
    expect(faults()).toEqual([]);
  });
});

describe("iptables", () => {
  it("partitions two hosts until the last rule between them is deleted", async () => {
    const ran = await runLines(
      world,
      "iptables -A INPUT -s m2 -j DROP; iptables -A OUTPUT -d 127.0.1.2 -p tcp --dport 2380 -j DROP; iptables -S",
      "iptables -D INPUT -s 127.0.1.2 -j DROP; fault list | wc -l; iptables -D INPUT -s m2 -j DROP; echo $?",
      "iptables -nL OUTPUT --line-numbers; iptables -D OUTPUT 1; fault list",
    );
    expect(ran.out).toBe(
      "-P INPUT ACCEPT\n-P FORWARD ACCEPT\n-P OUTPUT ACCEPT\n-A INPUT -s 127.0.1.2/32 -j DROP\n-A OUTPUT -d 127.0.1.2/32 -p tcp -m tcp --dport 2380 -j DROP\n1\n1\n" +
        "Chain OUTPUT (policy ACCEPT)\nnum  target     prot opt source               destination         \n" +
        "1    DROP       tcp  --  0.0.0.0/0            127.0.1.2            tcp dpt:2380\nno active faults\n",
    );
  });
  it.each([
    ["iptables -A INPUT -s m2 -p tcp --dport 2380 -j DROP", "firewall:m2>m1"],
    ["iptables -A INPUT -s m2 -p tcp --sport 2380 -j DROP", "firewall:m1>m2"],
    ["iptables -A OUTPUT -d m2 -p tcp --dport 2380 -j DROP", "firewall:m1>m2"],
    ["nft add rule inet filter input ip saddr m2 tcp dport 2380 drop", "firewall:m2>m1"],
  ])("blocks only the connections to a port: %s", async (rule, effect) => {
    await runLines(world, rule);
    expect(world.faults.list().map(({ id }) => id)).toEqual([effect]);
  });
  it("blocks the connections in both directions for --ports", async () => {
    const rule = "INPUT -s m2 -p tcp -m multiport --ports 2380 -j DROP";
    const { out } = await runLines(world, `iptables -I ${rule}; iptables -S INPUT; iptables -nL INPUT`);
    expect(out).toContain("-A INPUT -s 127.0.1.2/32 -p tcp -m multiport --ports 2380 -j DROP\n");
    expect(out).toContain(" multiport ports 2380\n");
    expect(world.faults.list().map(({ id }) => id)).toEqual(["firewall:m2>m1", "firewall:m1>m2"]);
    const { err } = await runLines(world, `iptables -D ${rule}; iptables -A INPUT -p tcp --ports 2380 -j DROP`);
    expect(err).toContain('unknown option "--ports"');
    expect(faults()).toEqual([]);
  });
  it("isolates a host until -F, and healing removes the rules", async () => {
    await runLines(world, "iptables -I INPUT -j DROP");
    expect(faults()).toHaveLength(4);
    await runLines(world, "iptables -F INPUT");
    expect(faults()).toEqual([]);
    expect((await runLines(world, "iptables -A INPUT -j DROP; fault heal; iptables -S | grep -c DROP")).out).toBe(
      "all faults are healed\n0\n",
    );
  });
  it("ignores cleanup of other tables, and keeps the partitions", async () => {
    const ran = await runLines(
      world,
      "iptables -A INPUT -s m2 -j DROP; iptables -t nat -F && iptables -X && iptables -P FORWARD ACCEPT && iptables -S | grep -c DROP; iptables -F",
    );
    expect([ran.out, ran.err, faults()]).toEqual(["1\n", "", []]);
  });

  it("rejects rules other than partitions, and names the cause", async () => {
    const ran = await runLines(
      world,
      "iptables -A INPUT -p tcp --dport 2379 -j DROP; echo $?",
      "iptables -A INPUT -s 10.0.0.1 -j DROP",
      "iptables -A INPUT -s m2 -j REJECT",
      "iptables -t nat -A OUTPUT -j DROP",
      "iptables -P INPUT DROP",
    );
    expect(ran.out).toBe("2\n");
    expect(ran.err.match(/port 2379|10\.0\.0\.1|REJECT|nat|flushing rules/g)).toHaveLength(5);
    expect(faults()).toEqual([]);
  });
});

describe("nft", () => {
  it("lists and deletes rules", async () => {
    const ran = await runLines(
      world,
      "nft add table inet filter; nft add chain inet filter input '{ type filter hook input priority 0 ; }'",
      "nft add rule inet filter input ip saddr { 127.0.1.2, 127.0.1.3 } drop; nft list ruleset",
    );
    expect(ran.err).toBe("");
    expect(ran.out).toBe("table inet filter {\n\tchain input {\n\t\tip saddr { 127.0.1.2, 127.0.1.3 } drop\n\t}\n}\n");
    expect(faults()).toHaveLength(4);
    await runLines(world, "nft delete rule inet filter input handle $(nft -a list ruleset | sed -n 's/.*handle //p')");
    expect(faults()).toEqual([]);
    expect(
      (
        await runLines(
          world,
          "nft add rule inet filter input tcp dport 2379 drop; nft add rule inet filter input accept; echo $?",
        )
      ).out,
    ).toBe("1\n");
  });
});
