/** The relay applies a lab's link faults to real etcd, also under TLS. */
import { describe, expect, it, onTestFinished } from "vitest";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { openRelayedLab } from "./open-lab.ts";

const release = newestOf("3.6");
const WAIT = { timeout: 60_000, interval: 100 };

describe.skipIf(!isBuilt(release))(`a lab of real etcd behind the relay (${needsRelease(release)})`, () => {
  it("delays writes, isolates the leader, and refuses the other link faults", { timeout: 240_000 }, async () => {
    const { lab, sh, leader, close } = await openRelayedLab({ etcd: release, shape: { tls: true } });
    onTestFinished(close);
    const first = await leader();
    expect(first.real).toBe(release.version);
    expect(await sh("fault loss m1 m2 10")).toContain("this needs the built-in etcd");

    const others = lab.hosts.map(({ name }) => name).filter((name) => name !== first.host);
    expect(await sh(`fault isolate ${first.host}`)).not.toContain("built-in");
    await leader(others);
    expect(await sh("etcdctl --command-timeout 500ms put cut off", first.host)).toContain("Error");
    await sh("fault heal");
    await leader();

    // Whichever member is the leader, a commit needs one round trip.
    await sh("fault delay m1 m2 150; fault delay m1 m3 150; fault delay m2 m3 150");
    const startedAt = performance.now();
    await expect.poll(() => sh("etcdctl put slow link"), WAIT).toBe("OK\n");
    expect(performance.now() - startedAt).toBeGreaterThanOrEqual(300);
  });
});
