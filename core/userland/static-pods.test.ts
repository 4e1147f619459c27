import { expect, it } from "vitest";
import { whenReady } from "./static-pods.ts";
import type { ShellHost } from "./world.ts";

it.each(["off", "closed"] as const)("stops waiting for a pod when its host is %s", async (state) => {
  let looks = 0;
  const host = { off: false, closed: false, containers: { pods: () => ((host[state] = ++looks >= 2), []) } };
  expect(await whenReady(host as unknown as ShellHost, "etcd")).toBe(false);
  expect(looks).toBe(2);
});
