/** The first seconds of a new cluster, before V8 has optimized the members' code. */
import { put } from "./calls.ts";
import type { Figures } from "./figures.ts";
import { generate } from "./generator.ts";
import { inTurn, kinds, leaderOf, type Side, withCluster } from "./pair.ts";
import { cpuSeconds } from "./process-figures.ts";

const PERIODS = [
  { name: "first second", endSeconds: 1 },
  { name: "first 5 seconds", endSeconds: 5 },
] as const;

async function measure(figures: Figures, { real, cluster }: Side, inFlight: number): Promise<void> {
  const endpoints = [(await leaderOf(cluster)).clientUrl];
  const cpu = (): number => cluster.members.reduce((sum, { pid }) => sum + cpuSeconds(pid), 0);
  const [begun, cpuBefore] = [performance.now(), cpu()];
  const elapsedSeconds = (): number => (performance.now() - begun) / 1000;
  let calls = 0;
  for (const { name, endSeconds } of PERIODS) {
    calls += (await generate(endpoints, put, inFlight, endSeconds - elapsedSeconds())).calls;
    const row = `new cluster, ${name}: puts, ${inFlight} in flight`;
    figures.note(real, row, "/s", "higher", calls / elapsedSeconds());
    figures.note(real, `${row}: member CPU time per call`, "us", "lower", ((cpu() - cpuBefore) / calls) * 1e6);
  }
}

export async function coldPuts(figures: Figures, rounds: number): Promise<void> {
  for (const inFlight of [1, 64])
    for (let round = 0; round < rounds; round++)
      for (const real of inTurn(kinds, round)) await withCluster(real, 3, (side) => measure(figures, side, inFlight));
}
