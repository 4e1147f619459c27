import { connect, createServer, type Server, type Socket } from "node:net";
import { plainAddressBook } from "../base/platform/address-book.ts";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { PublishedPorts, readPublishedPort } from "./published-ports.ts";

describe("the port specification", () => {
  test.each([
    ["12379:m1:2379", { address: "127.0.0.1", port: 12379, host: "m1", hostPort: 2379 }],
    ["127.0.0.1:0:m1:2379", { address: "127.0.0.1", port: 0, host: "m1", hostPort: 2379 }],
    ["[::1]:6443:m2:6443", { address: "::1", port: 6443, host: "m2", hostPort: 6443 }],
  ])("%s", (written, port) => {
    expect(readPublishedPort(written)).toEqual(port);
  });

  test.each([
    "",
    "2379",
    "12379:2379",
    "m1:2379",
    "12379:m1:0",
    "70000:m1:2379",
    "::1:6443:m1:6443",
    "12379:m1:2379:more",
  ])("rejects %j", (written) => {
    expect(readPublishedPort(written)).toBeUndefined();
  });
});

describe("a published port", () => {
  const ports = new PublishedPorts();
  let member: Server;
  let memberPort: number;

  beforeEach(async () => {
    // responds only after the client has finished sending, like a program that reads to EOF
    member = createServer({ allowHalfOpen: true }, (socket) => {
      let output = "";
      socket.on("data", (part) => (output += part.toString())).once("end", () => socket.end(`heard ${output}`));
    });
    memberPort = await new Promise((resolve) =>
      member.listen(0, "127.0.0.1", () => resolve((member.address() as { port: number }).port)),
    );
  });
  afterEach(() => {
    ports.close();
    member.close();
  });

  const dial = (at: string): Socket => connect({ host: "127.0.0.1", port: Number(at.split(":")[1]) });
  const open = (port: number): Promise<string> =>
    ports.open(
      { address: "127.0.0.1", port: 0, host: "m1", hostPort: port },
      { host: "127.0.0.1", port, book: plainAddressBook },
    );

  test("forwards data in both directions until each side has finished", async () => {
    const visitor = dial(await open(memberPort));
    let heard = "";
    visitor.on("data", (part) => (heard += part.toString()));
    visitor.end("hello");
    await new Promise((resolve) => visitor.once("close", resolve));
    expect(heard).toBe("heard hello");
  });

  test("closes the connection if nothing is listening, and accepts the next one", async () => {
    const at = await open(memberPort);
    await new Promise((resolve) => member.close(resolve));
    for (let visit = 0; visit < 2; visit++)
      await new Promise((resolve) =>
        dial(at)
          .on("error", () => undefined)
          .once("close", resolve)
          .resume(),
      );
  });

  test("closes its open connections when it is closed", async () => {
    const at = await open(memberPort);
    const visitor = dial(at)
      .on("error", () => undefined)
      .resume();
    await new Promise((resolve) => member.once("connection", resolve));
    const over = new Promise((resolve) => visitor.once("close", resolve));
    ports.close();
    visitor.end();
    await over;
    const error = await new Promise<NodeJS.ErrnoException>((resolve) => dial(at).once("error", resolve));
    expect(error.code).toBe("ECONNREFUSED");
  });
});
