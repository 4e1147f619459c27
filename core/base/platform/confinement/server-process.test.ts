import { join, resolve } from "node:path";
import { expect, it } from "vitest";
import { rootEnvironment, shownPath } from "./server-process.ts";

it("shows a real path as the container sees it, and leaves other text unchanged", () => {
  const host = resolve("/labs/m1");
  const root = join(host, "container");
  const mounts = [
    { path: "/host", real: join(host, "etc") },
    { path: "/keys", real: join(host, "etc", "pki") },
    { path: "/policy.yaml", real: join(host, "audit.yaml") },
  ];
  const env = rootEnvironment({ host, root, mounts, cwd: "/", files: [] });
  const paths = ["etc/pki/ca.crt", "etc/pki2", "audit.yaml", "container/tmp/a"].map((path) => join(host, path));
  expect([...paths, "/registry"].map((text) => shownPath(env, text))).toEqual([
    "/keys/ca.crt",
    "/host/pki2",
    "/policy.yaml",
    "/tmp/a",
    "/registry",
  ]);
  expect(shownPath({}, root)).toBe(root);
});
