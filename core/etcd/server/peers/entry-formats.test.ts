/** Tests the conversion of entries between the v2 and v3 formats. */
import { describe, expect, it } from "vitest";
import { attributesRequest, versionRequest } from "../../membership/v2-request.ts";
import { PutRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest, RequestHeader } from "../../../base/proto/gen/internalpb.ts";
import {
  Attributes,
  ClusterMemberAttrSetRequest,
  ClusterVersionSetRequest,
} from "../../../base/proto/gen/membershippb.ts";
import { Entry, EntryType, Message, MessageType } from "../../../base/proto/gen/raftpb.ts";
import { Request } from "../../../base/proto/gen/v2pb.ts";
import { readableBy } from "./entry-formats.ts";

const clientUrls = ["http://127.0.0.1:2379"];
const inV2 = [
  Request.encode(versionRequest(7n, "3.4.0")),
  Request.encode(attributesRequest(8n, 0xabcn, { name: "m1", clientUrls })),
];
const request = (ID: bigint, asked: Partial<InternalRaftRequest>): Buffer =>
  InternalRaftRequest.encode(InternalRaftRequest.create({ header: RequestHeader.create({ ID }), ...asked }));
const inV3 = [
  request(7n, { clusterVersionSet: ClusterVersionSetRequest.create({ ver: "3.4.0" }) }),
  request(8n, {
    clusterMemberAttrSet: ClusterMemberAttrSetRequest.create({
      memberID: 0xabcn,
      memberAttributes: Attributes.create({ name: "m1", clientUrls }),
    }),
  }),
];
const put = request(9n, { put: PutRequest.create({ key: Buffer.from("k") }) });

function carrying(data: readonly Buffer[], type: Message["type"] = MessageType.MsgApp): Message {
  return Message.create({
    type,
    to: 2n,
    entries: data.map((bytes, at) =>
      Entry.create({ index: at + 1, term: 3, type: EntryType.EntryNormal, data: bytes }),
    ),
  });
}

describe("member attribute and cluster version entries sent to a peer", () => {
  it("3.5 gets them as they are in the log", () => {
    const message = carrying([...inV2, ...inV3], MessageType.MsgApp);
    expect(readableBy(message, "3.5.0")).toBe(message);
  });

  it.each([
    ["3.4.23", inV2],
    ["3.6.17", inV3],
    ["3.7.1", inV3],
  ])("%s gets the format that it can read, whichever the log has", (version, readable) => {
    for (const type of [MessageType.MsgApp, MessageType.MsgProp]) {
      for (const own of [inV2, inV3])
        expect(readableBy(carrying([...own, put], type), version)).toEqual(carrying([...readable, put], type));
    }
  });

  it("are held until the peer's version is known, unlike other entries", () => {
    for (const own of [inV2, inV3]) expect(readableBy(carrying([put, own[0]!]), undefined)).toBeUndefined();
    const others = carrying([put, request(1n, { authEnable: {} })]);
    expect(readableBy(others, undefined)).toBe(others);
    expect(readableBy(others, "3.4.23")).toBe(others);
  });

  it("are not searched for in a ReadIndex context", () => {
    const question = carrying(
      [Buffer.from("08a2060000000000", "hex"), Buffer.from("a206ffffffffffff", "hex")],
      MessageType.MsgReadIndex,
    );
    expect(readableBy(question, "3.4.23")).toBe(question);
    expect(readableBy(question, undefined)).toBe(question);
  });
});
