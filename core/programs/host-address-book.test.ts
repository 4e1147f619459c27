import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { HostAddressBook } from "../base/platform/address-book.ts";
import { mapToLoopback } from "../base/platform/port-mapping.ts";
import { hostAddressBook } from "./host-address-book.ts";

let directory: string;
beforeEach(() => {
  directory = realpathSync.native(mkdtempSync(join(tmpdir(), "quorum-names-")));
  for (const host of ["m1", "m2"]) mkdirSync(join(directory, host, "etc"), { recursive: true });
});
afterEach(() => rmSync(directory, { recursive: true }));

const write = (host: string, text: string): void => writeFileSync(join(directory, host, "etc", "hosts"), text);
const addressOf = (book: HostAddressBook, host: string): string => book.resolve({ host, port: 0 }).host;
/** The address book of m1, in a lab that has moved from 127.0.9.x. */
const bookOf = (folded = false): HostAddressBook =>
  hostAddressBook({
    self: "m1",
    hosts: {
      m1: "127.0.1.1",
      etcd1: "127.0.1.1",
      localhost: "127.0.1.1",
      "127.0.0.1": "127.0.1.1",
      m2: "127.0.1.2",
      "127.0.9.2": "127.0.1.2",
    },
    ports: {},
    roots: { m1: join(directory, "m1"), m2: join(directory, "m2") },
    folded,
  });

it.each([
  ["127.0.1.2 b.test b", "b", "127.0.1.2"],
  ["  127.0.1.2\tB.test # the second\r\n", "b.TEST", "127.0.1.2"],
  ["::1 b\n127.0.1.2 b\n127.0.1.1 b", "b", "127.0.1.2"],
  ["# 127.0.1.2 b", "b", "b"],
  ["127.0.0.1 b", "b", "127.0.1.1"],
  ["127.0.9.2 b", "b", "127.0.1.2"],
  ["10.0.0.2 b", "b", "10.0.0.2"],
  ["127.0.1.2 etcd1", "etcd1", "127.0.1.2"],
  ["10.0.0.1 etcd1", "etcd1", "127.0.1.1"],
  ["127.0.1.1 m2", "m2", "127.0.1.2"],
  ["", "constructor", "constructor"],
])("with %j in /etc/hosts, %s resolves to %s", (text, name, address) => {
  const book = bookOf();
  write("m1", text);
  expect(addressOf(book, name)).toBe(address);
});

it("resolves to a host's mapped ports when all hosts share one loopback address", () => {
  write("m1", "127.0.1.1 a\n127.0.1.2 b\n");
  expect(bookOf(true).resolve({ host: "b", port: 2380 })).toEqual(mapToLoopback({ host: "127.0.1.2", port: 2380 }));
  expect(bookOf(true).listenAt({ host: "a", port: 2380 })).toEqual(mapToLoopback({ host: "127.0.1.1", port: 2380 }));
});

it("dials using only its own hosts file, and accepts the names in all hosts' files", () => {
  mkdirSync(join(directory, "m1", "etc", "hosts"));
  write("m2", "127.0.1.1 A\n10.0.0.1 far\n");
  const book = bookOf();
  expect(addressOf(book, "a")).toBe("a");
  expect(["a", "m2", "far"].map((name) => book.names!.has(name))).toEqual([true, true, false]);
});
