/** Encodes and decodes the body of the peer endpoint `/members`: a JSON array with exact 64-bit IDs. */
import { GoJsonError, isGoJsonObject, parseGoJson, stringifyGoJson } from "../../membership/go-json.ts";
import { type Member, decodeMember, encodeMember } from "../../membership/member.ts";

export function encodeMembers(members: readonly Member[]): string {
  return `[${members.map((member) => encodeMember(member).toString()).join(",")}]`;
}

/** @throws GoJsonError */
export function decodeMembers(json: Buffer): Member[] {
  const list = parseGoJson(json.toString());
  if (list === null) return [];
  if (!Array.isArray(list)) throw new GoJsonError("the member list is not an array", 0);
  return (list as readonly unknown[]).map((item) => {
    if (!isGoJsonObject(item as never)) throw new GoJsonError("a member is not an object", 0);
    return decodeMember(stringifyGoJson(item as never));
  });
}
