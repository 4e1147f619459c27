/** Decoding of protobuf, JSON and CBOR, also of what the table lacks and of damaged values. */
import { encode } from "cborg";
import { describe, expect, it } from "vitest";
import { DecodeError, encodeStored } from "../schema/index.ts";
import { asServed, clusterApis, decodeUpstream, servedVersions, upstreamResources } from "./index.ts";

/** A protobuf field: a number is a varint, and the rest is length-delimited. */
function field(no: number, ...content: (number | string | Buffer)[]): Buffer {
  const varint = (value: number): number[] => (value < 128 ? [value] : [(value % 128) + 128, ...varint(value >> 7)]);
  if (typeof content[0] === "number") return Buffer.from([...varint(no * 8), ...varint(content[0])]);
  const body = Buffer.concat(content.map((part) => Buffer.from(part as string)));
  return Buffer.concat([Buffer.from([...varint(no * 8 + 2), ...varint(body.length)]), body]);
}

const stored = (apiVersion: string, kind: string, ...fields: Buffer[]): Buffer =>
  Buffer.concat([Buffer.from("k8s\0"), field(1, field(1, apiVersion), field(2, kind)), field(2, ...fields)]);
const NAME = field(1, field(1, "a"));

describe("protobuf", () => {
  it("reports the unknown fields that are set, by path and number", () => {
    const container = field(2, field(1, "c"), field(900, "later"), field(901, 0));
    const { object, undecoded } = decodeUpstream(stored("v1", "Pod", NAME, field(2, container), field(99, 7)));
    expect(object["spec"]).toEqual({ containers: [{ name: "c", resources: {} }] });
    expect(undecoded).toEqual(["spec.containers[0].#900", "#99"]);
  });

  it("reads repeated numbers, packed or not", () => {
    const groups = field(14, field(4, Buffer.from([1, 0xac, 0x02])), field(4, 5));
    const { object } = decodeUpstream(stored("v1", "Pod", NAME, field(2, groups)));
    expect(object["spec"]).toMatchObject({ securityContext: { supplementalGroups: [1, 300, 5] } });
  });

  it("reads kinds and fields that Kubernetes has removed", () => {
    const policy = decodeUpstream(stored("policy/v1beta1", "PodSecurityPolicy", NAME, field(2, field(1, 1))));
    expect(policy).toMatchObject({ object: { spec: { privileged: true } }, undecoded: [] });
    const service = decodeUpstream(stored("v1", "Service", NAME, field(2, field(16, "zone"))));
    expect(service.object["spec"]).toEqual({ topologyKeys: ["zone"] });
  });

  it("prints a field that only some releases have exactly if it was stored", () => {
    const node = (...fields: Buffer[]): unknown =>
      decodeUpstream(stored("storage.k8s.io/v1", "CSINode", ...fields)).object;
    expect(node(NAME)).not.toHaveProperty("status");
    expect(node(NAME, field(3))).toHaveProperty("status", {});
  });

  it("prints the empty timestamp of a template as the cluster's release did", () => {
    const value = stored("v1", "PodTemplate", NAME, field(2, field(1)));
    const metadata = (apiService: string): unknown =>
      (decodeUpstream(value, clusterApis(["v1.", apiService])).object["template"] as { metadata: unknown }).metadata;
    expect(metadata("v1beta1.resource.k8s.io")).toEqual({ creationTimestamp: null });
    expect(metadata("v1.resource.k8s.io")).toEqual({});
  });

  it("reads the metadata of an unknown kind, and reports the other fields", () => {
    expect(decodeUpstream(stored("route.openshift.io/v1", "Route", NAME, field(2, field(1, "host"))))).toEqual({
      object: { apiVersion: "route.openshift.io/v1", kind: "Route", metadata: { name: "a" } },
      undecoded: ["#2"],
    });
    expect(decodeUpstream(stored("constructor", "Odd", field(1, 3)))).toEqual({
      object: { apiVersion: "constructor", kind: "Odd", metadata: {} },
      undecoded: ["#1"],
    });
  });

  it("keeps a key named __proto__ as data", () => {
    const { object } = decodeUpstream(stored("v1", "ConfigMap", NAME, field(2, field(1, "__proto__"), field(2, "x"))));
    expect(Object.entries(object["data"] as object)).toEqual([["__proto__", "x"]]);
  });
});

/** As Kubernetes writes it: the tag "self-described", then a map whose strings are byte strings. */
function cbor(spec: Buffer): Buffer {
  const parts = ["apiVersion", "a.example.com/v1", "kind", "A", "metadata", new Map(), "spec"];
  const encoded = parts.map((part) => encode(typeof part === "string" ? Buffer.from(part) : part));
  return Buffer.concat([Buffer.from("d9d9f7a4", "hex"), ...encoded, spec]);
}

it("reads CBOR, with its byte strings, base64 tag and 64-bit integers", () => {
  const spec = (value: Uint8Array): unknown => decodeUpstream(cbor(Buffer.from(value))).object["spec"];
  expect(spec(encode([Buffer.from("Zoë"), 2n ** 53n + 1n, -5, 0.5, null]))).toEqual([
    "Zoë",
    2n ** 53n + 1n,
    -5,
    0.5,
    null,
  ]);
  expect(spec(Buffer.from("d64300ff01", "hex"))).toBe("AP8B");
  expect(Object.entries(spec(encode(new Map([[Buffer.from("__proto__"), 1]]))) as object)).toEqual([["__proto__", 1]]);
});

describe("a damaged value", () => {
  const json = (rest: string): Buffer => Buffer.from(`{"apiVersion":"v1","kind":"Secret","metadata":{},${rest}`);
  function errorOf(value: Buffer): DecodeError | undefined {
    try {
      const { object } = decodeUpstream(value);
      for (const resource of upstreamResources().filter(({ kind }) => kind === object.kind))
        for (const apiVersion of servedVersions(resource, object.apiVersion)) asServed(object, apiVersion);
      return undefined;
    } catch (error) {
      if (error instanceof DecodeError) return error;
      throw error;
    }
  }

  it.each([
    ["empty", Buffer.alloc(0), "6b 38 73 00"],
    ["text", Buffer.from("hunter2"), "6b 38 73 00"],
    ["truncated JSON", json('"data":"hunter2'), "JSON"],
    ["truncated CBOR", cbor(Buffer.from("\x49hunter2")), "CBOR"],
    ["deeply nested JSON", json(`"data":${"[".repeat(9000)}${"]".repeat(9000)}}`), "at most 500 levels of nesting"],
    ["deeply nested CBOR", cbor(Buffer.alloc(100_000, 0x81)), "CBOR"],
  ])("reports what was expected, without quoting the value: %s", (_, value, expected) => {
    expect(errorOf(value)?.expected).toBe(expected);
  });

  it("causes no other error than DecodeError, whichever byte is changed", () => {
    const metadata = { name: "a", creationTimestamp: "2026-01-01T00:00:00Z", managedFields: [{ fieldsV1: { a: {} } }] };
    const containers = [
      { name: "c", resources: { limits: { cpu: "1" } }, livenessProbe: { httpGet: { port: "http" } } },
    ];
    const samples = [
      encodeStored({
        apiVersion: "apps/v1",
        kind: "StatefulSet",
        metadata,
        spec: { template: { spec: { containers } } },
      }),
      encodeStored({
        apiVersion: "autoscaling/v1",
        kind: "HorizontalPodAutoscaler",
        metadata,
        spec: { maxReplicas: 2 },
      }),
      json('"data":{"a":"eA=="}}'),
      cbor(Buffer.from(encode({ a: [1, 2.5, "x"] }))),
    ];
    const errors = samples.flatMap((sample) =>
      [...sample.keys()].flatMap((at) => [
        errorOf(sample.subarray(0, at)),
        ...[0x01, 0x02, 0x08, 0x80, 0xff].map((bits) =>
          errorOf(Buffer.from(sample).fill(sample[at]! ^ bits, at, at + 1)),
        ),
      ]),
    );
    expect(errors.filter((error) => error !== undefined).length).toBeGreaterThan(errors.length / 3);
  });
});
