/** Where the panes of the window stand: the view, the inspector beside it, the terminals below or beside it. */

export interface Panes {
  readonly inspector: "left" | "right" | "hidden";
  /** the drill that is open; absent: none */
  readonly drill?: "left" | "right" | "hidden";
  readonly drillWidth?: number;
  readonly dock: "bottom" | "right" | "none";
  readonly dockOpen: boolean;
  readonly sideWidth: number;
  /** 0: as fits the window */
  readonly dockHeight: number;
  readonly dockWidth: number;
}

export interface Arrangement {
  /** values of the grid's properties */
  readonly columns: string;
  readonly rows: string;
  readonly areas: string;
  /** px, as far as there is room for them */
  readonly side: number;
  readonly dock: number;
  readonly dockAt: "bottom" | "right" | "none";
  readonly dockMax: number;
  readonly sideMax: number;
  readonly drill: number;
  readonly drillMax: number;
}

export const SIDE_MIN = 240;
export const DRILL_MIN = 260;
export const DOCK_MIN = { bottom: 96, right: 280 } as const;
/** what the view is to have left */
const VIEW_WIDTH = 560;
const VIEW_HEIGHT = 260;
/** a view beside which both others stand has less */
const VIEW_WIDTH_BESIDE = 420;
const DOCK_CLOSED = 33;
/** what terminals below the view take of the height until somebody chooses, and its bounds, px */
const DOCK_SHARE = 0.3;
const DOCK_USUAL = { least: 150, most: 320 } as const;

/** @param all the width of the work space, without the rail. @param height without the bars above it */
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
    // the line about what is not live goes over all of it
    areas: rest.rowsOfAreas.map((row, at) => `"${put(row.join(" "), at === 0 ? "banner" : "drill")}"`).join(" "),
  };
}

/** All but the drill. @param narrow the view is content with less */
function arrangeRest(
  panes: Panes,
  width: number,
  height: number,
  narrow: boolean,
): Omit<Arrangement, "drill" | "drillMax"> & { readonly rowsOfAreas: readonly (readonly string[])[] } {
  // a closed dock is a line, and lines lie
  const dockAt = panes.dock === "right" && !panes.dockOpen ? "bottom" : panes.dock;
  const beside = dockAt === "right";
  const view = beside || narrow ? VIEW_WIDTH_BESIDE : VIEW_WIDTH;
  const sideMax = Math.max(SIDE_MIN, Math.min(640, width - view - (beside ? DOCK_MIN.right : 0)));
  const side = panes.inspector === "hidden" ? 0 : Math.min(panes.sideWidth, sideMax);
  const dockMax = beside
    ? Math.max(DOCK_MIN.right, width - side - VIEW_WIDTH_BESIDE)
    : Math.max(DOCK_MIN.bottom, height - VIEW_HEIGHT);
  const dockHeight =
    panes.dockHeight > 0
      ? panes.dockHeight
      : Math.max(DOCK_USUAL.least, Math.min(DOCK_USUAL.most, Math.round(height * DOCK_SHARE)));
  const dock =
    !panes.dockOpen && dockAt !== "none" ? DOCK_CLOSED : Math.min(beside ? panes.dockWidth : dockHeight, dockMax);
  const columns: string[] = ["minmax(0, 1fr)"];
  const rows: string[][] = [["main"]];
  if (beside) {
    columns.push(`${dock}px`);
    rows[0]?.push("dock");
  } else if (dockAt === "bottom") rows.push(["dock"]);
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
    rows: `auto minmax(0, 1fr)${dockAt === "bottom" ? ` ${dock}px` : ""}`,
    areas: rowsOfAreas.map((row) => `"${row.join(" ")}"`).join(" "),
    side,
    dock,
    dockAt,
    dockMax,
    sideMax,
  };
}
