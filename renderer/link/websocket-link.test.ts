/** The UI's link to a backend that falls silent, with a scripted WebSocket and fake timers. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CommandChannel } from "./commands.ts";
import { webSocketLink } from "./websocket-link.ts";

let sockets: ScriptedSocket[];
let states: string[];
let commands: CommandChannel;

class ScriptedSocket {
  static readonly OPEN = 1;
  readonly readyState = ScriptedSocket.OPEN;
  readonly sent: unknown[] = [];
  onmessage!: (event: { data: string }) => void;

  constructor() {
    sockets.push(this);
  }

  send(text: string): void {
    this.sent.push(JSON.parse(text));
  }

  close(): void {}

  receive(frame: object): void {
    this.onmessage({ data: JSON.stringify(frame) });
  }
}

beforeEach(async () => {
  [sockets, states] = [[], []];
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", ScriptedSocket);
  vi.stubGlobal("location", { hash: "#token", host: "lab" });
  vi.stubGlobal("addEventListener", () => undefined);
  const link = webSocketLink();
  link.onConnection((connected, reason) => states.push(connected ? "live" : reason));
  commands = new CommandChannel(link);
  await vi.advanceTimersByTimeAsync(0);
  sockets[0]!.receive({ type: "snapshot" });
});
afterEach(() => {
  vi.clearAllTimers();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("a backend that answers the pings stays live", async () => {
  for (let pings = 1; pings <= 10; pings++) {
    await vi.advanceTimersByTimeAsync(8000);
    expect(sockets[0]!.sent).toHaveLength(pings);
    sockets[0]!.receive({ type: "reply", id: 0, ok: true });
  }
  expect(states).toEqual(["live"]);
});

test("a pending command survives a silence, and the next command follows its reply at once", async () => {
  const both = commands.call("labs.list", {}).then(() => commands.call("lessons.list", {}));
  await vi.advanceTimersByTimeAsync(40_000);
  expect(states).toEqual(["live", "silent"]);
  await expect(commands.call("drills.list", {})).rejects.toMatchObject({ code: "disconnected" });

  sockets[0]!.receive({ type: "reply", id: 1, ok: true });
  await vi.advanceTimersByTimeAsync(0);
  expect(sockets[0]!.sent.slice(-2)).toMatchObject([{ type: "resync" }, { id: 2, name: "lessons.list" }]);
  sockets[0]!.receive({ type: "reply", id: 2, ok: true, value: "listed" });
  expect(await both).toBe("listed");
  expect([states, sockets.length]).toEqual([["live", "silent", "live"], 1]);
});

test("after a minute of silence the link connects again, and rejects the pending commands", async () => {
  const pending = commands.call("labs.list", {}).catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(61_000);
  expect(await pending).toMatchObject({ code: "disconnected" });
  sockets[1]!.receive({ type: "snapshot" });
  expect(states).toEqual(["live", "silent", "away", "live"]);
});
