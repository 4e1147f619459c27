import type { UnsimulatedBug } from "./bug.ts";

export const bug: Omit<UnsimulatedBug, "name"> = {
  about: "a new member publishes its attributes as bare v2 entries, which crash etcd 3.7.1",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/peers/entry-formats.ts",
      from: 'return major === 3 && minor < 5 ? "v2" : "v3";',
      to: 'return major === 3 && minor < 9 ? "v2" : "v3";',
    },
  ],
  test: "test/peers/real-etcd/young-members.test.ts",
};
