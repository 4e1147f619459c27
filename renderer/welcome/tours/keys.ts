/** Tour: the user puts a key, changes it, reads it on another member and deletes it. */
import { base64OfText } from "../../derive/bytes.ts";
import { screen } from "../../state/app.ts";
import { keysText as t } from "../../text/welcome.ts";
import type { Tour } from "../tour.ts";
import { versionOf } from "./observed.ts";

/** The key that the terminal's greeting suggests, which is also on screen. */
const KEY = "hello";

export const keysTour: Tour = {
  shape: {},
  steps: () => [
    {
      ...t.put,
      view: "cluster",
      at: ["terminal"],
      type: { host: "m1", line: `etcdctl put ${KEY} world` },
      until: async () => (await versionOf(KEY)) > 0,
    },
    {
      ...t.change,
      view: "keys",
      at: ["key-list"],
      type: { host: "m1", line: `etcdctl put ${KEY} again` },
      until: async () => (await versionOf(KEY)) > 1,
    },
    {
      ...t.get,
      view: "keys",
      at: ["terminal-tab-m2"],
      type: { host: "m2", line: `etcdctl get ${KEY}` },
      // A read changes no state, so detect it by its output: the key on a line of its own.
      until: (printed) => printed.split(/\r?\n/).includes(KEY),
    },
    {
      ...t.history,
      view: "keys",
      at: ["key-history"],
      begin: () => (screen.selection = { kind: "key", key: base64OfText(KEY) }),
      type: { host: "m2", line: `etcdctl del ${KEY}` },
      until: async () => (await versionOf(KEY)) === 0,
    },
    { ...t.log, view: "log", at: ["entry-list", "log"] },
  ],
};
