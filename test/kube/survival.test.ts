/** Causes each failure of "What does this survive?", and checks its prediction with etcdctl and kubectl. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { LAB_TEMPLATES, PLAIN_SHAPE } from "../../core/contract/labs/state.ts";
import { leaveToNightly } from "../nightly.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";
import { outcomesOf, predictedOutcomes, readSurvival } from "./survival-table.ts";

const WAIT = { timeout: 150_000, interval: 1000 };
const PKI = "/etc/kubernetes/pki/etcd";
const ETCDCTL = `etcdctl --endpoints https://127.0.0.1:2379 --cacert ${PKI}/ca.crt --cert ${PKI}/peer.crt --key ${PKI}/peer.key`;
const SURVIVES = "continues continues continues";
const NO_QUORUM = "stops partial stops";

/** The rows of each template that it does not survive. */
const FATAL: Readonly<Record<string, readonly string[]>> = {
  "three-zones": [],
  "two-data-centers": ["dc1"],
  tiebreaker: [],
};

for (const { id, shape } of LAB_TEMPLATES.filter((template) => template.shape.zones !== undefined)) {
  if (id !== "two-data-centers" && process.env["SURVIVAL"] !== "all") {
    leaveToNightly("survival", `the template ${id}`);
    continue;
  }
  describe.skipIf(!isBuilt)(`the template ${id} (npm run build)`, { timeout: 400_000 }, () => {
    const hosts = new EmptyHosts();
    const { typed } = hosts;
    const names = [...new Set(shape.zones), ...shape.zones!.map((_, at) => `m${at + 1}`)];
    const expected = Object.fromEntries(names.map((name) => [name, FATAL[id]!.includes(name) ? NO_QUORUM : SURVIVES]));

    beforeAll(async () => {
      await hosts.start(shape);
      expect(await hosts.lab.whenFounded(300_000)).toBe(true);
      await vi.waitFor(async () => expect(await typed(`${ETCDCTL} put /kept value`)).toBe("OK\n"), WAIT);
      for (const { name } of hosts.lab.hosts)
        await vi.waitFor(async () => expect(await typed(`${ETCDCTL} get /kept`, name)).toBe("/kept\nvalue\n"), WAIT);
    }, 360_000);
    afterEach(() => hosts.lab.execute("fault.heal", {}));
    afterAll(() => hosts.close(), 60_000);

    async function expectService(host: string, value: string): Promise<void> {
      await expect.poll(() => typed(`${ETCDCTL} put /test ${value}`, host), WAIT).toBe("OK\n");
      await expect.poll(() => typed(`${ETCDCTL} get /test --print-value-only`, host), WAIT).toBe(`${value}\n`);
      await expect
        .poll(() => typed(`kubectl annotate --overwrite namespace default test=${value}-${host}`, host), WAIT)
        .toBe("namespace/default annotated\n");
    }

    /** A member without a leader cannot get one here, so the failures that follow are not a matter of time. */
    async function expectNoQuorum(host: string): Promise<void> {
      await expect
        .poll(() => typed(`${ETCDCTL} endpoint status -w json`, host), WAIT)
        .toContain("etcdserver: no leader");
      expect(await typed(`${ETCDCTL} --command-timeout 1s put /refused 1`, host)).toContain("(status 1)");
      expect(await typed(`${ETCDCTL} --command-timeout 1s get /kept`, host)).toContain("(status 1)");
      await expect.poll(() => typed(`${ETCDCTL} get /kept --consistency s`, host), WAIT).toBe("/kept\nvalue\n");
      // The kubelet restarts an API server whose health check keeps failing.
      await expect.poll(() => typed("kubectl get --raw /readyz", host), WAIT).toMatch(/\[-\]etcd failed|refused/);
      expect(await typed("kubectl --request-timeout 1s get --raw /api/v1/namespaces/default", host)).toContain(
        "(status 1)",
      );
    }

    it("has a prediction for each zone and each host", async () => {
      await expect.poll(() => predictedOutcomes(hosts.lab), WAIT).toEqual(expected);
    });

    it.each(names)("behaves as predicted without %s", async (name) => {
      const { lab } = hosts;
      await expect.poll(() => predictedOutcomes(lab), WAIT).toEqual(expected);
      const { rows } = (await readSurvival(lab)).table;
      const { kind, hosts: lost } = rows.find((row) => row.name === name)!;
      await (kind === "zone"
        ? lab.execute("zone.powerOff", { zone: name })
        : lab.execute("fault.power", { host: name }));
      expect(lab.hosts.filter(({ off }) => off).map((host) => host.name)).toEqual(lost);
      for (const host of lab.hosts.filter(({ off }) => !off))
        await (expected[name] === SURVIVES ? expectService(host.name, name) : expectNoQuorum(host.name));
      await expect.poll(async () => outcomesOf((await readSurvival(lab, true)).observed!), WAIT).toBe(expected[name]);
    });
  });
}

describe.skipIf(!isBuilt)("a member and a learner, without Kubernetes (npm run build)", { timeout: 300_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const observed = async (): Promise<string> => outcomesOf((await readSurvival(hosts.lab, true)).observed!);
  const status = async (field: string): Promise<number> =>
    Number(await typed(`etcdctl endpoint status -w json | jq '.[0].Status.${field}'`));

  beforeEach(async () => {
    await hosts.start({ ...PLAIN_SHAPE, voters: 1, learners: 1, spare: 1 });
    expect(await hosts.lab.whenFounded(200_000)).toBe(true);
  }, 240_000);
  afterEach(() => hosts.close(), 60_000);

  it("probes with a write that goes through Raft, and leaves no key or revision", async () => {
    await expect.poll(observed, WAIT).toBe("continues continues");
    const [index, revision] = [await status("raftIndex"), await status("header.revision")];
    await expect.poll(observed, WAIT).toBe("continues continues");
    expect(await status("raftIndex")).toBeGreaterThan(index);
    expect(await status("header.revision")).toBe(revision);
    expect(await typed("etcdctl get --prefix ''")).toBe("");
  });

  it("does not take a second etcd on a host for the cluster", async () => {
    const flags = [
      "--data-dir /var/lib/second --initial-cluster default=http://m1:2480",
      "--listen-client-urls http://127.0.0.1:2479 --advertise-client-urls http://m1:2479",
      "--listen-peer-urls http://127.0.0.1:2480 --initial-advertise-peer-urls http://m1:2480",
    ].join(" ");
    const unit = `[Service]\nType=notify\nExecStart=/usr/local/bin/etcd ${flags}`;
    expect(
      await typed(
        `echo '${unit}' > /etc/systemd/system/second.service; systemctl daemon-reload; systemctl start second`,
      ),
    ).toBe("");
    await expect
      .poll(async () => (await readSurvival(hosts.lab)).table.notes, WAIT)
      .toEqual(["The columns for writes and reads do not cover the second etcd cluster on m1."]);
    await expect
      .poll(() => predictedOutcomes(hosts.lab), WAIT)
      .toEqual({ m1: "stops partial", m2: "continues continues", m3: "continues continues" });
    await typed("systemctl stop second");
  });

  it("follows the membership when the learner is promoted", async () => {
    await expect
      .poll(() => typed(`etcdctl member promote ${hosts.lab.machine("m2").member.id}; etcdctl member list`), WAIT)
      .toMatch(/false\n.*false\n$/);
    await expect
      .poll(() => predictedOutcomes(hosts.lab), WAIT)
      .toEqual({ m1: "stops partial", m2: "stops partial", m3: "continues continues" });
    await hosts.lab.faults.powerOff("m1");
    await expect.poll(observed, WAIT).toBe("stops partial");
  });

  it("is refused while a drill hides its faults", async () => {
    hosts.lab.seen.concealment.begin([]);
    await expect(readSurvival(hosts.lab)).rejects.toThrow("not available while the drill hides its faults");
  });
});
