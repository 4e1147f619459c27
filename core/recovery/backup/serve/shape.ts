/** The form in which a client wants objects: whole, as a Table, or only their metadata. The encoding is always JSON. */
import type { Call } from "../../../kubernetes/server/http/call.ts";
import { accepted } from "../../../kubernetes/server/http/request-info.ts";
import { JSON_FORM, partial, tableForm } from "../../../kubernetes/server/http/responses.ts";
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { tableOf, tableRow } from "../../../kubernetes/server/printing/table.ts";
import { RowPrinter } from "../get/cells.ts";
import type { Selected } from "../get/select.ts";
import type { BackupType } from "../get/served-type.ts";

export interface Shape {
  /** Whether it can show an unreadable object. A whole object cannot: it would look like one without content. */
  readonly showsUnreadable: boolean;
  /** the field of a list that holds its items */
  readonly itemsField: "items" | "rows";
  /** a list without its items */
  head(metadata: JsonMap): JsonMap;
  item(selected: Selected): JsonMap;
  /** the items of a list are sorted by this number */
  rank(selected: Selected): number;
  /** the answer to a get, or the object of a watch event */
  single(selected: Selected): JsonMap;
  bookmark(metadata: JsonMap): JsonMap;
}

/** @throws ApiError 400 */
export function shapeOf(call: Call, type: BackupType): Shape {
  const accepts = accepted(call.request.headers.accept ?? "") ?? JSON_FORM;
  const { apiVersion, kind, listKind } = type;
  if (accepts.form === "table") {
    const form = tableForm(call, accepts);
    const now = Date.now();
    const printer = new RowPrinter(type, now);
    const head = (metadata: JsonMap): JsonMap => ({ ...tableOf(type, [], metadata, form, now), rows: undefined });
    const item = (selected: Selected): JsonMap => tableRow(printer.cells(selected), selected.object, form);
    return {
      showsUnreadable: true,
      itemsField: "rows",
      head,
      item,
      rank: (selected) => printer.rank(selected),
      single: (selected) => ({
        ...head({ resourceVersion: selected.object.metadata.resourceVersion }),
        rows: [item(selected)],
      }),
      bookmark: (metadata) => ({
        ...head({ resourceVersion: metadata["resourceVersion"] }),
        rows: [
          tableRow(
            Array.from(printer.columns, () => ""),
            { apiVersion, kind, metadata },
            form,
          ),
        ],
      }),
    };
  }
  if (accepts.form === "partial") {
    const item = ({ object }: Selected): JsonMap => partial(object.metadata, accepts.apiVersion);
    return {
      showsUnreadable: true,
      itemsField: "items",
      head: (metadata) => ({ kind: "PartialObjectMetadataList", apiVersion: accepts.apiVersion, metadata }),
      item,
      rank: () => 0,
      single: item,
      bookmark: (metadata) => partial(metadata, accepts.apiVersion),
    };
  }
  return {
    showsUnreadable: false,
    itemsField: "items",
    head: (metadata) => ({ kind: listKind, apiVersion, metadata }),
    // The items of a built-in list have no type of their own.
    item: ({ object }) =>
      type.custom || object.apiVersion !== apiVersion ? object : { ...object, apiVersion: undefined, kind: undefined },
    rank: () => 0,
    single: ({ object }) => object,
    bookmark: (metadata) => ({ kind, apiVersion, metadata }),
  };
}
