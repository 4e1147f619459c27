/** Tests that only a kubeconfig that was written here is replaced or removed. */
import { appendFileSync, existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { TestBackups } from "../testing/backups.ts";
import { writeKubeconfig } from "./kubeconfig-file.ts";

const files = new TestBackups();
afterAll(() => files.close());
const server = (token: string) => ({ token, kubeconfig: `server: https://127.0.0.1:1\ntoken: ${token}\n` });

it("replaces the file of a server that was killed, but not that of one that runs", () => {
  const path = join(files.directory, "replaced");
  const removeFirst = writeKubeconfig(path, server("first-token"));
  expect(() => writeKubeconfig(path, server("second-token"))).toThrow("is serving a backup with it");
  // above the highest process ID of any system
  writeFileSync(path, readFileSync(path, "utf8").replace(`ID: ${process.pid}`, "ID: 2147483644"));
  const removeSecond = writeKubeconfig(path, server("second-token"));
  if (process.platform !== "win32") expect(statSync(path).mode & 0o777).toBe(0o600);
  removeFirst();
  expect(readFileSync(path, "utf8")).toContain("second-token");
  removeSecond();
  expect(existsSync(path)).toBe(false);
});

it("never replaces the user's own file", () => {
  const path = files.file("server: https://192.0.2.1\n");
  expect(() => writeKubeconfig(path, server("new-token"))).toThrow("was not written by this command");
  expect(readFileSync(path, "utf8")).toBe("server: https://192.0.2.1\n");
});

it("keeps a file to which another cluster was added", () => {
  const path = join(files.directory, "extended");
  const remove = writeKubeconfig(path, server("first-token"));
  appendFileSync(path, "server: https://192.0.2.1\n");
  remove();
  expect(() => writeKubeconfig(path, server("second-token"))).toThrow("it exists");
  expect(readFileSync(path, "utf8")).toContain("192.0.2.1");
});
