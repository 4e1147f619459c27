/** `quorum-lab lab export --to compose`, with real docker-compose and real etcd. No container engine runs. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { run } from "../harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { type Container, Containers, PATIENCE } from "./containers.ts";
import { Labs, readYaml, repeated } from "./labs.ts";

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
  await labs.create(
    NAME,
    ["--tls"],
    `${repeated("etcdctl put color green")}; echo 'quota-backend-bytes: 50000000' >> /etc/etcd/etcd.conf.yml`,
  );
  ({ directory } = await labs.export(NAME, "compose", "--host", "m1"));
}, 120_000);
afterAll(() => labs.close());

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
    const { services } = readYaml<{ services: Record<string, Service> }>(join(directory, "compose.yaml"))[0]!;
    const containers = await Containers.create(labs.directory, release, ["m1", "m2", "m3"]);
    onTestFinished(() => containers.kill());
    const container = (hostname: string): Container => {
      const { entrypoint = [], command, environment = {}, volumes } = services[hostname]!;
      const mounts = volumes.map((volume) => {
        const [from = "", to = ""] = volume.split(":");
        return [to, from.startsWith("./") ? join(directory, from) : containers.volume(from)] as const;
      });
      return { hostname, command: [...entrypoint, ...command], env: environment, mounts: Object.fromEntries(mounts) };
    };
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
