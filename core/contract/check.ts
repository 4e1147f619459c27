/**
 * The trust boundary between the UI and the backend: every command is validated here at run time, before the lab sees
 * it. Arguments must have the declared type and be within bounds; undeclared fields are dropped.
 */
import { SchemaError, validate } from "../base/schema/validate.ts";
import { type Args, type CommandName, entryOf, isCommandName } from "./commands.ts";

/** Maximum size of a frame from the UI, in bytes of JSON. A value at etcd's default limit (1.5 MiB) fits as base64. */
export const UI_FRAME_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Returns the validated arguments of a command.
 * @throws SchemaError, naming the argument and what was expected
 */
export function checkArgs<K extends CommandName>(name: K, args: unknown): Args<K> {
  return validate(entryOf(name).args, args) as Args<K>;
}

/** A parsed frame from the UI. `id` is null if the frame has no valid ID to reply to. */
export type CheckedFrame =
  | { readonly ok: true; readonly id: number; readonly name: CommandName; readonly args: unknown }
  | {
      readonly ok: false;
      readonly id: number | null;
      readonly code: "bad-argument" | "unknown-command";
      readonly message: string;
    };

/** Validates a whole frame. Never throws for bad input: the result describes the problem. */
export function checkFrame(value: unknown): CheckedFrame {
  if (typeof value !== "object" || value === null)
    return { ok: false, id: null, code: "bad-argument", message: "frame: expected an object" };
  const frame = value as Readonly<Record<string, unknown>>;
  const frameId = frame["id"];
  if (typeof frameId !== "number" || !Number.isSafeInteger(frameId) || frameId < 0) {
    return { ok: false, id: null, code: "bad-argument", message: "id: expected an integer" };
  }
  const refuse = (code: "bad-argument" | "unknown-command", message: string): CheckedFrame => ({
    ok: false,
    id: frameId,
    code,
    message,
  });
  if (frame["type"] !== "command") return refuse("bad-argument", 'type: expected "command"');
  const name = frame["name"];
  if (!isCommandName(name)) return refuse("unknown-command", `unknown command ${JSON.stringify(name)?.slice(0, 80)}`);
  try {
    return { ok: true, id: frameId, name, args: checkArgs(name, frame["args"]) };
  } catch (error) {
    if (error instanceof SchemaError) return refuse("bad-argument", error.message);
    throw error;
  }
}
