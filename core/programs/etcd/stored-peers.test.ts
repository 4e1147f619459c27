import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { MemberOptions } from "../../etcd/server/options.ts";
import { hostAddressBook } from "../host-address-book.ts";
import { registerOwnUrls } from "./stored-peers.ts";

const directory = mkdtempSync(join(tmpdir(), "stored-peers-"));
afterAll(() => rmSync(directory, { recursive: true }));

const bookOf = (self: string): HostAddressBook =>
  hostAddressBook({
    self,
    hosts: { m1: "127.0.9.1", m2: "127.0.9.2", m3: "127.0.9.3" },
    ports: {},
    register: join(directory, "register"),
  });

beforeAll(() => {
  const urls: Partial<MemberOptions> = {
    listenPeerUrls: [],
    advertisePeerUrls: [],
    listenClientUrls: ["https://127.0.0.1:12379", "https://127.0.9.2:12379"],
    advertiseClientUrls: ["https://127.0.9.2:12379", "https://192.0.2.1:12379"],
  };
  registerOwnUrls(urls as MemberOptions, bookOf("m2"));
});

it("lets other hosts connect to a member that also listens on loopback", () => {
  expect(bookOf("m1").stored!.refusal("https://127.0.9.2:12379")).toBeUndefined();
});

it.each([
  ["another port of the member's host", "https://127.0.9.2:22379"],
  ["the member's port on another host", "https://127.0.9.3:12379"],
  ["an advertised address outside the lab", "https://192.0.2.1:12379"],
])("still refuses %s", (_, url) => {
  expect(bookOf("m1").stored!.refusal(url)).toContain("this address comes from stored data");
});
