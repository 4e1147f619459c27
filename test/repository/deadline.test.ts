import { expect, it } from "vitest";
import { waitUntil, within } from "../deadline.ts";

const [PATIENT, EXPIRED] = [{ timeoutMs: 30_000, intervalMs: 1 }, { timeoutMs: -1 }];

it("a wait returns the first result, even if that is 0", async () => {
  const results = [false, undefined, 0, 1];
  expect(await within(() => results.shift(), PATIENT)).toBe(0);
});

it("a wait makes one attempt after its deadline, and then says what it last saw", async () => {
  let attempts = 0;
  const waiting = waitUntil(
    () => void attempts++,
    () => `${attempts} attempt`,
    EXPIRED,
  );
  await expect(waiting).rejects.toThrow("1 attempt");
});

it("a wait ends with the error of an attempt", async () => {
  await expect(within(() => Promise.reject(new Error("it exited")), PATIENT)).rejects.toThrow("it exited");
});
