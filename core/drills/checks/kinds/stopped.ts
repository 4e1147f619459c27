import type { CheckKind } from "../kind.ts";
import { processOf } from "../processes.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = (args, eyes) => {
  const [hosts, programs] = [args.words("hosts", eyes.hosts), args.words("programs")];
  const running = programs.flatMap((program) => {
    const where = hosts.filter((host) => processOf(eyes, host, program) !== undefined);
    return where.length === 0 ? [] : [`${program} is running on ${list(where)}`];
  });
  return Promise.resolve(
    running.length > 0
      ? bad(running.join("; "))
      : good(`no ${programs.join(" or ")} process is running on ${list(hosts)}`),
  );
};

export const kind: CheckKind = { name: "stopped", takes: { hosts: "hosts!", programs: "words!" }, evaluate };
