/** The `host-loss` check: powers off a host, and runs a command on another host until it succeeds. */
import * as v from "valibot";
import { checkOf } from "../evaluate.ts";
import { text, words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";
import { kind as command } from "./command.ts";

/** Long enough for an election in etcd, and then for standby controllers to take over their leases. */
const FAILOVER_MS = 60_000;

export const kind = finalKind({
  name: "host-loss",
  runs: "at-end",
  args: ({ host }) => v.object({ host, from: host, run: text, checks: words }),
  action: ({ host }) => `powering off ${host}`,
  async perform({ host, from, run }, grader): Promise<Verdict> {
    const test = checkOf(`The test on ${from}`, { ...command, lags: () => true }, { host: from, run });
    const powerOn = await grader.lab.powerOff(host);
    grader.show(`${host} is powered off; waiting for the other hosts to take over`);
    const failure = await grader.awaitPassing([{ ...test, failed: "{output}" }], FAILOVER_MS);
    // the window's Heal button still works
    if (!powerOn()) return bad(`not checked, because ${host} was powered on during the check`);
    grader.show(`${host} is powered on again; waiting for its services`);
    // also after a failure, because the next final check needs the host
    const afterward = await grader.awaitPassing(grader.repeated);
    if (failure !== undefined) return bad(`while ${host} was powered off, ${failure}`);
    return afterward === undefined
      ? good(`the cluster worked while ${host} was powered off, and ${host} came back`)
      : bad(`after ${host} was powered on again, ${afterward}`);
  },
});
