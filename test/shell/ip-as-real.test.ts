/**
 * Compares the `ip` commands that scripts use to find a host's address with the system's `ip`, which runs in a network
 * namespace configured like a host.
 */
import { spawnSync } from "node:child_process";
import { afterAll, describe, expect, it } from "vitest";
import { runLines, smallWorld } from "../../core/userland/testing/small-world.ts";

const LIKE_M1 = `set -e; PATH=$PATH:/usr/sbin:/sbin; ip link set lo up; ip link add eth0 type bridge; ip link set eth0 address 02:00:7f:00:01:01 addrgenmode none; ip link set eth0 up
  ip address add 127.0.1.1/8 scope global dev eth0; ip route add default via 192.0.2.1 dev eth0 onlink proto dhcp src 127.0.1.1 metric 100; set +e`;
const real = (line: string) =>
  spawnSync("unshare", ["--map-root-user", "--net", "bash", "--norc", "-c", `${LIKE_M1}\n${line}`], {
    encoding: "utf8",
  });

describe.skipIf(real("true").status !== 0)(
  "ip matches the system's (needs iproute2, and network namespaces with bridges)",
  () => {
    const world = smallWorld();
    afterAll(() => world.remove());

    it.each([
      `ip addr show eth0 | grep "inet " | awk '{print $2}' | cut -d/ -f1`,
      "ip -4 a s dev eth0 | tail -n +2; ip a s eth0 | grep ether; ip -4 address show lo",
      "ip -4 -o addr; ip -o -4 addr list scope global; ip -br -4 a s lo",
      "ip link show lo; ip -o l | cut -d: -f1,2; ip -br link show lo",
      "ip route | grep default | awk '{print $1, $5, $9}'; ip r show default | wc -l",
      "ip addr show eth1; echo $?",
      `ip --json addr show eth0 | jq -c '.[] | [.ifname, .address, .mtu, (.addr_info[] | select(.family == "inet") | .local, .prefixlen, .scope)]'`,
      `ip -j route | jq -r '.[] | select(.dst == "default") | .dev, .prefsrc'; ip -j link | jq -r '.[].link_type'`,
      "ip route get m2; echo $?; ip route get 1.2.3.999; ip route get 127.2 | grep -o '127.2[.0]*'",
    ])("%s", async (line) => {
      const { stdout, stderr } = real(line);
      expect(await runLines(world, line)).toMatchObject({ out: stdout, err: stderr });
    });
  },
);
