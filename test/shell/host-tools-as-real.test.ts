/**
 * Compares the hosts' diagnostic tools with the system's. Measured values differ, so the tests compare the output
 * format and the fields that scripts extract.
 */
import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runLines, smallWorld } from "../../core/userland/testing/small-world.ts";

const world = smallWorld();
afterAll(() => world.remove());
const home = world.host("m1")!.files.real("/root");

const real = (line: string): string =>
  spawnSync("bash", ["--norc", "-c", `PATH=$PATH:/usr/sbin:/sbin; ${line}`], { cwd: home, encoding: "utf8" }).stdout;
const own = async (line: string): Promise<string> => (await runLines(world, line)).out;
const lacks = (line: string): boolean => real(`${line} > /dev/null 2>&1 && echo yes`) === "";

describe.skipIf(lacks("fio --version"))("fio (apt-get install fio)", () => {
  const JOB = "fio --rw=write --ioengine=sync --fdatasync=1 --size=230000 --bs=2300 --name=mytest --unlink=1";
  const form = (text: string): string[] =>
    text
      .replace(/: \w{3} \w{3} .* \d{4}$/m, "")
      .replace(/\([num]sec\)/g, "(UNIT)")
      .replace(/(?<![\d.])[\d.]+(?![\d.]|th)([KkM]i?)?/g, "N")
      .replace(/\[ +/g, "[")
      .replace(/,\n {5}\|/g, ",")
      .split("\n");
  /** The number of percentiles per row depends on the width of the measured values. */
  function expectRowsFilled(text: string): void {
    const firstRows = text.match(/^ {5}\| {2}1\.00th.*/gm) ?? [];
    expect(firstRows).toHaveLength(2);
    for (const row of firstRows) expect(row.match(/th=/g), row).toHaveLength(/\[.{5,6}?\]/.test(row) ? 4 : 3);
  }

  it("prints the real fio's lines in order, except for values that it does not measure", async () => {
    const output = { ours: await own(JOB), real: real(JOB) };
    const ours = form(output.ours).filter(Boolean);
    expect(form(output.real).filter((line) => ours.includes(line))).toEqual(ours);
    Object.values(output).forEach(expectRowsFilled);
    expect(ours).toContain("    sync percentiles (UNIT):");
  });

  it("has no field in JSON that the real one lacks", async () => {
    const paths = `${JOB} --output-format=json | jq -r 'paths(scalars) | join("/")'`;
    const ours = (await own(paths)).split("\n");
    expect(real(paths).split("\n")).toEqual(expect.arrayContaining(ours));
    expect(ours).toContain("jobs/0/sync/lat_ns/percentile/99.000000");
    const cut = `${JOB} --output-format=json | grep -c '"99.000000" : [0-9]'; ${JOB} --output-format=json | jq .jobs[0].write.io_bytes`;
    expect(await own(cut)).toBe(real(cut));
  });
});

describe.skipIf(lacks("ping -V && ping -c1 127.0.0.1"))("ping (apt-get install iputils-ping)", () => {
  it.each([
    "ping -c 2 -i 0.2 127.0.0.1",
    "ping -qc1 -s 100 localhost -4",
    "ping -qc1 -Q 0x10 -U 127.0.0.1",
    "ping -c 0 localhost 2>&1",
    "ping -c x localhost 2>&1",
  ])("%s", async (line) => {
    const form = (text: string): string => text.replace(/(?<=time[= ]| = |\/)\d[\d.]*/g, "N");
    expect(form(await own(`${line}; echo $?`))).toBe(form(real(`${line}; echo $?`)));
  });
});

describe.skipIf(lacks("ss -V && netstat -V && fuser -V"))("sockets (apt-get install iproute2 net-tools psmisc)", () => {
  it("are listed as the system's tools list them", async () => {
    const host = world.host("m1")!;
    const server = createServer().listen({ host: host.address, port: 0, backlog: 4096 });
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const client = connect({ host: host.address, port, localAddress: host.address });
    await Promise.all([once(client, "connect"), once(server, "connection")]);
    // This process plays the role of the host's etcd.
    host.processes = () => [
      { pid: process.pid, ports: [port], user: "root", state: "S", startedAt: 0, command: "etcd" },
    ];
    try {
      for (const line of [
        `ss -tn 'sport = :${port} or dport = :${port}' | awk 'NR > 1 {print $1, $2, $3, $4, $5}' | sort`,
        `ss -tulpn sport = :${port} | awk 'NR > 1 {print $1, $2, $5, $6}'`,
        `ss -Htn state established '( dport = :${port} )' | awk '{print $3, $4}'`,
        `ss -Htan src ${host.address}:${port} | awk '{print $1, $5}'; ss -Hun sport = :${port}`,
        `ss -HOtlnim sport = :${port} | awk '{print $1, $4}'; ss -Hln -A tcp sport = :${port} | wc -l; ss -Hlnw sport = :${port}; ss -Hln -A udp sport = :${port}`,
        `netstat --inet --programs --numeric-ports -lt | grep -c :${port}; netstat -ln -A inet6 | grep -c :${port}`,
        `ss -Htnp dport = :${port} | grep -o 'pid=.*'`,
        `netstat -tan | grep -e Proto -e Active -e :${port} | sort; netstat -lnt | grep -c :${port}; netstat -tn | head -1`,
        `fuser ${port}/tcp 2> /dev/null; fuser -s -n tcp ${port}; echo " $?"`,
      ])
        expect(`${line}\n${await own(line)}`).toBe(`${line}\n${real(line)}`);
    } finally {
      client.destroy();
      server.close();
    }
  });
});

describe.skipIf(lacks("nc -h"))("nc and /dev/tcp (apt-get install netcat-openbsd)", () => {
  const { address } = world.host("m2")!;
  // Echoes each line in uppercase, and closes the connection after "bye".
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.on("data", (data) =>
      data.includes("bye") ? socket.end(data.toString().toUpperCase()) : socket.write(data.toString().toUpperCase()),
    );
  });
  beforeAll(() => once(server.listen(0, address), "listening"));
  afterAll(() => void server.close());

  it.each([
    "nc -z $host $port; echo $?; nc -z $host 7; echo $?; nc -z $host 7 $port; echo $?; nc -nzv $host 7-8; nc -nzv -w 5 $host $port",
    "echo bye | nc $host $port; echo hello | nc -N $host $port; echo $?; nc -z $host 70000; echo $?",
    "echo > /dev/tcp/$host/$port && echo open; (: < /dev/tcp/$host/7) 2>&1 | sed 's/^.*line [0-9]*: //; s/^bash: //'",
    "exec 3<> /dev/tcp/$host/$port; echo one >&3; read -r a <&3; echo bye >&3; cat <&3; exec 3<&-; echo $a",
    'timeout 10 bash -c "cat < /dev/null > /dev/tcp/$host/$port"; echo $?',
  ])("%s", async (line) => {
    const script = `exec 2>&1; host=${address} port=${(server.address() as AddressInfo).port}; ${line}`;
    expect(await own(script)).toBe((await promisify(execFile)("bash", ["--norc", "-c", script])).stdout);
  });
});

describe.skipIf(lacks("ps -V && free -V"))("ps and free (apt-get install procps)", () => {
  const job = "sleep 60 & job=$!; until ps -p $job -o args= | grep -q ^sleep; do :; done";
  it.each([
    "for form in '' -f u axw -e aux -ef -aux -F -l -lf -L -Lf -j -jf; do ps $form -p $job | head -1 | xargs; done; ps $job | head -1 | xargs",
    "for form in -T -Tf -m -M Z -c -cf -ly -P -Pf '-O user' c l j auxc '--headers --rows 50'; do ps $form -p $job | head -1 | xargs; done",
    'ps ch -o args $job; ps -N -p $job -o pid= | grep -cx " *$job"; ps -G $(id -g) -o pid= | grep -cx " *$job"; ps axk -pid -o pid= | tail -1 | xargs',
    "free -l | cut -c1-6; free --tera --si | awk '/Mem/ {print $2}'; free -V | wc -l; nice --version | grep -c ^nice",
    "ps -p $job -o pid= | xargs | grep -cx $job; ps -p$job -o comm=,args= | xargs; ps -o comm,nlwp -p $job | xargs",
    'ps -p $job --no-headers -o comm; ps h -o comm $job; ps -fp $job | wc -l; ps axo pid,comm | grep -c "^ *$job sleep"',
    "ps -p $$ > /dev/null; echo $?; ps -p 4000000 | wc -l; ps -p 4000000 > /dev/null; echo $?; ps -p x 2>&1 | head -1",
    'ps -p $job,1 -o pid= --sort=-pid | xargs | grep -cx "$job 1"; ps -p $job -o pid=N,euser,etime,etimes,lstart,s,tty,rss,uid | head -1 | xargs',
    "free | head -1; free -w -s 0.1 -c 2 | awk '{print NF}'; free -mt | cut -c1-6; free -h | awk '/Mem/ {print $2}'; free --mega | awk '/Mem/ {print $2}'; free -g | awk '/Mem/ {print $2}'",
  ])("%s", async (line) => {
    expect(await own(`${job}; ${line}; kill $job`)).toBe(real(`${job}; ${line}; kill $job`));
  });
});

describe.skipIf(lacks("findmnt --version"))("findmnt and namei (util-linux)", () => {
  it.each(["", "-no SOURCE,FSTYPE /", "-rn -t ext4", "-t xfs", "/dev/vda1 -o target"])(
    "findmnt %s reads the host's table as ours does",
    async (options) => {
      writeFileSync(`${home}/mounts`, await own("cat /proc/mounts"));
      expect(await own(`findmnt ${options}; echo $?`)).toBe(real(`findmnt -F mounts ${options}; echo $?`));
    },
  );

  it("namei walks a path", async () => {
    await own("mkdir -p a/b; chmod 750 a/b; touch a/b/f; ln -s a/b l");
    const line = "namei l/f; namei -m a/../l/f; namei -l l/f | cut -c1-10; namei a/nosuch/f; echo $?";
    expect(await own(line)).toBe(real(line));
  });
});

describe.skipIf(lacks("command -v ssh-keygen"))("ssh-keygen (apt-get install openssh-client)", () => {
  it.each(["ed25519", "rsa -b 2048"])("makes keys of -t %s that the real one signs with", async (type) => {
    const reported = await own(`rm -f id id.*; ssh-keygen -t ${type} -N '' -f id`);
    expect(real("ssh-keygen -y -f id")).toBe(await own("cat id.pub"));
    expect(reported).toContain(real("ssh-keygen -l -f id.pub").split(" ").slice(1, 3).join(" "));
    const signed =
      "echo a | ssh-keygen -Y sign -f id -n lab > id.sig; echo a | ssh-keygen -Y check-novalidate -n lab -s id.sig";
    expect(real(signed)).toMatch(/^Good "lab" signature/);
    expect(
      await own(
        "ssh-copy-id -i id m2 > /dev/null; ssh-copy-id -i id.pub root@m2 > /dev/null; ssh m2 cat .ssh/authorized_keys | grep -cFf id.pub",
      ),
    ).toBe("1\n");
  });
});
