/** Both options of kubeadm's guide to keepalived and HAProxy, on empty hosts. */
import { readFileSync } from "node:fs";
import { afterEach, describe, expect, it } from "vitest";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";
import { readSurvival } from "./survival-table.ts";

const WAIT = { timeout: 120_000, interval: 300 };
const GUIDE = readFileSync(new URL("documented-vip.sh", import.meta.url), "utf8");
const KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s";

describe.skipIf(!isBuilt)("kubeadm's guide to a virtual IP (npm run build)", { timeout: 600_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const owners = (): string[] =>
    hosts.lab.hosts.flatMap(({ name, network }) => (network.addresses.length > 0 ? name : []));
  afterEach(() => hosts.close(), 60_000);

  it.for([
    { option: 1, title: "services", log: "journalctl -u keepalived" },
    { option: 2, title: "static pods", log: "crictl logs $(crictl ps --name keepalived -q) 2>&1" },
  ])("gives a cluster that survives the loss of the address's owner: $title", async ({ option, log }) => {
    await hosts.start(4);
    expect(await typed(`OPTION=${option}\n${GUIDE}`)).toMatch(/node\/m4 condition met\n$/);
    await expect.poll(() => typed(log), WAIT).toContain("VRRP_Script(check_apiserver) succeeded");
    await expect.poll(owners, WAIT).toEqual(["m1"]);
    await expect
      .poll(async () => (await readSurvival(hosts.lab)).table.answer, WAIT)
      .toBe("The cluster survives the loss of any one host.");

    await typed("fault power-off m1", "m2");
    await expect
      .poll(() => typed(`${KUBECTL} create deployment web --image=nginx`, "m2"), WAIT)
      .toMatch(/created|exists/);
    await expect.poll(() => typed(`${KUBECTL} get pods -o wide`, "m2"), WAIT).toMatch(/Running.* m4 /);
    expect(owners()).toEqual([expect.stringMatching(/^m[23]$/)]);
  });
});
