import { expect, test } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import { checkArgs } from "../../core/contract/check.ts";
import { COMMAND_NAMES } from "../../core/contract/commands.ts";
import { OLDEST_KEY_FRAME } from "../../core/contract/testing/oldest-recording.ts";
import type { LabState } from "../../core/contract/state.ts";
import { argumentsOf } from "./arguments.ts";
import { parseSequence, sequenceOf, sequenceText } from "./plan.ts";
import { shortened } from "./shorten.ts";

test.for([["m1"], ["m1", "m2"]])("the random user has valid arguments for every declared command: %j", (hosts) => {
  const state = { ...OLDEST_KEY_FRAME.state, members: hosts.map((host) => ({ host })) } as unknown as LabState;
  for (const name of COMMAND_NAMES)
    for (let seed = 0; seed < 10; seed++) {
      const args = argumentsOf(name, { state, replies: new Map() }, seededRandom(seed));
      expect(() => checkArgs(name, JSON.parse(JSON.stringify(args))), name).not.toThrow();
    }
});

test("the seeds reach every declared command", () => {
  const drawn = new Set(
    Array.from({ length: 600 }, (_, seed) => sequenceOf(seed, 40).steps.map(({ does }) => does)).flat(),
  );
  expect(COMMAND_NAMES.filter((name) => !drawn.has(name))).toEqual([]);
});

test("a printed sequence is read back, and an unknown step is refused", () => {
  const sequence = sequenceOf(3, 40);
  expect(parseSequence(sequenceText(sequence))).toEqual(sequence);
  expect(() => parseSequence("etcd fly:1")).toThrow("fly is neither a command");
  expect(() => parseSequence("kill:1")).toThrow("a sequence begins with");
});

test("a failing list is shortened to the items that cause the failure, within the given tries", async () => {
  const items = Array.from({ length: 30 }, (_, at) => at);
  let played = 0;
  const failsAfter = async (list: readonly number[]) => {
    played += 1;
    return list.includes(25) && list.includes(29) ? list.indexOf(29) + 1 : undefined;
  };
  expect(await shortened(items, failsAfter, 50)).toEqual([25, 29]);
  played = 0;
  expect((await shortened(items, failsAfter, 4)).length).toBe(8);
  expect(played).toBe(4);
});
