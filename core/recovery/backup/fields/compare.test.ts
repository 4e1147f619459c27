import { describe, expect, it } from "vitest";
import { schemaOf } from "../../../kubernetes/schema/schema.ts";
import { canWrite, changedFields, copyField, fieldText } from "./compare.ts";
import { revertInList } from "./list-merge.ts";

const POD = schemaOf("v1", "Pod");
const env = (...names: string[]) => ({ spec: { containers: [{ name: "web", env: names.map((name) => ({ name })) }] } });

function revert(before: object, after: object, now: object) {
  const result = structuredClone(now) as Record<string, unknown>;
  for (const field of changedFields(before, after, POD)) if (canWrite(result, field)) copyField(result, field, before);
  return result;
}

describe("the fields of a change", () => {
  it.each([
    [{ metadata: {} }, { metadata: { labels: { "a/b": "1" } } }, "metadata.labels.a/b"],
    [env("A"), env("A", "B"), "spec.containers[name=web].env[name=B]"],
    [env("A", "B"), env("B", "A"), "spec.containers[name=web].env[order]"],
    [env("A"), env("A", "A"), "spec.containers[name=web].env"],
    [{ metadata: { finalizers: ["a"] } }, { metadata: {} }, "metadata.finalizers[a]"],
    [{ spec: {} }, { spec: { affinity: { nodeAffinity: {} } } }, "spec.affinity"],
  ])("of %j to %j are %s", (before, after, text) => {
    expect(changedFields(before, after, POD).map(fieldText)).toEqual([text]);
  });

  it.each([
    [
      "a removed item returns after its neighbor",
      env("A", "B", "C"),
      env("A", "C"),
      env("X", "A", "C"),
      env("X", "A", "B", "C"),
    ],
    ["an order returns around a later item", env("A", "B"), env("B", "A"), env("B", "X", "A"), env("A", "X", "B")],
    ["nothing is written into a container that is gone", env("A", "B"), env("A"), { spec: {} }, { spec: {} }],
    [
      "an added map goes with its last key",
      { metadata: {} },
      { metadata: { labels: { a: "1" } } },
      { metadata: { labels: { a: "1" } } },
      { metadata: {} },
    ],
    [
      "an added map stays for a later key",
      { metadata: {} },
      { metadata: { labels: { a: "1" } } },
      { metadata: { labels: { a: "1", b: "2" } } },
      { metadata: { labels: { b: "2" } } },
    ],
  ])("%s", (_, before, after, now, result) => {
    expect(revert(before, after, now)).toEqual(result);
  });

  it("treat __proto__ as an ordinary name", () => {
    const result = revert(JSON.parse('{"spec":{"__proto__":{"polluted":1}}}'), { spec: {} }, { spec: {} });
    expect(JSON.stringify(result)).toBe('{"spec":{"__proto__":{"polluted":1}}}');
  });
});

it.each([
  ["abc", "aXc", "aXcd", "abcd"],
  ["abc", "aXc", "aXY", "abY"],
  ["ab", "abX", "abXd", "abd"],
  ["abc", "ac", "acd", "abcd"],
  ["abc", "aXc", "abcd", "abcd"],
  ["abc", "aXc", "aYc", undefined],
  ["abc", "ac", "aYc", undefined],
  ["abc", "bc", "bca", undefined],
])("a list that went from %s to %s and is %s now becomes %s", (before, after, now, result) => {
  expect(revertInList([...before], [...after], [...now])?.join("")).toBe(result);
});

it("a list item that both writes changed is merged by its fields, unless they changed the same field", () => {
  const rule = (host: string, ...paths: string[]) => ({ host, http: { paths } });
  const [before, after] = [[rule("prod", "/")], [rule("staging", "/")]];
  expect(revertInList(before, after, [rule("staging", "/", "/api"), rule("new")])).toEqual([
    rule("prod", "/", "/api"),
    rule("new"),
  ]);
  expect(revertInList(before, after, [rule("other", "/")])).toBeUndefined();
});
