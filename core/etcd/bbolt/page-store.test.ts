import { queryObjects } from "node:v8";
import { expect, it } from "vitest";
import type { DiskFile } from "../../base/platform/disk.ts";
import type { Page } from "./page.ts";
import { PageStore } from "./page-store.ts";

it("lets go of replaced pages, even if the cache never fills", () => {
  class WrittenPage {
    readonly data = Buffer.alloc(4096);
    readonly overflow = 0;
    constructor(readonly id: number) {}
  }
  const store = new PageStore({} as DiskFile, "/db", 4096, 64 * 1024 * 1024);
  for (let write = 0; write < 1000; write++) store.put(new WrittenPage(2 + (write % 10)) as unknown as Page);
  expect(queryObjects(WrittenPage, { format: "count" })).toBeLessThanOrEqual(20);
  expect(store.get(2, 12).id).toBe(2);
});
