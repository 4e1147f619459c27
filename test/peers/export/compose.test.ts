/** `quorum-lab lab export --to compose`, with real docker-compose and real etcd. No container engine runs. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { run } from "../harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { type Container, Containers, PATIENCE } from "./containers.ts";
import { Labs, readYaml, repeated, restoreCalls } from "./labs.ts";

interface Service {
  readonly entrypoint?: string[];
  readonly command: string[];
  readonly environment?: Record<string, string>;
  readonly volumes: string[];
  readonly healthcheck: { readonly test: string[] };
}

const NAME = "shop: $HOME `id` #1";
const release = newestOf("3.7");
const compose = join(process.env["PEER_KUBE_TOOLS"] ?? "/nonexistent", "docker-compose");
const labs = new Labs();
let directory: string;

beforeAll(async () => {
  const script = [
    repeated("etcdctl put color green"),
    // A new cluster's data has no version until all members have met, and an older etcd starts on such data.
    repeated(`etcdctl endpoint status -w fields | grep 'StorageVersion.*"3.7'`),
    "echo 'quota-backend-bytes: 50000000' >> /etc/etcd/etcd.conf.yml",
  ];
  await labs.create(NAME, ["--tls"], script.join("; "));
  ({ directory } = await labs.export(NAME, "compose", "--host", "m1"));
}, 120_000);
afterAll(() => labs.close());

async function project(etcd = release) {
  const { services } = readYaml<{ services: Record<string, Service> }>(join(directory, "compose.yaml"))[0]!;
  const containers = await Containers.create(labs.directory, etcd, ["m1", "m2", "m3"]);
  onTestFinished(() => containers.kill());
  const container = (hostname: string): Container => {
    const { entrypoint = [], command, environment = {}, volumes } = services[hostname]!;
    const mounts = volumes.map((volume) => {
      const [from = "", to = ""] = volume.split(":");
      return [to, from.startsWith("./") ? join(directory, from) : containers.volume(from)] as const;
    });
    return { hostname, command: [...entrypoint, ...command], env: environment, mounts: Object.fromEntries(mounts) };
  };
  return { services, containers, container };
}

it.skipIf(!existsSync(compose))("is accepted by docker-compose (needs docker-compose in PEER_KUBE_TOOLS)", async () => {
  const { stdout, stderr } = await run(compose, ["config", "--format", "json"], { cwd: directory });
  const { name, services } = JSON.parse(stdout);
  expect(stderr).toBe("");
  expect(name).toBe("etcd-shop-home-id-1");
  expect(Object.keys(services)).toEqual(["m1", "m2", "m3", "tools"]);
  expect(services.m2).toMatchObject({
    image: "gcr.io/etcd-development/etcd:v3.7.4",
    command: expect.arrayContaining(["--quota-backend-bytes=50000000"]),
    ports: [{ host_ip: "127.0.0.1", target: 2379 }],
  });
});

it.skipIf(!isBuilt(release) || process.platform !== "linux")(
  `restores once, keeps later writes, and replaces a member that lost its volume (${needsRelease(release)})`,
  async () => {
    const { services, containers, container } = await project();
    const [m1, m2, m3] = [container("m1"), container("m2"), container("m3")];
    const script = services["m3"]!.entrypoint!;
    const valueOn = (member: Container): Promise<string> =>
      vi.waitFor(() => containers.etcdctl(member, "get", "color", "--print-value-only"), PATIENCE);

    await containers.output(container("tools"));
    for (const member of [m1, m2]) containers.start(member);
    expect(await valueOn(m1)).toBe("green\n");
    // A member may have its first start after the others have a quorum.
    containers.start(m3);
    expect(await valueOn(m3)).toBe("green\n");
    await vi.waitFor(() => containers.etcdctl(m3, ...services["m3"]!.healthcheck.test.slice(2)), PATIENCE);
    await vi.waitFor(() => containers.etcdctl(m1, "put", "color", "blue"), PATIENCE);

    await containers.kill();
    const started = [m1, m2, m3].map((member) => containers.start(member));
    expect(await valueOn(m3)).toBe("blue\n");

    await containers.kill([started[2]!]);
    rmSync(containers.volume("m3-data"), { recursive: true });
    containers.volume("m3-data");
    expect(await containers.run(m3)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("m3 has lost its data"),
    });
    await valueOn(m1);
    await valueOn(m2);
    expect((await containers.run(m3, [...script, "restore"], join(directory, "snapshot.db"))).stderr).toContain(
      "m3 has already run in this cluster",
    );
    expect((await containers.run(m1, [...script, "rejoin"])).stderr).toContain("never overwritten");
    await containers.output(m3, [...script, "rejoin"]);
    // m3 exits if the member that it asks has not applied the change yet, and only Compose would restart it.
    await valueOn(m1);
    await valueOn(m2);
    containers.start(m3);
    expect(await valueOn(m3)).toBe("blue\n");
    const members = await vi.waitFor(() => containers.etcdctl(m3, "member", "list"), PATIENCE);
    expect(members.match(/(?<=started, )\w+/g)?.toSorted()).toEqual(["m1", "m2", "m3"]);
  },
  300_000,
);

it.skipIf(process.platform === "win32")("verifies a backup first, and stops at any line that fails", async () => {
  const calls = await restoreCalls(directory, "docker");
  expect([calls[0], calls.at(-1)]).toEqual([expect.stringContaining(" m1 verify "), "compose up -d"]);
  expect(calls.join()).not.toContain("--volumes");
  for (let failing = 1; failing < calls.length; failing++)
    expect(await restoreCalls(directory, "docker", failing)).toHaveLength(failing);
});

const older = newestOf("3.6");
it.skipIf(!isBuilt(release) || !isBuilt(older) || process.platform !== "linux")(
  `restores a backup, and never lets members with different data form a cluster (${needsRelease(release)})`,
  async () => {
    const { services, containers, container } = await project();
    const [m1, m2, m3] = [container("m1"), container("m2"), container("m3")];
    const calls = await restoreCalls(directory, "docker");
    const [verify, restore] = ["verify", "restore"].map((action) => [
      ...services["m1"]!.entrypoint!,
      ...new RegExp(` m1 (${action} .*)`).exec(calls.join("\n"))![1]!.split(" "),
    ]) as [string[], string[]];
    const [backup, damaged] = [join(labs.directory, "backup.db"), join(labs.directory, "damaged.db")];
    const snapshot = join(directory, "snapshot.db");
    await containers.output(container("tools"));
    for (const member of [m1, m2]) containers.start(member);
    await vi.waitFor(() => containers.etcdctl(m1, "put", "color", "blue"), PATIENCE);
    await vi.waitFor(() => containers.etcdctl(m1, "snapshot", "save", backup), PATIENCE);
    await vi.waitFor(() => containers.etcdctl(m1, "put", "color", "red"), PATIENCE);
    writeFileSync(damaged, readFileSync(backup, "latin1").replaceAll("blue", "glue"), "latin1");

    const refusal = { code: 1, stderr: expect.stringContaining("The backup cannot be restored") };
    expect(await containers.run(m1, verify, damaged)).toMatchObject(refusal);
    expect(await containers.output(m1, verify, backup)).toContain("etcd starts on it");
    expect(readdirSync(containers.volume("m1-data"))).toEqual(["data"]);
    // The older etcdutl restores it without an error.
    const old = await project(older);
    await old.containers.output(old.container("tools"));
    expect(await old.containers.run(old.container("m1"), verify, backup)).toMatchObject(refusal);

    await containers.kill();
    for (const name of ["m1-data", "m2-data"]) rmSync(join(containers.volume(name), "data"), { recursive: true });
    const clusterIdOf = async (member: Container, command: string[], file: string): Promise<string> =>
      /"cluster-id": "(\w+)"/.exec((await containers.run(member, command, file)).stderr)![1]!;
    const withVolume = (name: string): Container => ({
      ...m2,
      mounts: { ...m2.mounts, "/var/lib/etcd": containers.volume(name) },
    });
    // In parallel, because each waits for the other members, which are stopped.
    const [failed, ...ids] = await Promise.all([
      containers.run(m2, restore, damaged),
      clusterIdOf(m1, restore, backup),
      clusterIdOf(withVolume("other-file"), restore, snapshot),
      clusterIdOf(withVolume("other-bump"), [...restore, "--bump-revision=5"], backup),
      clusterIdOf(withVolume("other-run"), [...restore.slice(0, -1), "--initial-cluster-token=earlier"], backup),
    ]);
    expect([failed.code, new Set(ids).size]).toEqual([1, 4]);
    expect(await containers.run(m2)).toMatchObject({ code: 1, stderr: expect.stringContaining("If a restore failed") });
    // It has never started, so only the other members' restore shows that snapshot.db is outdated.
    expect(await containers.run(m3)).toMatchObject({ code: 1, stderr: expect.stringContaining("m3 has no data") });
    expect(await clusterIdOf(m2, restore, backup)).toBe(ids[0]);
    for (const member of [m1, m2]) containers.start(member);
    expect(await vi.waitFor(() => containers.etcdctl(m2, "get", "color"), PATIENCE)).toBe("color\nblue\n");
  },
  300_000,
);
