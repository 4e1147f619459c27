/** Computes the grid layout of the view, the inspector, the drill pane and the terminal dock. */

export interface Panes {
  readonly inspector: "left" | "right" | "hidden";
  /** The position of the drill pane; absent if no drill is open. */
  readonly drill?: "left" | "right" | "hidden";
  readonly drillWidth?: number;
  /** "fill": at the bottom, with all the height that the view does not need. */
  readonly dock: "bottom" | "right" | "fill" | "none";
  readonly dockOpen: boolean;
  readonly sideWidth: number;
  /** 0: choose a height that suits the window. */
  readonly dockHeight: number;
  readonly dockWidth: number;
  /** The view is a picture on a projector, so the dock's default height is less. */
  readonly presentsPicture?: boolean;
  /** A lesson or a task is on a projector, so the audience must see its commands and their output. */
  readonly presentsTask?: boolean;
}

export interface Arrangement {
  /** CSS grid template values. */
  readonly columns: string;
  readonly rows: string;
  readonly areas: string;
  /** Sizes in px, limited to the available space. */
  readonly side: number;
  readonly dock: number;
  readonly dockAt: Panes["dock"];
  readonly dockMax: number;
  readonly sideMax: number;
  readonly drill: number;
  readonly drillMax: number;
}

export const SIDE_MIN = 240;
export const DRILL_MIN = 260;
export const DOCK_MIN = { bottom: 96, right: 280 } as const;
/** The minimum size to leave for the view. */
const VIEW_WIDTH = 560;
const VIEW_HEIGHT = 260;
/** The view's minimum width when the dock or the drill pane is beside it too. */
const VIEW_WIDTH_BESIDE = 420;
const DOCK_CLOSED = 33;
/** The default height of the bottom dock: a fraction of the available height, within bounds in px. */
const DOCK_USUAL = { share: 0.3, least: 150, most: 320 } as const;
/** At least four lines in the large font of presenter mode. */
const DOCK_BELOW_PICTURE = { share: 0.2, least: 153, most: 320 } as const;
/** At least seven lines in that font. */
const DOCK_BESIDE_TASK = { share: 0.35, least: 240, most: 400 } as const;

/**
 * @param all the width of the workspace, without the rail
 * @param height its height, without the bars above it
 */
export function arrange(panes: Panes, all: number, height: number): Arrangement {
  const beside = panes.drill === "left" || panes.drill === "right";
  const least = panes.inspector === "hidden" ? 0 : SIDE_MIN;
  const drillMax = Math.max(DRILL_MIN, Math.min(560, all - least - VIEW_WIDTH_BESIDE));
  const drill = beside ? Math.min(panes.drillWidth ?? DRILL_MIN, drillMax) : 0;
  const rest = arrangeRest(panes, all - drill, height, beside);
  if (!beside) return { ...rest, drill, drillMax };
  const put =
    panes.drill === "left"
      ? (inner: string, own: string) => `${own} ${inner}`
      : (inner: string, own: string) => `${inner} ${own}`;
  return {
    ...rest,
    drill,
    drillMax,
    columns: put(rest.columns, `${drill}px`),
    // The banner spans all columns.
    areas: rest.rowsOfAreas.map((row, at) => `"${put(row.join(" "), at === 0 ? "banner" : "drill")}"`).join(" "),
  };
}

/**
 * Lays out everything but the drill pane.
 * @param narrow allow a narrower view
 */
function arrangeRest(
  panes: Panes,
  width: number,
  height: number,
  narrow: boolean,
): Omit<Arrangement, "drill" | "drillMax"> & { readonly rowsOfAreas: readonly (readonly string[])[] } {
  // A closed dock is a horizontal bar, so it is always at the bottom.
  const dockAt = panes.dock === "right" && !panes.dockOpen ? "bottom" : panes.dock;
  const beside = dockAt === "right";
  const view = beside || narrow ? VIEW_WIDTH_BESIDE : VIEW_WIDTH;
  const sideMax = Math.max(SIDE_MIN, Math.min(640, width - view - (beside ? DOCK_MIN.right : 0)));
  const side = panes.inspector === "hidden" ? 0 : Math.min(panes.sideWidth, sideMax);
  const dockMax = beside
    ? Math.max(DOCK_MIN.right, width - side - VIEW_WIDTH_BESIDE)
    : Math.max(DOCK_MIN.bottom, height - VIEW_HEIGHT);
  const { share, least, most } =
    panes.presentsTask === true ? DOCK_BESIDE_TASK : panes.presentsPicture === true ? DOCK_BELOW_PICTURE : DOCK_USUAL;
  const dockHeight =
    panes.dockHeight > 0 ? panes.dockHeight : Math.max(least, Math.min(most, Math.round(height * share)));
  const dock =
    !panes.dockOpen && dockAt !== "none" ? DOCK_CLOSED : Math.min(beside ? panes.dockWidth : dockHeight, dockMax);
  const columns: string[] = ["minmax(0, 1fr)"];
  const rows: string[][] = [["main"]];
  if (beside) {
    columns.push(`${dock}px`);
    rows[0]?.push("dock");
  } else if (dockAt !== "none") rows.push(["dock"]);
  if (panes.inspector === "right") {
    columns.push(`${side}px`);
    for (const row of rows) row.push("side");
  } else if (panes.inspector === "left") {
    columns.unshift(`${side}px`);
    for (const row of rows) row.unshift("side");
  }
  const rowsOfAreas = [columns.map(() => "banner"), ...rows];
  return {
    rowsOfAreas,
    columns: columns.join(" "),
    rows: `auto ${dockAt === "fill" ? "auto " : ""}minmax(0, 1fr)${dockAt === "bottom" ? ` ${dock}px` : ""}`,
    areas: rowsOfAreas.map((row) => `"${row.join(" ")}"`).join(" "),
    side,
    dock,
    dockAt,
    dockMax,
    sideMax,
  };
}
