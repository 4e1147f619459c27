/** Tests the fast request encoder against the generated codec. */
import { describe, expect, it } from "vitest";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { encodeRequest } from "./encode-request.ts";

const header = { ID: 0x1234_5678_9abc_def0n, username: "root", authRevision: 7 };
const kinds = InternalRaftRequest.fields.filter(({ key, message }) => message !== undefined && key !== "header");

describe("the encoding of a request in the log", () => {
  it.each(kinds.map(({ key, message }) => ({ key, message: message!() })))(
    "$key: matches the generated codec",
    ({ key, message }) => {
      const request = { [key]: message.create() } as Partial<InternalRaftRequest>;
      expect(encodeRequest(header, request).toString("hex")).toBe(
        InternalRaftRequest.encode(InternalRaftRequest.create({ header, ...request })).toString("hex"),
      );
    },
  );

  it("unset fields are ignored", () => {
    const put = {
      key: Buffer.from("a"),
      value: Buffer.from("b"),
      lease: 5n,
      prevKv: true,
      ignoreValue: false,
      ignoreLease: false,
    };
    expect(
      encodeRequest(header, { txn: undefined, put }).equals(
        InternalRaftRequest.encode(InternalRaftRequest.create({ header, put })),
      ),
    ).toBe(true);
    expect(() => encodeRequest(header, { txn: undefined })).toThrow("without a kind");
  });
});
