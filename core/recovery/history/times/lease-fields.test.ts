import { expect, test } from "vitest";
import { encodeStored } from "../../../kubernetes/schema/index.ts";
import { leaseFields } from "./lease-fields.ts";

const renewTime = "2026-03-01T13:05:30.123999Z";
const lease = (spec: object): Buffer =>
  encodeStored({ apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: { name: "a" }, spec });

test.each([renewTime, "2026-03-01T13:05:30.000000Z"])("finds the holder, and the time %s", (time) => {
  const spec = { holderIdentity: "nöde", leaseDurationSeconds: 40, acquireTime: renewTime, renewTime: time };
  expect(leaseFields(lease(spec))).toEqual({ holder: "nöde", ms: Date.parse(time) });
});

test("leaves anything else to the decoder of objects", () => {
  const whole = lease({ holderIdentity: "a", renewTime });
  const values = [lease({ renewTime }), lease({ holderIdentity: "a" }), whole.subarray(0, -8), Buffer.from("{}")];
  expect(values.map(leaseFields)).toEqual([undefined, undefined, undefined, undefined]);
});
