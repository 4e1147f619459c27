/** The `stopped` check: none of the listed programs is running on the hosts. */
import type { CheckKind } from "../kind.ts";
import { processOf } from "../processes.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const [hosts, programs] = [args.words("hosts", inspector.hosts), args.words("programs")];
  const running = programs.flatMap((program) => {
    const where = hosts.filter((host) => processOf(inspector, host, program) !== undefined);
    return where.length === 0 ? [] : [`${program} is running on ${list(where)}`];
  });
  return Promise.resolve(
    running.length > 0
      ? bad(running.join("; "))
      : good(`no ${programs.join(" or ")} process is running on ${list(hosts)}`),
  );
};

export const kind: CheckKind = { name: "stopped", takes: { hosts: "hosts!", programs: "words!" }, evaluate };
