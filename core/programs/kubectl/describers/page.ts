/**
 * The output of a describer: indented lines of cells, and the sections that most descriptions share (kubectl
 * pkg/describe).
 */
import { humanDuration } from "../../../kubernetes/schema/durations.ts";
import { MIRROR } from "../../../kubernetes/schema/object.ts";
import { pathOf } from "../connection/discovery.ts";
import type { Info } from "../objects/infos.ts";
import { byText, isPlainObject, mapsAt, textAt, textOf } from "../objects/json.ts";
import { seenText } from "../objects/events.ts";
import type { Session } from "../session.ts";

const LONGEST_ANNOTATION = 140;
/** Omitted, because it repeats the whole object. */
const NOT_SHOWN = "kubectl.kubernetes.io/last-applied-configuration";

/** Describes an object; the page is aligned afterwards, so a tab ends a cell. */
export type Describer = (page: Page, info: Info, session: Session) => Promise<void> | void;

export class Page {
  text = "";

  constructor(
    readonly session: Session,
    private readonly showsEvents = false,
  ) {}

  /** @param level each is two spaces */
  line(level: number, ...cells: readonly string[]): void {
    this.text += `${"  ".repeat(level)}${cells.join("\t")}\n`;
  }

  /** Name, namespace, labels and annotations, as most pages begin. */
  head({ name, object }: Info, options: { readonly namespace?: boolean } = {}): void {
    this.line(0, "Name:", name);
    if (options.namespace !== false) this.line(0, "Namespace:", textAt(object, "metadata.namespace"));
    this.labels("Labels", object.metadata.labels);
    this.annotations("Annotations", object.metadata.annotations);
  }

  /** Prints a title, and the values one per line. */
  list(title: string, values: readonly string[], none = "<none>"): void {
    if (values.length === 0) this.line(0, `${title}:`, none);
    for (const [index, value] of values.entries()) this.line(0, index === 0 ? `${title}:` : "", value);
  }

  labels(title: string, map: unknown): void {
    this.list(title, pairsOf(map));
  }

  annotations(title: string, map: unknown): void {
    const shown = isPlainObject(map)
      ? Object.entries(map)
          .filter(([key]) => key !== NOT_SHOWN)
          .sort(([a], [b]) => (a < b ? -1 : 1))
      : [];
    const lines = shown.flatMap(([key, one]) => {
      const value = textOf(one).replace(/\n$/, "");
      if (value.length + key.length + 2 <= LONGEST_ANNOTATION && !value.includes("\n")) return [`${key}: ${value}`];
      return [
        `${key}:`,
        ...value
          .split("\n")
          .map(
            (part) =>
              `  ${part.length > LONGEST_ANNOTATION - 2 ? `${part.slice(0, LONGEST_ANNOTATION - 2)}...` : part}`,
          ),
      ];
    });
    this.list(title, lines);
  }

  /** @param rows the header comes first, and is underlined with dashes */
  table(
    level: number,
    [head = [], ...rows]: readonly (readonly string[])[],
    dashes = head.map((name) => "-".repeat(name.length)),
  ): void {
    this.line(level, ...head);
    this.line(level, ...dashes);
    for (const row of rows) this.line(level, ...row);
  }

  conditions(object: unknown, fields: readonly (readonly [string, string])[]): void {
    const conditions = mapsAt(object, "status.conditions");
    if (conditions.length === 0) return;
    this.line(0, "Conditions:");
    // kubectl prints a space after the first cell
    this.table(1, [
      fields.map(([title]) => title),
      ...conditions.map((one) => fields.map(([, path], index) => `${textAt(one, path)}${index === 0 ? " " : ""}`)),
    ]);
  }

  /** The conditions of nodes and claims. @param probed the column title for the last probe time */
  timedConditions(object: unknown, probed: "LastHeartbeatTime" | "LastProbeTime"): void {
    const conditions = mapsAt(object, "status.conditions");
    if (conditions.length === 0) return;
    const titles = ["Type", "Status", probed, "LastTransitionTime", "Reason", "Message"];
    const cell = (condition: unknown, title: string): string => {
      const text = textAt(
        condition,
        title.replace(/^./, (first) => first.toLowerCase()),
      );
      return `${title.endsWith("Time") ? timeText(text) : text}${title === "Message" ? "" : " "}`;
    };
    this.line(0, "Conditions:");
    // kubectl underlines both titles with the same number of dashes
    const dashes = titles.map((title) => "-".repeat((title === probed ? "LastHeartbeatTime" : title).length));
    this.table(1, [titles, ...conditions.map((one) => titles.map((title) => cell(one, title)))], dashes);
  }

  async events({ object, namespace, name, mapping }: Info): Promise<void> {
    if (!this.showsEvents) return;
    const { session } = this;
    const events = await session.discovery.resolve("events");
    // kubelets refer to their node by name and controllers by UID; a static pod is identified by its hash
    const uid = object.metadata.annotations?.[MIRROR] ?? textAt(object, "metadata.uid");
    const uids = mapping.kind === "Node" ? [uid, name] : [uid];
    const selector = [
      `involvedObject.name=${name}`,
      `involvedObject.namespace=${namespace}`,
      `involvedObject.kind=${mapping.kind}`,
    ].join(",");
    const found = mapsAt(
      await session.client.get(pathOf(events, namespace), { query: { fieldSelector: selector, limit: "500" } }),
      "items",
    ).filter((event) => uid === "" || uids.includes(textAt(event, "involvedObject.uid")));
    if (found.length === 0) {
      this.line(0, "Events:", "<none>");
      return;
    }
    const about = (event: unknown): string => {
      const path = textAt(event, "involvedObject.fieldPath");
      return path !== "" && session.has("describedEventFieldPath") ? `${path}: ` : "";
    };
    const rows = found
      .toSorted((a, b) => byText(textAt(a, "lastTimestamp"), textAt(b, "lastTimestamp")))
      .map((event) => [
        textAt(event, "type"),
        textAt(event, "reason"),
        seenText(event, Date.now()),
        textAt(event, "source.component") || textAt(event, "reportingComponent"),
        about(event) + textAt(event, "message").trim(),
      ]);
    this.line(0, "Events:");
    this.table(
      1,
      [["Type", "Reason", "Age", "From", "Message"], ...rows],
      ["----", "------", "----", "----", "-------"],
    );
  }
}

const DAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"];
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** "Fri, 18 Dec 2026 18:55:42 +0000", Go's RFC1123Z */
export function timeText(time: string): string {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) return "Mon, 01 Jan 0001 00:00:00 +0000";
  return `${DAYS[date.getUTCDay()]!}, ${String(date.getUTCDate()).padStart(2, "0")} ${MONTHS[date.getUTCMonth()]!} ${date.getUTCFullYear()} ${date.toISOString().slice(11, 19)} +0000`;
}

/** How long ago, as kubectl prints ages. */
export function ago(time: string): string {
  const seconds = Math.max(0, Math.floor((Date.now() - Date.parse(time)) / 1000));
  return Number.isNaN(seconds) ? "<unknown>" : humanDuration(seconds);
}

/** "<none>", "Deployment/web" */
export function controllerOf({ object }: Info): string {
  const owner = object.metadata.ownerReferences?.find(({ controller }) => controller === true);
  return owner === undefined ? "" : `${owner.kind}/${owner.name}`;
}

/** Sorted by key, "key=value" each. */
function pairsOf(map: unknown): string[] {
  return isPlainObject(map)
    ? Object.entries(map)
        .sort(([a], [b]) => byText(a, b))
        .map(([key, value]) => `${key}=${textOf(value)}`)
    : [];
}

/** The same pairs in one cell. */
export const pairsText = (map: unknown): string => pairsOf(map).join(",") || "<none>";

/** A label selector as a string, such as "app=web,tier in (a,b)"; "<none>" if it matches everything. */
export function selectorText(selector: unknown): string {
  const keyOf = (requirement: string): string => /[^!= ]+/.exec(requirement)?.[0] ?? "";
  const labels = isPlainObject(selector) ? pairsOf(selector["matchLabels"]) : [];
  const expressions = mapsAt(selector, "matchExpressions").map((one) => {
    const [key, operator] = [textAt(one, "key"), textAt(one, "operator")];
    const values = Array.isArray(one["values"]) ? `(${[...one["values"]].map(textOf).sort().join(",")})` : "";
    return operator === "Exists"
      ? key
      : operator === "DoesNotExist"
        ? `!${key}`
        : `${key} ${operator === "In" ? "in" : "notin"} ${values}`;
  });
  return [...labels, ...expressions].sort((a, b) => byText(keyOf(a), keyOf(b))).join(",") || "<none>";
}
