/** A retry with the same seed gets the addresses of the earlier attempt, unless another lab has them. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { createDrillLab } from "../../core/drills/run/create-lab.ts";
import { spawnNodeMember } from "../../core/lab/index.ts";
import { library } from "./verify-solution.ts";

async function firstAddress(preferredBlock: number): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-addresses-"));
  const options = { library, name: "first-key", seed: 1, version: "0", clock: nodeClock, etcdProgram: "etcd" };
  const lab = await createDrillLab(
    { ...options, programs: {}, directory: join(directory, "lab"), spawnMember: spawnNodeMember, preferredBlock },
    { programs: {}, onCommand: () => undefined },
  );
  onTestFinished(async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });
  return lab.hosts[0]!.address;
}

it("a drill's lab takes the preferred addresses only if they are free", async () => {
  // Labs take the lowest free block, so no other test has this block.
  expect(await firstAddress(39)).toBe("127.0.39.1");
  expect(await firstAddress(39)).not.toBe("127.0.39.1");
});
