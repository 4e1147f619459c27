import { expect, test, vi } from "vitest";
import type { ChangesFrame } from "../../contract/backend.ts";
import type { Lab } from "../lab.ts";
import { LabWindow } from "./lab-window.ts";

/** As in a lab, a snapshot first sends the pending changes to the subscribers. */
function labWithPendingChanges() {
  const listeners = new Set<(frame: ChangesFrame) => void>();
  const send = (seq: number) => listeners.forEach((listener) => listener({ type: "changes", seq, at: 0, changes: [] }));
  const lab = {
    snapshot: () => (send(7), { seq: 7 }),
    subscribe: (listener: (frame: ChangesFrame) => void) => (listeners.add(listener), () => listeners.delete(listener)),
  };
  return { lab: lab as unknown as Lab, send };
}

test("a window that switches labs gets no changes of the new lab before its snapshot", () => {
  const [first, second] = [labWithPendingChanges(), labWithPendingChanges()];
  const window = new LabWindow(first.lab, "first", { command: async () => null, closed: () => undefined });
  const received: string[] = [];
  window.onReplaced(() => received.push(`snapshot ${window.snapshot().seq}`));
  window.subscribe(({ seq }) => received.push(`changes ${seq}`));
  window.show(second.lab, "second");
  second.send(8);
  first.send(9);
  expect(received).toEqual(["snapshot 7", "changes 8"]);
});

test("a hidden window stays hidden when it switches labs", () => {
  const [first, second] = [labWithPendingChanges(), labWithPendingChanges()];
  const subscribe = vi.spyOn(second.lab, "subscribe");
  const window = new LabWindow(first.lab, "first", { command: async () => null, closed: () => undefined });
  window.subscribe(() => undefined, true);
  window.show(second.lab, "second");
  expect(subscribe).toHaveBeenCalledExactlyOnceWith(expect.any(Function), true);
});
