// @vitest-environment happy-dom
/** Editing a key changes only what the user has changed. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Args } from "../../core/contract/commands.ts";
import type { KeyDetail } from "../../core/contract/keys/state.ts";
import { editableOf, valueOf } from "../derive/editable-value.ts";
import { etcdLab } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";

const KEY = btoa("\xff\0key");
const stored = (value: string, modRevision = 7): KeyDetail => ({
  ...{
    key: KEY,
    value: btoa(value),
    valueBytes: value.length,
    lease: "1f",
    createRevision: 2,
    modRevision,
    version: 1,
  },
});

async function edit(found: KeyDetail | null, current: KeyDetail | null, change: (text: string) => string) {
  const puts: Args<"keys.put">[] = [];
  const lab = new StoredLab(etcdLab().state, {
    "keys.get": () => ({ found: current, revision: 9 }),
    "keys.put": (args) => (puts.push(args), { revision: 10 }),
  });
  const ui = await Ui.open("timeline", lab);
  ui.app.screen.dialog = { kind: "put", key: KEY, found };
  await ui.advance(500);
  const field = ui.element("put-value") as HTMLTextAreaElement;
  // as a browser's text area does
  field.value = change(field.value.replace(/\r\n?/g, "\n"));
  field.dispatchEvent(new Event("input", { bubbles: true }));
  await ui.click("Put");
  return { ui, puts };
}

test("any bytes survive a text area", async () => {
  const pieces = fc.constantFrom(
    "a",
    "\r",
    "\n",
    "\r\n",
    "\\",
    "\\x41",
    "\0",
    "\xff",
    "\xc3\xa9",
    "\xef\xbb\xbf",
    "\t",
  );
  await fc.assert(
    fc.property(fc.array(pieces), (parts) => {
      const { text, encoding } = editableOf(btoa(parts.join("")));
      expect(valueOf({ text: text.replace(/\r\n?/g, "\n"), encoding })).toBe(btoa(parts.join("")));
    }),
  );
});

test.each(["a\r\nb\r\n", "a\r\nb\n", "a\0\xff\\"])("an edit of %j keeps the other bytes and the key", async (value) => {
  const { puts } = await edit(stored(value), stored(value), (text) => text.replace("a", "z"));
  expect(puts).toEqual([{ key: KEY, value: btoa(value.replace("a", "z")), modRevision: 7 }]);
});

test("a broken escape is refused", async () => {
  const { ui, puts } = await edit(stored("\0"), stored("\0"), () => "\\x0");
  expect([puts, ui.text()]).toEqual([[], expect.stringContaining("A backslash must begin")]);
});

test.each([
  ["changed", stored("a"), stored("b", 8), "was changed at revision 8", "Replace this value"],
  ["created", null, stored("b", 8), "already exists", "Replace this value"],
  ["deleted", stored("a"), null, "was deleted", "Create the key without a lease"],
])("a key that was %s meanwhile is written only after a question", async (_, found, current, message, answer) => {
  const { ui, puts } = await edit(found, current, () => "z");
  await ui.click("Put");
  expect([puts, ui.text("put-conflict")]).toEqual([[], expect.stringContaining(message)]);
  await ui.click(answer);
  expect(puts).toEqual([{ key: KEY, value: btoa("z"), modRevision: current?.modRevision }]);
});
