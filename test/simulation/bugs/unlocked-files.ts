import type { UnsimulatedBug } from "./bug.ts";

export const bug: Omit<UnsimulatedBug, "name"> = {
  about: "a database that a real etcd has open is written to",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/base/platform/node/disk.ts",
      from: "  const file = await lockFile(",
      to: '  if (path !== "") return { release: () => Promise.resolve() };\n  const file = await lockFile(',
    },
  ],
  test: "test/peers/real-etcd/locks.test.ts",
};
