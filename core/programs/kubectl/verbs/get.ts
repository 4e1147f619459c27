/** `kubectl get`: prints server-side tables or objects in other formats, and watches them. */
import { addAll } from "../../../base/platform/long-lists.ts";
import { parseQuantity } from "../../../kubernetes/schema/quantity.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { type Mapping, objectName, pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, StatusError, throwAll } from "../failures.ts";
import {
  isPlainObject,
  type Json,
  type KubeObject,
  listAt,
  mapAt,
  mapsAt,
  nameOf,
  textAt,
  textOf,
} from "../objects/json.ts";
import { listAll, selectedObjects, type Wanted, wantedOf } from "../objects/targets.ts";
import { type CustomColumn, columnCells, readColumnFile, readColumns } from "../output/custom-columns.ts";
import { JsonPath, relaxed } from "../output/jsonpath.ts";
import { formatOf, GET_FORMATS, OUTPUT_FLAGS, printerOf } from "../output/printer.ts";
import { tableText } from "../output/tabwriter.ts";
import type { Session } from "../session.ts";
import { KUSTOMIZE_FLAG } from "./flags.ts";
import { isNumeric } from "../../../kubernetes/schema/json-text.ts";

const TABLE =
  "application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json";

interface Column {
  readonly name: string;
  readonly priority: number;
}
interface Row {
  readonly cells: readonly unknown[];
  readonly object: Json;
}
/** The result for one requested target. */
interface Page {
  readonly wanted: Wanted;
  readonly columns: readonly Column[];
  readonly rows: Row[];
  readonly resourceVersion: string;
}

function readTable(answer: Json, mapping: Mapping): { columns: Column[]; rows: Row[] } {
  if (answer["kind"] === "Table") {
    return {
      columns: mapsAt(answer, "columnDefinitions").map((one) => ({
        name: textAt(one, "name"),
        priority: Number(one["priority"] ?? 0),
      })),
      rows: mapsAt(answer, "rows").map((row) => ({ cells: listAt(row, "cells"), object: mapAt(row, "object") })),
    };
  }
  // a server that does not support Tables
  const objects = Array.isArray(answer["items"]) ? mapsAt(answer, "items") : [answer];
  return {
    columns: [
      { name: "Name", priority: 0 },
      { name: "Age", priority: 0 },
    ],
    rows: objects.map((object) => ({
      cells: [nameOf(object), textAt(object, "metadata.creationTimestamp")],
      object: { kind: mapping.kind, ...object },
    })),
  };
}

class Getter {
  private readonly wide: boolean;
  private readonly sortBy: JsonPath | undefined;
  private readonly allNamespaces: boolean;
  private readonly widths: number[] = [];
  private headersFor: string | undefined;
  private errors: unknown[] = [];

  constructor(private readonly session: Session) {
    const { flags } = session;
    this.wide = flags.string("output") === "wide";
    this.allNamespaces = flags.bool("all-namespaces");
    this.sortBy = flags.string("sort-by") === "" ? undefined : new JsonPath(relaxed(flags.string("sort-by")));
  }

  private query(): Record<string, string | undefined> {
    const { flags } = this.session;
    return {
      labelSelector: flags.string("selector") || undefined,
      fieldSelector: flags.string("field-selector") || undefined,
      ...(this.sortBy === undefined ? {} : { includeObject: "Object" }),
    };
  }

  private path({ mapping, namespace, name }: Wanted): string {
    const subresource = this.session.flags.string("subresource");
    return pathOf(mapping, namespace, name ?? "", subresource);
  }

  async table(wanted: readonly Wanted[], several: boolean): Promise<void> {
    const pages: Page[] = [];
    for (const one of wanted) {
      try {
        pages.push(await this.page(one));
      } catch (error) {
        this.failed(one, error);
      }
    }
    if (this.session.flags.bool("watch") || this.session.flags.bool("watch-only")) {
      throwAll(this.errors);
      // --ignore-not-found leaves no page for a missing object
      if (pages[0] !== undefined) await this.watchTable(wanted[0]!, pages[0]);
      return;
    }
    let printed = false;
    let text: string[][] = [];
    let last: Mapping | undefined;
    const flush = (): void => {
      if (text.length === 0) return;
      this.session.print(tableText(text));
      text = [];
    };
    const noHeaders = this.session.flags.bool("no-headers");
    for (const page of pages) {
      if (page.rows.length === 0) continue;
      if (page.wanted.mapping !== last) {
        flush();
        if (last !== undefined && !noHeaders && printed) this.session.print("\n");
        if (!noHeaders) text.push(this.header(page));
        last = page.wanted.mapping;
      }
      for (const row of this.sortedRows(page.rows)) text.push(this.cells(page, row, several));
      printed = true;
    }
    flush();
    if (!printed && this.errors.length === 0 && !this.session.flags.bool("ignore-not-found")) {
      const namespaced = wanted.every(({ mapping }) => mapping.namespaced) && !this.allNamespaces;
      this.session.warn(
        namespaced ? `No resources found in ${this.session.namespace} namespace.\n` : "No resources found\n",
      );
    }
    throwAll(this.errors);
  }

  /** Collects a server error, to report it at the end. */
  private failed({ mapping: { group, version, plural }, name }: Wanted, error: unknown): void {
    const { flags } = this.session;
    if (!(error instanceof StatusError)) throw error;
    if (isReason(error, "NotFound") && flags.bool("ignore-not-found")) return;
    const selectors = `label selector "${flags.string("selector")}", field selector "${flags.string("field-selector")}"`;
    const message = `Unable to find "${group}/${version}, Resource=${plural}" that match ${selectors}: ${error.message}`;
    this.errors.push(
      name === undefined && isReason(error, "BadRequest") ? new StatusError({ ...error.status, message }) : error,
    );
  }

  private async page(wanted: Wanted): Promise<Page> {
    const { client, flags } = this.session;
    const path = this.path(wanted);
    if (wanted.name !== undefined) {
      const answer = await client.get(path, {
        accept: TABLE,
        query: this.sortBy === undefined ? {} : { includeObject: "Object" },
      });
      return {
        wanted,
        ...readTable(answer, wanted.mapping),
        resourceVersion: textAt(answer, "metadata.resourceVersion"),
      };
    }
    const rows: Row[] = [];
    let columns: readonly Column[] = [];
    let resourceVersion = "";
    const limit = flags.int("chunk-size");
    for (let next: string | undefined = ""; next !== undefined;) {
      const answer: Json = await client.get(path, {
        accept: TABLE,
        query: { ...this.query(), limit: limit > 0 ? String(limit) : undefined, continue: next || undefined },
      });
      const table = readTable(answer, wanted.mapping);
      columns = table.columns;
      addAll(rows, table.rows);
      resourceVersion = textAt(answer, "metadata.resourceVersion");
      next = textAt(answer, "metadata.continue") || undefined;
    }
    return { wanted, columns, rows, resourceVersion };
  }

  private shownColumns(page: Page): number[] {
    return page.columns.flatMap((column, index) => (this.wide || column.priority === 0 ? [index] : []));
  }

  private header(page: Page): string[] {
    const { flags } = this.session;
    return [
      ...(this.allNamespaces && page.wanted.mapping.namespaced ? ["NAMESPACE"] : []),
      ...this.shownColumns(page).map((index) => page.columns[index]!.name.toUpperCase()),
      ...flags.strings("label-columns").map((label) => label.split("/").at(-1)!.toUpperCase()),
      ...(flags.bool("show-labels") ? ["LABELS"] : []),
    ];
  }

  private cells(page: Page, row: Row, several: boolean): string[] {
    const { flags } = this.session;
    const labels = mapAt(row.object, "metadata.labels");
    const withKind = several || flags.bool("show-kind");
    const cell = (value: unknown): string => {
      const text = textOf(value);
      const cut = text.search(/[\f\n\r]/);
      return cut < 0 ? text : `${text.slice(0, cut)}...`;
    };
    return [
      ...(this.allNamespaces && page.wanted.mapping.namespaced ? [textAt(row.object, "metadata.namespace")] : []),
      ...this.shownColumns(page).map((index) =>
        index === 0 && withKind ? objectName(page.wanted.mapping, cell(row.cells[index])) : cell(row.cells[index]),
      ),
      ...flags.strings("label-columns").map((label) => textOf(labels[label])),
      ...(flags.bool("show-labels")
        ? [
            Object.keys(labels).length === 0
              ? "<none>"
              : Object.entries(labels)
                  .map(([key, value]) => `${key}=${String(value)}`)
                  .sort()
                  .join(","),
          ]
        : []),
    ];
  }

  private sortedRows(rows: Row[]): Row[] {
    if (this.sortBy === undefined) return rows;
    return sortObjects(rows, this.sortBy, (row) => row.object);
  }

  private async watchTable(wanted: Wanted, first: Page): Promise<void> {
    const { session } = this;
    const { client, flags } = session;
    const events = flags.bool("output-watch-events");
    const show = (page: Page, rows: readonly Row[], type: string): void => {
      const lines: string[][] = [];
      const key = page.columns.map(({ name }) => name).join();
      if (this.headersFor !== key && !flags.bool("no-headers")) {
        lines.push([...(events ? ["EVENT"] : []), ...this.header(page)]);
        this.headersFor = key;
      }
      for (const row of rows) lines.push([...(events ? [type] : []), ...this.cells(page, row, false)]);
      if (rows.length > 0) session.print(tableText(lines, this.widths));
    };
    if (!flags.bool("watch-only")) show(first, this.sortedRows(first.rows), "ADDED");
    const from =
      first.resourceVersion === "" && first.rows.length === 1
        ? textAt(first.rows[0]!.object, "metadata.resourceVersion")
        : first.resourceVersion;
    const query = {
      ...this.query(),
      watch: "true",
      resourceVersion: from,
      ...(wanted.name === undefined ? {} : { fieldSelector: `metadata.name=${wanted.name}` }),
    };
    let page = first;
    for await (const event of client.watch(pathOf(wanted.mapping, wanted.namespace), { accept: TABLE, query })) {
      if (event.type === "BOOKMARK") continue;
      if (event.type === "ERROR") throw new KubectlError(textAt(event.object, "message"));
      const table = readTable(event.object, wanted.mapping);
      // only the first Table of a watch has column definitions
      page = { ...page, columns: table.columns.length > 0 ? table.columns : page.columns };
      show(page, table.rows, event.type);
    }
  }

  /** Prints any format other than a table. */
  async objects(wanted: readonly Wanted[], single: boolean): Promise<void> {
    const { session } = this;
    const { flags, client } = session;
    const found: KubeObject[] = [];
    const mappings: Mapping[] = [];
    const watching = flags.bool("watch") || flags.bool("watch-only");
    const printer = objectPrinter(session);
    if (watching && wanted.length === 1) {
      await this.watchObjects(wanted[0]!, printer);
      return;
    }
    for (const one of wanted) {
      try {
        const objects =
          one.name === undefined
            ? await listAll(session, one.mapping, one.namespace, {
                selector: flags.string("selector"),
                fieldSelector: flags.string("field-selector"),
              })
            : [await client.get<KubeObject>(this.path(one))];
        addAll(found, objects);
        addAll(
          mappings,
          objects.map(() => one.mapping),
        );
      } catch (error) {
        this.failed(one, error);
      }
    }
    if (found.length === 0 && flags.bool("ignore-not-found") && this.errors.length === 0) return;
    const ordered = this.sortBy === undefined ? found : sortObjects(found, this.sortBy, (object) => object);
    if (flags.string("output") === "name") {
      ordered.forEach((object, index) =>
        session.print(
          `${objectName(this.sortBy === undefined ? mappings[index]! : mappings[found.indexOf(object)]!, nameOf(object))}\n`,
        ),
      );
    } else if (single && ordered.length === 1) session.print(printer(ordered[0]!));
    else if (ordered.length > 0 || this.errors.length === 0)
      session.print(printer({ kind: "List", apiVersion: "v1", metadata: { resourceVersion: "" }, items: ordered }));
    throwAll(this.errors);
  }

  private async watchObjects(wanted: Wanted, printer: (object: Json) => string): Promise<void> {
    const { session } = this;
    const { flags, client } = session;
    const path = pathOf(wanted.mapping, wanted.namespace);
    const query = {
      ...this.query(),
      ...(wanted.name === undefined ? {} : { fieldSelector: `metadata.name=${wanted.name}` }),
    };
    try {
      if (wanted.name !== undefined) await client.get(this.path(wanted));
    } catch (error) {
      if (isReason(error, "NotFound") && flags.bool("ignore-not-found")) return;
      throw error;
    }
    const list = await client.get(path, { query });
    if (!flags.bool("watch-only"))
      for (const item of mapsAt(list, "items"))
        session.print(printer({ apiVersion: list["apiVersion"], kind: wanted.mapping.kind, ...item }));
    for await (const event of client.watch(path, {
      query: { ...query, watch: "true", resourceVersion: textAt(list, "metadata.resourceVersion") },
    })) {
      if (event.type === "BOOKMARK") continue;
      if (event.type === "ERROR") throw new KubectlError(textAt(event.object, "message"));
      session.print(
        printer(flags.bool("output-watch-events") ? { object: event.object, type: event.type } : event.object),
      );
    }
  }
}

function objectPrinter(session: Session): (object: Json) => string {
  const { format, template } = formatOf(session);
  if (format !== "custom-columns" && format !== "custom-columns-file") return printerOf(session, GET_FORMATS)!;
  const columns: readonly CustomColumn[] =
    format === "custom-columns"
      ? readColumns(template)
      : readColumnFile(session.read(template, `error reading template ${template}, `).toString());
  const widths: number[] = [];
  let headed = session.flags.bool("no-headers");
  return (object) => {
    const items = Array.isArray(object["items"]) ? mapsAt(object, "items") : [object];
    const rows = items.map((item) => columnCells(columns, item));
    if (!headed) rows.unshift(columns.map(({ header }) => header));
    headed = true;
    return tableText(rows, widths);
  };
}

/**
 * Sorts by a field, as `--sort-by` does: numbers and quantities by value, text in natural order, objects without the
 * field first.
 */
function sortObjects<T>(rows: readonly T[], path: JsonPath, of: (row: T) => unknown): T[] {
  const keyed = rows.map((row) => ({ row, key: path.find(of(row))[0] }));
  if (keyed.length > 0 && keyed.every(({ key }) => key === undefined))
    throw new KubectlError(`couldn't find any field with path "${path.template}" in the list of objects`);
  const compare = (a: unknown, b: unknown): number => {
    if (a === undefined || b === undefined) return a === b ? 0 : a === undefined ? -1 : 1;
    if (isNumeric(a) && isNumeric(b)) return Number(a > b) - Number(a < b);
    const [one, other] = [parseQuantity(textOf(a)), parseQuantity(textOf(b))];
    if (one !== undefined && other !== undefined) return Number(one.nanos - other.nanos);
    return textOf(a).localeCompare(textOf(b), "en", { numeric: true });
  };
  return keyed.sort((a, b) => compare(a.key, b.key)).map(({ row }) => row);
}

async function run(session: Session): Promise<undefined> {
  const { flags, args } = session;
  if (flags.string("raw") !== "") {
    if (args.length > 0) throw session.usage("arguments may not be passed when --raw is specified");
    // stream the bytes unchanged, since this may be a watch or a profile
    const { chunks } = await session.client.stream(flags.string("raw"), { accept: "application/json, */*" });
    for await (const chunk of chunks) {
      session.io.stdout.write(chunk);
      await session.io.stdout.drained?.();
    }
    return undefined;
  }
  const format = formatOf(session).format;
  if (!["", "wide"].includes(format)) {
    objectPrinter(session);
    if (flags.bool("show-labels"))
      throw new KubectlError(`--show-labels option cannot be used with ${flags.string("output")} printer`);
    if (format.startsWith("custom-columns") && flags.changed("label-columns") && session.has("labelColumnsRefused"))
      session.warn(
        `lab: the real kubectl ${session.release} refuses --label-columns with ${format}, where it has no effect; add a column such as APP:.metadata.labels.app instead\n`,
      );
  }
  const filenames = flags.strings("filename");
  if (args.length === 0 && filenames.length === 0) {
    session.warn(
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    );
    throw new KubectlError(
      `Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).\nSee 'kubectl get -h' for help and examples`,
    );
  }
  const getter = new Getter(session);
  let asked: { wanted: Wanted[]; several: boolean; single: boolean };
  if (filenames.length > 0) {
    const { infos } = await selectedObjects(session, args, { live: false });
    const wanted = infos.map(({ mapping, namespace, name }) => ({ mapping, namespace, name }));
    asked = { wanted, several: new Set(wanted.map(({ mapping }) => mapping)).size > 1, single: wanted.length === 1 };
  } else
    asked = await wantedOf(session, args, {
      selector: flags.string("selector"),
      allNamespaces: flags.bool("all-namespaces"),
    });
  const watching = flags.bool("watch") || flags.bool("watch-only");
  if (watching && asked.wanted.length > 1) throw new KubectlError(`you may only specify a single resource type`);
  if (["", "wide"].includes(format)) await getter.table(asked.wanted, asked.several || isCategory(args, asked.wanted));
  else await getter.objects(asked.wanted, asked.single);
  return undefined;
}

function isCategory(args: readonly string[], wanted: readonly Wanted[]): boolean {
  return args.length === 1 && isPlainObject(wanted[0]) && args[0] === "all";
}

export const get: KubectlCommand = {
  name: "get",
  use: "[(-o|--output=)json|yaml|name|wide|...] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags]",
  short: "Show one or many objects",
  examples: [
    "kubectl get pods",
    "kubectl get pods -A -o wide",
    "kubectl get deployment/web -o yaml",
    "kubectl get pods -l app=web -w",
    "kubectl get nodes -o jsonpath='{.items[*].metadata.name}'",
  ],
  flags: [
    ...OUTPUT_FLAGS,
    flag.bool("all-namespaces", "across all namespaces", { shorthand: "A" }),
    flag.int("chunk-size", 500, "number of objects per list request; 0 disables paging"),
    flag.string("field-selector", "only objects that match this field selector, such as metadata.name=web"),
    flag.strings("filename", "files that identify the objects", { shorthand: "f" }),
    KUSTOMIZE_FLAG,
    flag.bool("ignore-not-found", "treat a missing object as success"),
    flag.strings("label-columns", "labels to show as columns", { shorthand: "L" }),
    flag.bool("no-headers", "do not print headers"),
    flag.bool("output-watch-events", "print the type of each watch event"),
    flag.string("raw", "a raw URI to request from the server"),
    flag.bool("recursive", "process directories recursively", { shorthand: "R" }),
    flag.string("selector", "only objects that match this label selector", { shorthand: "l" }),
    flag.bool("server-print", "request the table from the server", { default: "true" }),
    flag.bool("show-kind", "show each object's type"),
    flag.bool("show-labels", "show labels as the last column"),
    flag.string("sort-by", "a JSONPath to sort by, such as .metadata.creationTimestamp"),
    flag.string("subresource", "status or scale"),
    flag.bool("watch", "list, then watch for changes", { shorthand: "w" }),
    flag.bool("watch-only", "watch for changes without listing first"),
  ],
  run,
};
