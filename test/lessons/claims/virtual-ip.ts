/** What the lesson on a virtual IP says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { LabState } from "../../../core/contract/state.ts";
import type { Claims } from "../claims.ts";

const owners = ({ members }: LabState): string[] => members.flatMap(({ host, addresses }) => (addresses ? host : []));

export const claims: Claims = {
  "Lose the only load balancer": ({ output, state }) => {
    expect(output).toContain(":8443: connect: no route to host");
    expect(owners(state)).toEqual([]);
  },
  "Move the address by hand": ({ output, state }) => {
    expect(output).toMatch(/^m5 /m);
    expect(owners(state)).toEqual(["m2"]);
  },
  "Let keepalived choose the owner": async ({ state, run }) => {
    expect(owners(state)).toEqual(["m1"]);
    const priorities = "for h in m1 m2 m3; do ssh $h grep -o 'priority.*' /etc/keepalived/keepalived.conf; done";
    expect(await run("m3", priorities)).toBe("priority 200\npriority 180\npriority 160\n");
  },
  "Lose the owner": ({ why, output, state }) => {
    expect(output).toContain(`0m${/gap was \W*([\d.]+) seconds/.exec(why)![1]!}`);
    expect(owners(state)).toEqual(["m2"]);
  },
  "Stop only HAProxy": ({ output, state }) => {
    expect(output).toContain("refused");
    expect(owners(state)).toEqual(["m1"]);
  },
  "Track HAProxy": async ({ state, run }) => {
    expect(owners(state)).toEqual(["m2"]);
    expect(await run("m1", "journalctl -u keepalived")).toContain("VRRP_Script(haproxy_runs) failed");
  },
  "Split the network": ({ state }) => expect(owners(state)).toEqual(["m1", "m2"]),
  "Write on both sides": async ({ outputs, run }) => {
    expect(outputs.join("\n")).not.toContain("configmap/from-m1 created");
    expect(await run("m3", "kubectl get configmaps -o name | grep from-")).toBe("configmap/from-m3\n");
  },
};
