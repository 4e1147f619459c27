import type { OutsideBug } from "./bug.ts";

export const bug: Omit<OutsideBug, "name"> = {
  about: "a young member sends its attributes as bare v2 entries, of which etcd 3.7.1 dies",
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
