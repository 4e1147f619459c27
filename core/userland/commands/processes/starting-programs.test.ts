/** Tests su, runuser, setsid, hostnamectl and timedatectl. */
import { afterAll, describe, expect, it } from "vitest";
import { runLines, smallWorld } from "../../testing/small-world.ts";

const world = smallWorld();
afterAll(() => world.remove());

describe("su and runuser", () => {
  it("run a command with another user's home and name", async () => {
    const ran = await runLines(
      world,
      "useradd -m -d /home/ann -s /bin/bash ann; mkdir -p /home/ann; export KEPT=yes; cd /tmp",
      "su - ann -c 'echo \"$USER $HOME $PWD ${KEPT:-gone}\"'; su ann -c 'echo \"$USER $HOME $PWD $KEPT\"'",
      "su -c 'exit 4'; echo $?; runuser -u ann -- sh -c 'echo $HOME; exit 5'; echo $?; echo 'echo $LOGNAME' | su - ann",
    );
    expect(ran.err).toBe("");
    expect(ran.out).toBe("ann /home/ann /home/ann gone\nann /home/ann /tmp yes\n4\n/home/ann\n5\nann\n");
  });
  it("reject unknown users and users without a login shell", async () => {
    const ran = await runLines(
      world,
      "su - bob -c id; echo $?; runuser -u bob id",
      "useradd -r -s /usr/sbin/nologin etcd; su - etcd -c id; echo $?; su -s /bin/sh - etcd -c 'echo in' 2> /dev/null",
    );
    expect(ran.out).toBe("1\nThis account is currently not available.\n1\nin\n");
    expect(ran.err).toBe(
      ["su", "runuser"]
        .map((name) => `${name}: user bob does not exist or the user entry does not contain all the required fields\n`)
        .join(""),
    );
  });
});

describe("setsid -f", () => {
  it("does not wait", async () => {
    const ran = await runLines(
      world,
      "setsid -f sh -c 'sleep 0.1; echo late > /root/late'; ls /root/late 2> /dev/null; echo first; sleep 0.5; cat /root/late",
    );
    expect(ran.out).toBe("first\nlate\n");
  });
});

describe("hostnamectl and timedatectl", () => {
  it("set a static or transient host name, and reject invalid names", async () => {
    const ran = await runLines(
      world,
      "ssh m3",
      "mkdir -p /etc; hostnamectl set-hostname cp-1; hostnamectl | head -1; cat /etc/hostname; uname -n; ssh m3 'echo $HOSTNAME'",
      "echo '10.0.0.1 cp-1.example.com cp-1' > /etc/hosts; hostname -f; hostname -d",
      "hostname other.example.com; hostname -s; hostnamectl --static; hostnamectl | grep Transient; hostname -F /etc/hostname; hostname",
      "hostname a_b; hostnamectl set-hostname ...; hostname; hostname m3",
    );
    expect(ran.out).toBe(
      " Static hostname: cp-1\ncp-1\ncp-1\ncp-1\ncp-1.example.com\nexample.com\nother\ncp-1\nTransient hostname: other.example.com\ncp-1\ncp-1\n",
    );
    expect(ran.err).toBe(
      "hostname: the specified hostname is invalid\nCould not set static hostname: Invalid static hostname '...'\n",
    );
  });

  it("show the time, and refuse to set it", async () => {
    expect((await runLines(world, "timedatectl | grep zone")).out).toBe(
      "                Time zone: Etc/UTC (UTC, +0000)\n",
    );
    expect(
      (await runLines(world, "fault skew-clock m1 5; timedatectl | grep sync; timedatectl set-time 12:00")).out,
    ).toMatch(/synchronized: no\n$/);
  });
});
