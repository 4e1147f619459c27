/** The template `kubeadm-vip`: clients and workers outlive any one host, and each side of a partition has an owner. */
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { VIP_SHAPE } from "../../core/contract/labs/state.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";
import { readSurvival } from "./survival-table.ts";

const WAIT = { timeout: 120_000, interval: 300 };
const READY = "kubectl get --raw /readyz --request-timeout=2s";

describe.skipIf(!isBuilt)("a lab of the template kubeadm-vip (npm run build)", { timeout: 300_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const owners = (): string[] =>
    hosts.lab.hosts.flatMap(({ name, network }) => (network.addresses.length > 0 ? name : []));
  const survival = async () => (await readSurvival(hosts.lab)).table;
  const isWhole = async (): Promise<void> => {
    await vi.waitFor(() => expect(owners()).toEqual(["m1"]), WAIT);
    const survives = "The cluster survives the loss of any one host.";
    await vi.waitFor(async () => expect((await survival()).answer).toBe(survives), WAIT);
  };

  beforeAll(async () => {
    await hosts.start(VIP_SHAPE);
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
    await isWhole();
  }, 400_000);
  afterEach(async () => {
    await typed("fault heal", "m5");
    await isWhole();
  }, 300_000);
  afterAll(() => hosts.close(), 60_000);

  it("predicts the move of the address, and runs a new pod without its owner", async () => {
    const { rows } = await survival();
    expect(rows[0]!.predicted.api!.reason).toBe(
      "the virtual IP moves to m2, and the load balancer on m2 uses m2 and m3",
    );
    await typed("fault power-off m1", "m2");
    await expect.poll(() => typed("kubectl create deployment web --image=nginx", "m3"), WAIT).toMatch(/created|exists/);
    await expect.poll(() => typed("kubectl get pods -o wide", "m3"), WAIT).toMatch(/Running.* m[45] /);
    expect(owners()).toEqual(["m2"]);
  });

  it("moves the address away from a stopped HAProxy, and breaks a watch", async () => {
    const watch = typed("kubectl get --raw '/api/v1/pods?watch=1' > /dev/null 2>&1; echo ended", "m3");
    await typed("systemctl stop haproxy");
    await expect.poll(owners, WAIT).toEqual(["m2"]);
    expect(await watch).toBe("ended\n");
    await expect.poll(() => typed(READY), WAIT).toMatch(/^ok/);
    await typed("systemctl start haproxy");
  });

  it("gives each side of a partition its own owner", async () => {
    await typed("fault isolate m1");
    await expect.poll(owners, WAIT).toEqual(["m1", "m2"]);
    await expect.poll(() => typed(READY, "m3"), WAIT).toMatch(/^ok/);
    expect(await typed("kubectl get nodes --request-timeout=2s")).toContain("(status 1)");
  });

  it("says that the address is a single point of failure without the backups", async () => {
    await typed("for host in m2 m3; do ssh $host systemctl stop keepalived; done");
    expect((await survival()).rows[0]!.predicted.api).toMatchObject({
      // The kubelets of the control-plane nodes use their own API servers.
      outcome: "partial",
      reason: expect.stringContaining("the virtual IP is on m1, and no other host takes it over"),
    });
    await typed("for host in m2 m3; do ssh $host systemctl start keepalived; done");
  });

  it("elects an owner when it is opened again", async () => {
    await hosts.openAfter(0);
    expect(owners()).toEqual([]);
    hosts.lab.start();
    await expect.poll(() => typed(READY), WAIT).toMatch(/^ok/);
  });
});
