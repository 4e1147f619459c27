/**
 * The trust boundary between the UI and the backend: every command is validated here at run time, before the lab sees
 * it. Arguments must have the declared type and be within bounds; undeclared fields are dropped.
 */
import { backupChecks } from "./check-backups.ts";
import { classChecks } from "./check-classroom.ts";
import { drillChecks } from "./check-drills.ts";
import { lessonChecks } from "./check-lessons.ts";
import { rehearsalChecks } from "./check-rehearsal.ts";
import { kubernetesChecks } from "./check-kubernetes.ts";
import { labsChecks } from "./check-labs.ts";
import { viewChecks } from "./check-views.ts";
import { CommandError } from "./backend.ts";
import { diskFaultKinds } from "./faults/host/index.ts";
import { linkFaultKinds, linkFaults } from "./faults/link/index.ts";
import { COMPONENT_NAMES } from "./control-plane/components.ts";
import type { CommandName, Commands } from "./protocol.ts";
import {
  amount,
  anyText,
  bad,
  base64,
  host,
  id,
  integer,
  key,
  KEY_CHARS_MAX,
  list,
  oneOf,
  onHost,
  record,
  revision,
  searchText,
  text,
  bool,
} from "./validators.ts";
import { SKEW_MS_MAX, SLOWDOWN_MAX } from "./state.ts";
import { INPUT_CHARS_MAX } from "./terminals/input.ts";
import { ZONE_NAME_CHARS_MAX } from "./zones/state.ts";

/** Maximum size of a frame from the UI, in bytes of JSON. A value at etcd's default limit (1.5 MiB) fits as base64. */
export const UI_FRAME_BYTES_MAX = 4 * 1024 * 1024;

const VALUE_CHARS_MAX = 3 * 1024 * 1024;
const HELD_MESSAGES_MAX = 4096;
const SETTINGS_CHARS_MAX = 64 * 1024;
const columns = integer(2, 1000);
const rows = integer(1, 1000);
const zone = anyText(ZONE_NAME_CHARS_MAX);
/** Longer than other IDs, because it can contain the names of two zones. */
const faultId = text(/^[\x21-\x7e]{1,256}$/, "an ID");

const linkFault = record<Commands["fault.link"]["args"]>({
  from: host,
  to: host,
  kind: oneOf(...linkFaultKinds),
  amount: amount(1e12),
});

function checkLinkFault(value: unknown): Commands["fault.link"]["args"] {
  const args = linkFault(value);
  if (args.from === args.to) bad("to: a link needs two different hosts");
  const { highest } = linkFaults[args.kind].amount ?? { highest: Infinity };
  if (args.amount > highest) bad(`amount: expected 0 to ${highest} for ${args.kind}`);
  return args;
}

const keysList = {
  prefix: base64(KEY_CHARS_MAX, true),
  after: base64(KEY_CHARS_MAX, true),
  limit: integer(1, 5000),
  revision,
  namesOnly: (value: unknown, name: string) => value !== undefined && bool(value, name),
  containing: searchText,
};
const keysGet = { key, revision };
const keysHistory = { key, limit: integer(1, 1000) };
const moment = amount(Number.MAX_SAFE_INTEGER);

const checks: { readonly [K in CommandName]: (args: unknown) => Commands[K]["args"] } = {
  ...viewChecks,
  ...kubernetesChecks,
  ...labsChecks,
  ...backupChecks,
  ...drillChecks,
  ...lessonChecks,
  ...classChecks,
  ...rehearsalChecks,
  "member.kill": onHost,
  "member.pause": onHost,
  "member.resume": onHost,
  "member.stop": onHost,
  "member.start": onHost,
  "member.restart": onHost,
  "part.turn": record<Commands["part.turn"]["args"]>({ host, part: oneOf(...COMPONENT_NAMES), on: bool }),
  "fault.part": record<Commands["fault.part"]["args"]>({ host, part: oneOf(...COMPONENT_NAMES) }),
  "fault.component": record<Commands["fault.component"]["args"]>({
    host,
    part: oneOf(...COMPONENT_NAMES),
    kind: oneOf("component-paused", "component-isolated"),
  }),
  "controllers.step": record<Commands["controllers.step"]["args"]>({ on: bool }),
  "controllers.deliver": record<Commands["controllers.deliver"]["args"]>({ event: id }),
  "controllers.nextChange": record<Record<string, never>>({}),
  "fault.link": checkLinkFault,
  "fault.disk": record<Commands["fault.disk"]["args"]>({
    host,
    kind: oneOf(...diskFaultKinds),
    amount: amount(600_000),
  }),
  "fault.isolate": onHost,
  "fault.power": onHost,
  "fault.partition": record<Commands["fault.partition"]["args"]>({ side: list(host, 100) }),
  "fault.skew": record<Commands["fault.skew"]["args"]>({ host, amount: integer(-SKEW_MS_MAX, SKEW_MS_MAX) }),
  "fault.pace": record<Commands["fault.pace"]["args"]>({ slowdown: integer(1, SLOWDOWN_MAX) }),
  "step.set": record<Commands["step.set"]["args"]>({ on: bool }),
  "step.settle": record<Commands["step.settle"]["args"]>({
    letters: list(id, HELD_MESSAGES_MAX),
    fate: oneOf("delivered", "dropped"),
  }),
  "step.ticks": record<Commands["step.ticks"]["args"]>({
    host: (value, name) => (value === "" ? "" : host(value, name)),
    count: integer(0, 100),
  }),
  "zone.powerOff": record<Commands["zone.powerOff"]["args"]>({ zone }),
  "zone.isolate": record<Commands["zone.isolate"]["args"]>({ zone }),
  "zone.latency": record<Commands["zone.latency"]["args"]>({ zone, other: zone, amount: amount(1e12) }),
  "fault.undo": record<Commands["fault.undo"]["args"]>({ id: faultId }),
  "fault.heal": record<Record<string, never>>({}),
  "selfTest.start": record<Commands["selfTest.start"]["args"]>({}),
  "selfTest.read": record<Commands["selfTest.read"]["args"]>({}),
  "selfTest.cancel": record<Commands["selfTest.cancel"]["args"]>({}),
  "survival.read": record<Commands["survival.read"]["args"]>({ probe: bool }),
  "keys.list": record<Commands["keys.list"]["args"]>(keysList),
  "keys.get": record<Commands["keys.get"]["args"]>(keysGet),
  "keys.history": record<Commands["keys.history"]["args"]>(keysHistory),
  "keys.put": record<Commands["keys.put"]["args"]>({ key, value: base64(VALUE_CHARS_MAX, true) }),
  "keys.delete": record<Commands["keys.delete"]["args"]>({ key }),
  "keys.user": record<Commands["keys.user"]["args"]>({ name: anyText(256), password: anyText(1024) }),
  "window.keep": record<Commands["window.keep"]["args"]>({ settings: anyText(SETTINGS_CHARS_MAX) }),
  "request.way": record<Commands["request.way"]["args"]>({ index: revision, term: revision }),
  "recording.span": record<Record<string, never>>({}),
  "recording.read": record<Commands["recording.read"]["args"]>({ segment: revision }),
  "recording.keys.list": record<Commands["recording.keys.list"]["args"]>({ ...keysList, at: moment }),
  "recording.keys.get": record<Commands["recording.keys.get"]["args"]>({ ...keysGet, at: moment }),
  "recording.keys.history": record<Commands["recording.keys.history"]["args"]>({ ...keysHistory, at: moment }),
  "recording.keys.read": record<Commands["recording.keys.read"]["args"]>({
    from: moment,
    to: moment,
    after: (value, name) => (value === null ? null : base64(KEY_CHARS_MAX, true)(value, name)),
    values: bool,
  }),
  "terminal.open": record<Commands["terminal.open"]["args"]>({ host, columns, rows }),
  "terminal.attach": record<Commands["terminal.attach"]["args"]>({ id, columns, rows }),
  "terminal.input": record<Commands["terminal.input"]["args"]>({ id, data: anyText(INPUT_CHARS_MAX) }),
  "terminal.resize": record<Commands["terminal.resize"]["args"]>({ id, columns, rows }),
  "terminal.close": record<Commands["terminal.close"]["args"]>({ id }),
};

function isCommandName(value: unknown): value is CommandName {
  return typeof value === "string" && Object.hasOwn(checks, value);
}

/**
 * Returns the validated arguments of a command.
 * @throws CommandError "bad-argument", naming the argument and what was expected
 */
export function checkArgs<K extends CommandName>(name: K, args: unknown): Commands[K]["args"] {
  return checks[name](args);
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
    if (error instanceof CommandError) return refuse("bad-argument", error.message);
    throw error;
  }
}
