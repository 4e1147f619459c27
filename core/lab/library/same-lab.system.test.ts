/** A lab that is reopened, cloned, saved or moved is the same lab: its faults, their undo, its units and its links. */
import { X509Certificate } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import { type LabShape, PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { createLab, type Lab } from "../lab.ts";
import { fakeMembers } from "../testing/fake-members.ts";
import { killedAt } from "../testing/killed-at.ts";
import { LabCatalog } from "./catalog.ts";
import { repairLinks } from "./host-links.ts";

const PATIENT = { timeout: 30_000 };
/** Concurrent tests take the lowest free address block. */
const OTHER_BLOCKS = Array.from({ length: 60 }, (_, at) => at + 1);
const WAL = "/var/lib/etcd/member/wal";

let base: string;
let catalog: LabCatalog;
const opened: Lab[] = [];

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-same-"));
  catalog = new LabCatalog({
    directory: join(base, "labs"),
    saved: join(base, "saved"),
    version: "0",
    now: () => Date.now(),
  });
});
afterEach(async () => {
  for (const lab of opened.splice(0)) await lab.close("discard");
  rmSync(base, { recursive: true, force: true });
});

async function open(id: string) {
  const members = fakeMembers();
  const lab = await createLab({
    directory: catalog.directoryOf(id),
    otherBlocks: new Set([...OTHER_BLOCKS, ...catalog.otherBlocks(id)]),
    name: "lab",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: members.spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
  opened.push(lab);
  lab.start();
  await lab.whenRestored();
  const type = async (line: string): Promise<string> => {
    const terminal = new CapturingTerminal();
    await runScript(line, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
    return terminal.stdout.toString() + terminal.stderr.toString();
  };
  const processes = (): string[] => lab.hosts.map((host) => host.view().process);
  return { lab, type, processes, members: members.started };
}

async function create(shape: Partial<LabShape>) {
  const made = await open(catalog.create("one", { ...PLAIN_SHAPE, ...shape }));
  await expect.poll(() => new Set(made.processes()), PATIENT).toEqual(new Set(["running"]));
  return made;
}

function move(): string {
  renameSync(catalog.directoryOf("one"), join(catalog.directory, "moved"));
  return "moved";
}

const WAYS: Readonly<Record<string, () => string | Promise<string>>> = {
  reopened: () => "one",
  cloned: () => catalog.clone("one", "two"),
  saved: async () => (await catalog.import((await catalog.save("one")).path, "two")).id,
  moved: move,
  "moved and then saved": async () => (await catalog.import((await catalog.save(move())).path, "two")).id,
};

describe.each(Object.keys(WAYS))("a lab that was %s", { timeout: 60_000 }, (way) => {
  it("has its file faults, and can undo them", async () => {
    const first = await create({ tls: true });
    await first.type(
      `ssh m2 'mkdir -p ${WAL}; echo precious > ${WAL}/0.wal; ln -s /etc/hostname ${WAL}/absolute; ln -s ../../../../../etc/hostname ${WAL}/up'`,
    );
    await first.type("fault delete-data m2; fault expire-certificate m3; fault expire-certificate m3");
    const faults = first.lab.faults.list();
    expect(faults).toHaveLength(3);
    await first.lab.close();

    const { lab, type } = await open(await WAYS[way]!());
    const m3 = lab.machine("m3");
    const certificate = (): X509Certificate =>
      new X509Certificate(readFileSync(m3.files.real("/etc/etcd/pki/server.crt")));
    expect(lab.faults.list()).toEqual(faults);
    expect(Date.parse(certificate().validTo)).toBeLessThan(Date.now());
    expect(existsSync(lab.machine("m2").files.real("/var/lib/etcd"))).toBe(false);
    expect(await type(`fault heal; ssh m2 'cd ${WAL}; cat 0.wal absolute up; readlink absolute'`)).toBe(
      "all faults are healed\nprecious\nm2\nm2\n/etc/hostname\n",
    );
    expect(Date.parse(certificate().validTo)).toBeGreaterThan(Date.now());
    expect(certificate().checkIP(m3.address)).toBe(m3.address);
    expect(readdirSync(join(lab.directory, "run/deleted"))).toEqual([]);
  });

  it("has its other faults, and its units as they were", async () => {
    const first = await create({ voters: 5 });
    await first.type(`
      printf '[Service]\\nExecStart=/bin/sleep 600\\n' > /etc/systemd/system/by-hand.service; systemctl start by-hand; systemctl stop cron
      iptables -A INPUT -s ${first.lab.machine("m2").address} -j DROP; fault delay m1 m3 40; fault slow-disk m1 20; fault skew-clock m1 -90; fault slow-motion 2
      ssh m2 systemctl stop etcd; fault pause m3; fault power-off m4`);
    await first.lab.faults.kill("m5");
    const byId = (lab: Lab): unknown =>
      Object.fromEntries(lab.faults.list().map(({ id, amount, text }) => [id, [amount, text]]));
    const faults = byId(first.lab);
    const m2 = first.lab.machine("m2").member.id;
    await first.lab.close();

    const { lab, type, processes, members } = await open(await WAYS[way]!());
    expect(byId(lab)).toEqual(faults);
    await expect.poll(processes, PATIENT).toEqual(["running", "stopped", "paused", "stopped", "stopped"]);
    // sent before the member's hello, even though the peer never starts
    const reported = {
      outgoing: { [m2]: expect.anything() as unknown },
      disk: { fsyncDelayMs: 20 },
      clockSkewMs: -90_000,
      slowMotion: 2,
    };
    expect(members[0]!.heard[0]).toMatchObject({ type: "faults", faults: reported });
    expect(
      await type("systemctl is-active by-hand cron; ssh m5 systemctl is-active etcd; iptables -S | grep DROP"),
    ).toBe(`active\ninactive\nfailed\n-A INPUT -s ${lab.machine("m2").address}/32 -j DROP\n`);
    expect(await type("iptables -F; fault list | grep -c cut")).toBe("0\n");
    expect(await type("fault list | grep killed: | cut -f1")).toBe("killed:m5\n");
    await type("fault heal; ssh m2 systemctl start etcd; systemctl start cron");
    await expect.poll(() => new Set(processes()), PATIENT).toEqual(new Set(["running"]));
    expect(lab.faults.list()).toEqual([]);
  });

  it("has the link to its kubelet's dated certificate", async () => {
    const pem = "/var/lib/kubelet/pki/kubelet-client-current.pem";
    const show = `readlink ${pem}; cat ${pem}`;
    const first = await open(
      catalog.create("one", { ...PLAIN_SHAPE, flavour: "kubeadm", tls: true, kubernetes: true, voters: 1 }),
    );
    const before = await first.type(show);
    expect(before).toMatch(/^\/var\/lib\/kubelet\/pki\/kubelet-client-[\d-]+\.pem\n-----BEGIN CERTIFICATE/);
    await first.lab.close();
    expect(await (await open(await WAYS[way]!())).type(show)).toBe(before);
  });

  it("has its links, masks and file times", async () => {
    const first = await create({ voters: 2 });
    await first.type(`
      mkdir -p d /hosts/m1; echo here > a; echo odd > /hosts/m1/b; touch -d '2020-02-03 04:05:06' a; ln -s /root/a l; ln -s ./a r; ln -s /hosts/m1/b odd; ln -s /no/such gone
      ln -s /etc/hostname d/name; scp -r d m2:/root/by-scp; rsync -a d/ m2:/root/by-rsync; systemctl mask cron`);
    const look = `cat l r odd; readlink l r odd gone; date -r a +%F; systemctl is-enabled cron; ssh m2 'cat by-*/name; readlink by-*/name'`;
    const expected =
      "here\nhere\nodd\n/root/a\n./a\n/hosts/m1/b\n/no/such\n2020-02-03\nmasked\nm2\nm2\n/etc/hostname\n/etc/hostname\n";
    expect(await first.type(look)).toBe(expected);
    await first.lab.close();
    expect(await (await open(await WAYS[way]!())).type(look)).toBe(expected);
  });
});

describe("a clone of a kubeadm lab", { timeout: 60_000 }, () => {
  it("undoes a wrong setting with its own addresses, and keeps the containers of a stopped kubelet", async () => {
    const first = await create({ voters: 1, flavour: "kubeadm" });
    first.lab.faults.misconfigure("m1", "kube-apiserver");
    await first.type("systemctl stop kubelet");
    await first.lab.close();
    const { lab, type, processes } = await open(await catalog.clone("one", "two"));
    await expect.poll(() => type("systemctl is-active kubelet"), PATIENT).toBe("inactive\n");
    await expect.poll(processes, PATIENT).toEqual(["running"]);
    const manifest = await type("fault heal; cat /etc/kubernetes/manifests/kube-apiserver.yaml");
    expect(manifest).toContain(`--advertise-address=${lab.machine("m1").address}\n`);
    expect(manifest).not.toContain(".cert");
  });

  it("keeps containerd in its crash loop, which ends when the configuration is repaired", async () => {
    const first = await create({ voters: 1, flavour: "kubeadm" });
    await first.type("sed -i s/true/True/ /etc/containerd/config.toml; systemctl restart containerd");
    await expect.poll(() => first.type("systemctl is-active containerd"), PATIENT).toBe("activating\n");
    await first.lab.close();
    const { type, processes } = await open(await catalog.clone("one", "two"));
    await expect.poll(() => type("systemctl is-active containerd"), PATIENT).toBe("activating\n");
    await type("sed -i s/True/true/ /etc/containerd/config.toml");
    await expect.poll(() => type("systemctl is-active containerd kubelet"), PATIENT).toBe("active\nactive\n");
    await expect.poll(processes, PATIENT).toEqual(["running"]);
  });
});

describe("a fault that cannot be undone", { timeout: 60_000 }, () => {
  it("is reported and stays listed until the cause is fixed or the fault is dismissed", async () => {
    const { lab, type } = await create({ voters: 2 });
    const write = (text: string): string => `mkdir -p ${WAL}; echo ${text} > ${WAL}/0.wal`;
    await type(`${write("precious")}; fault delete-data m1; ${write("new")}; fault cut m1 m2`);
    const reason = /^fault: data-deleted:m1:1 cannot be undone: \/var\/lib\/etcd holds new data .*\n$/;
    for (const command of ["undo data-deleted:m1:1", "heal"]) {
      expect(await type(`fault ${command} 2> why; echo $?`)).toBe("1\n");
      expect(await type("cat why")).toMatch(reason);
    }
    expect(await type("fault list | cut -f1")).toBe("data-deleted:m1:1\n");
    await expect(lab.execute("fault.undo", { id: "data-deleted:m1:1" })).rejects.toMatchObject({ code: "failed" });
    expect(await type(`mv /var/lib/etcd /root/new; fault undo data-deleted:m1:1; cat ${WAL}/0.wal`)).toBe(
      "no active faults\nprecious\n",
    );
    expect(
      await type(`fault delete-data m1 > /dev/null; ${write("new")}; fault forget data-deleted:m1:2; cat ${WAL}/0.wal`),
    ).toBe("no active faults\nnew\n");
    expect(readdirSync(join(lab.directory, "run/deleted"))).toEqual([]);
  });
});

describe("the stored state", { timeout: 60_000 }, () => {
  const path = (name: string): string => join(catalog.directoryOf("one"), name);

  it("is written while the lab runs, and is removed when no fault is active", async () => {
    const { type } = await create({ voters: 2 });
    await type("fault cut m1 m2");
    await expect.poll(() => existsSync(path("state.json")), PATIENT).toBe(true);
    await type("fault heal");
    await expect.poll(() => existsSync(path("state.json")), PATIENT).toBe(false);
  });

  it("does not record a reboot, or a member that was killed from outside the lab", async () => {
    const first = await create({ voters: 2 });
    first.members[0]!.end(null, "SIGTERM");
    await expect.poll(() => first.processes()[0], PATIENT).toBe("stopped");
    first.lab.faults.shutDown("m2", true);
    await first.lab.close();
    await expect.poll((await open("one")).processes, PATIENT).toEqual(["running", "running"]);
  });

  it("is read with a byte order mark, as all JSON files of the lab are", async () => {
    const first = await create({ voters: 2, tls: true });
    await first.type("fault expire-certificate m2; fault cut m1 m2");
    const faults = first.lab.faults.list();
    await first.lab.close();
    for (const name of ["lab.json", "file-faults.json", "state.json"])
      writeFileSync(path(name), `\ufeff${readFileSync(path(name), "utf8")}`);
    expect(await catalog.list(() => false)).toMatchObject([{ name: "one", problem: "" }]);
    expect((await open("one")).lab.faults.list()).toEqual(faults);
  });

  it.each([
    ["state.json", "{", "state.json cannot be read"],
    ["state.json", '{"version": 4}', "written by a later release"],
    ["state.json", '{"faults": [{"kind": "cut", "host": "m9"}]}', "host: expected one of"],
    ["file-faults.json", "[{}]", "file-faults.json cannot be read: [0].fault: missing"],
  ])("is refused, and left as it is, if %s is %s", async (name, text, words) => {
    await (await create({ voters: 1 })).lab.close();
    writeFileSync(path(name), text);
    await expect(open("one")).rejects.toMatchObject({
      code: "lab-unreadable",
      message: expect.stringContaining(words) as unknown,
    });
    expect(readFileSync(path(name), "utf8")).toBe(text);
  });
});

it.skipIf(process.platform === "win32")(
  "the repair of links can be killed at any moment, and makes no link that leaves the host",
  async () => {
    for (let at = 1, cut = true; cut; at++) {
      const directory = join(catalog.directory, `killed-${at}`);
      const root = join(directory, "hosts/m1");
      mkdirSync(root, { recursive: true });
      symlinkSync("/old/lab/hosts/m1/root/a", join(root, "plain"));
      symlinkSync("/old/lab/hosts/m1/../../../b", join(root, "up"));
      cut = await killedAt(at, directory, () => repairLinks(directory));
      repairLinks(directory);
      expect(readdirSync(root).map((name) => readlinkSync(join(root, name)))).toEqual([
        join(root, "root/a"),
        join(root, "b"),
      ]);
    }
  },
);
