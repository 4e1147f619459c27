/** Objects that Kubernetes 1.38 has stored with --storage-compression-config. */
import { afterAll, describe, expect, it } from "vitest";
import { crc32c } from "../../../base/platform/crc32c.ts";
import { TestChecks } from "../check/testing/checks.ts";
import { configText, encrypted, IDENTITY, provider } from "../check/testing/keys.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const KEY = "/registry/configmaps/shop/settings";
/** Written by deflateFrame and storedFrame of k8s.io/apiserver v0.38.0, pkg/storage/value/compression/format.go. */
const FRAMES = {
  deflate:
    "AGs4cwHDF1Id2gHMw7EJhTAQANC7T4rvNcqVqcQN7OytHSJKjEFIAneI49i6hLO5hsXbBwGq6Xf0XI05rTFMrvCD1NBfvGpMQayRLRe+kYz6U/lCNy/tl1no4A0AAP//",
  stored: `AGs4cwDVw5IXazhzAAoPCgJ2MRIJQ29uZmlnTWFwEr4BChAKCHNldHRpbmdzGgRzaG9wEqkBCgR0ZXh0EqAB${"YWJjIGFiYyBhYmMg".repeat(13)}YWJjIBoAIgA=`,
};

describe.each(Object.entries(FRAMES))("a frame with the algorithm %s", (_, base64) => {
  it.each(["identity", "aescbc", "aesgcm"] as const)("is decoded, and passes the check with %s", async (cipher) => {
    const write = [KEY, Buffer.from(base64, "base64")] as const;
    const path = await checks.cluster([cipher === "identity" ? write : encrypted(write, cipher)]);
    const options =
      cipher === "identity" ? {} : { encryptionConfig: configText(["configmaps", provider(cipher, 1), IDENTITY]) };
    const { objects } = await checks.open(path, options);
    expect(objects.read(objects.entry(KEY)!.record).object).toMatchObject({
      kind: "ConfigMap",
      data: { text: "abc ".repeat(40) },
    });
    expect((await checks.check(path, options)).findings.filter(({ status }) => status === "error")).toEqual([]);
  });
});

it.each([
  ["a changed byte", 40, 0, false, "the checksum of the compressed object"],
  ["a later algorithm", 4, 2, true, "a compression algorithm of Kubernetes 1.38"],
  ["too short a length", 9, 0x80, true, "DEFLATE data of the declared length"],
  ["too long a length", 10, 2, true, "DEFLATE data of the declared length"],
  ["a length above the limit", 10, 0xff, true, "DEFLATE data of the declared length"],
])("reports a frame with %s, and advises no deletion", async (_, at, byte, isSealed, expected) => {
  const frame = Buffer.from(FRAMES.deflate, "base64");
  frame[at] = byte;
  if (isSealed) frame.writeUInt32LE(crc32c(frame.subarray(9), crc32c(frame.subarray(0, 5))), 5);
  const { rules } = await checks.checkCluster([[KEY, frame]]);
  expect(rules["decoding"]).toMatchObject({
    status: "error",
    evidence: [expect.stringContaining(expected)],
    fix: expect.stringMatching(/^Keep these objects.*: kubectl get configmaps -A$/),
  });
});
