/** The start of each program and of each command of quorum-lab, beside the real programs. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { COMMANDS } from "../../../core/cli/syntax/commands/index.ts";
import { currentKubernetes } from "../../peers/real-kubernetes/releases.ts";
import { builtProgram, referenceEtcd } from "../pair.ts";
import type { Stopwatch } from "../stopwatch.ts";

const ROUNDS = 5;
const REAL_PROGRAMS = {
  etcd: referenceEtcd?.etcd,
  etcdctl: referenceEtcd?.etcdctl,
  etcdutl: referenceEtcd?.etcdutl,
  "kube-apiserver": join(currentKubernetes.directory, "kube-apiserver"),
  "quorum-lab": undefined,
};
/** They need no input, and load more of the program than the help does. */
const WITHOUT_INPUT = [
  "info",
  "lab list",
  "class list",
  "drill list",
  "drill show on-call",
  "drill progress",
  "drill results",
  "drill lint",
  "lesson lint",
  "diagnose --script",
];

export async function starts(watch: Stopwatch): Promise<void> {
  for (let round = 0; round < ROUNDS; round++)
    for (const [name, real] of Object.entries(REAL_PROGRAMS)) {
      const [row, args] = [`${name}, --help`, ["--help"]];
      await watch.measure(row, { program: builtProgram(name), args });
      if (real !== undefined && existsSync(real))
        watch.figures.note(true, row, "ms", "lower", (await watch.time({ program: real, args })).ms);
    }
  for (const line of WITHOUT_INPUT) await watch.measure(`quorum-lab ${line}, no input`, { args: line.split(" ") });
  const helps: number[] = [];
  for (const { name } of COMMANDS) helps.push((await watch.time({ args: [...name.split(" "), "--help"] })).ms);
  watch.figures.note(false, "the slowest command of quorum-lab, --help", "ms", "lower", Math.max(...helps));
}
