/** `kubectl events`: lists events, oldest first. */
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import { lastSeen, seenText } from "../objects/events.ts";
import { mapsAt, textAt } from "../objects/json.ts";
import { tableText } from "../output/tabwriter.ts";
import type { Session } from "../session.ts";
import { ALL_NAMESPACES_FLAG } from "./flags.ts";

async function selectorOf({ flags, discovery }: Session): Promise<string | undefined> {
  if (flags.string("for") === "") return undefined;
  const [type = "", name] = flags.string("for").split("/");
  if (name === undefined) throw new KubectlError("--for must be in resource/name form");
  return `involvedObject.kind=${(await discovery.resolve(type)).kind},involvedObject.name=${name}`;
}

export const events: KubectlCommand = {
  name: "events",
  use: "[--for TYPE/NAME] [--types=Normal,Warning]",
  short: "List events",
  flags: [
    ALL_NAMESPACES_FLAG,
    flag.string("for", "only events for this object"),
    flag.strings("types", "only events of these types"),
    flag.bool("no-headers", "do not print headers"),
  ],
  run: async (session) => {
    const { flags } = session;
    const everywhere = flags.bool("all-namespaces");
    const types = flags.strings("types").map((type) => type.toLowerCase());
    if (types.some((type) => type !== "normal" && type !== "warning"))
      throw new KubectlError("valid --types are Normal or Warning");
    const path = pathOf(await session.discovery.resolve("events"), everywhere ? "" : session.namespace);
    const rows = mapsAt(
      await session.client.get(path, { query: { fieldSelector: await selectorOf(session) } }),
      "items",
    )
      .filter((event) => types.length === 0 || types.includes(textAt(event, "type").toLowerCase()))
      .toSorted((a, b) => (Date.parse(lastSeen(a)) || 0) - (Date.parse(lastSeen(b)) || 0))
      .map((event) => [
        textAt(event, "metadata.namespace"),
        seenText(event, Date.now()),
        textAt(event, "type"),
        textAt(event, "reason"),
        `${textAt(event, "involvedObject.kind")}/${textAt(event, "involvedObject.name")}`,
        textAt(event, "message").trim(),
      ]);
    const head = flags.bool("no-headers") ? [] : [["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]];
    if (rows.length === 0)
      session.warn(everywhere ? "No events found.\n" : `No events found in ${session.namespace} namespace.\n`);
    else session.print(tableText([...head, ...rows].map((row) => row.slice(everywhere ? 0 : 1))));
    return undefined;
  },
};
