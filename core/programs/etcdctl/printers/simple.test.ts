import { expect, it } from "vitest";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { printSimple } from "./simple.ts";

it("pads short IDs in member messages, but not in the leadership transfer message", () => {
  const leader = 0xa8f3458387986dn;
  const moved = printSimple(
    { kind: "move-leader", leader, target: 0xc61f33e98087dec2n, response: pb.MoveLeaderResponse.create({}) },
    { hex: false },
  );
  expect(moved.toString()).toBe("Leadership transferred from a8f3458387986d to c61f33e98087dec2\n");
  const removed = printSimple(
    { kind: "member-remove", id: leader, response: pb.MemberRemoveResponse.create({}) },
    { hex: false },
  );
  expect(removed.toString()).toBe("Member   a8f3458387986d removed from cluster                0\n");
});
