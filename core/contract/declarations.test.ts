/** The type check verifies these tests: it fails if a line after `@ts-expect-error` compiles. */
import * as v from "valibot";
import { expect, test } from "vitest";
import { validate } from "../base/schema/validate.ts";
import { type CommandEntry, noReply, READS_LAB } from "./command-entry.ts";
import { type CommandName, type CommandsOf, isServedBy } from "./commands.ts";
import { noArguments } from "./fields.ts";
import { dispatch, type Handlers } from "./handlers.ts";
import { memberView } from "./members/state.ts";
import { OLDEST_KEY_FRAME } from "./testing/oldest-recording.ts";

test("an entry does not compile without one of its rules", () => {
  const complete = { ...READS_LAB, args: noArguments, reply: noReply } satisfies CommandEntry;
  const without = <K extends keyof typeof complete>(rule: K): Omit<typeof complete, K> => {
    const { [rule]: _, ...rest } = complete;
    return rest;
  };
  const entries: CommandEntry[] = [
    // @ts-expect-error -- no rule for rewind
    without("inRewind"),
    // @ts-expect-error -- no rule for drills
    without("inDrill"),
    // @ts-expect-error -- no timeout
    without("timeout"),
    // @ts-expect-error -- no service
    without("servedBy"),
  ];
  expect(entries).not.toContainEqual(complete);
});

test("a service does not compile without the handler of one of its commands", async () => {
  // @ts-expect-error -- no handler of window.keep
  const handlers: Handlers<CommandsOf<"window">> = {};
  await expect(dispatch(handlers, "window.keep", { settings: "" })).rejects.toThrow(TypeError);
});

test("a handler does not compile with an undeclared argument, or with another reply", async () => {
  const handlers: Handlers<Pick<CommandsOf<"lab">, "keys.put" | "keys.delete">> = {
    // @ts-expect-error -- keys.put has no lease
    "keys.put": ({ lease }) => ({ revision: lease }),
    // @ts-expect-error -- the reply lacks `deleted`
    "keys.delete": () => ({ revision: 1 }),
  };
  expect(await dispatch(handlers, "keys.delete", { key: "YQ==" })).not.toHaveProperty("deleted");
});

test("a router does not compile if it forgets a service", () => {
  const forgottenOf = (name: CommandName): undefined => {
    if (isServedBy(name, "lab", "recording", "window", "library", "backups", "diagnosis")) return undefined;
    if (isServedBy(name, "drills", "lessons", "classroom", "rehearsal")) return undefined;
    // @ts-expect-error -- the commands of the self-test are left
    return name satisfies never;
  };
  expect(forgottenOf("selfTest.start")).toBe("selfTest.start");
});

test("a new field of the state does not compile without a value for older recordings", () => {
  const older = OLDEST_KEY_FRAME.state.members[0]!;
  const required = v.object({ ...memberView.entries, drained: v.boolean() });
  const withDefault = v.object({ ...memberView.entries, drained: v.exactOptional(v.boolean(), false) });
  // @ts-expect-error -- an older recording lacks the field
  expect(() => validate(required, older satisfies v.InferInput<typeof required>)).toThrow("drained: missing");
  expect(validate(withDefault, older satisfies v.InferInput<typeof withDefault>).drained).toBe(false);
});
