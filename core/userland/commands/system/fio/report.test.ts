import { expect, it } from "vitest";
import type { Job } from "./job.ts";
import { Latencies } from "./latencies.ts";
import { asText } from "./report.ts";

it("prints three percentiles per row if the largest has seven digits, like fio 3.33", () => {
  const writes = new Latencies();
  for (const nanos of [10, 20, 4_014_080]) writes.add(nanos);
  const text = asText({ name: "job", blockSize: 512 } as Job, { writes, syncs: new Latencies(), ms: 5, error: 0 }, 1);
  expect(text).toContain("(nsec):\n     |  1.00th=[     10],  5.00th=[     10], 10.00th=[     10],\n     | 20.00th=");
});
