/** Tests `pause` with a delay that a Node timer cannot hold, such as a third of a long lease's TTL. */
import { expect, it } from "vitest";
import { pause } from "./pause.ts";

it("does not return early from a delay beyond 2^31 ms", async () => {
  const stop = new AbortController();
  const long = pause(2 ** 40, stop.signal).then(() => "long");
  const short = pause(5, stop.signal).then(() => "short");
  expect(await Promise.race([long, short])).toBe("short");
  stop.abort();
  expect(await long).toBe("long");
});
