import { describe, expect, it } from "vitest";
import type { HistoryChange, HistoryEntry, HistoryPoint } from "../../../contract/backups/history.ts";
import type { TimelineSearch } from "../../../contract/backups/timeline.ts";
import { BARS_MAX, barsOver } from "./histogram.ts";
import { ChangeTimeline, type RowsWanted } from "./timeline.ts";

const START = Date.parse("2027-01-03T14:00:00Z");
const ALL = { text: "", namespace: null, span: null } as const;

/** A revision takes ten seconds. */
function timelineOf(timed: boolean): ChangeTimeline {
  const point = (revision: number): HistoryPoint => {
    const estimate = new Date(START + revision * 10_000).toISOString();
    return { revision, time: timed ? { estimate, earliest: estimate, latest: estimate } : null };
  };
  const change = (revision: number, change: HistoryChange["change"], path: string, manager = ""): HistoryEntry => {
    const [resource, namespace, name] = path.split("/") as [string, string, string];
    return { ...point(revision), key: `/registry/${path}`, resource, namespace, name, change, manager, cascade: [] };
  };
  const cascade = [change(52, "deleted", "configmaps/shop/flags"), change(70, "deleted", "secrets/shop/db")];
  return new ChangeTimeline(
    {
      reach: { from: point(1), to: point(90), unknownObjects: 0, notes: [] },
      entries: [
        change(2, "created", "configmaps/shop/flags", "helm"),
        { ...change(50, "deleting", "namespaces//shop"), cascade },
        change(60, "changed", "configmaps/bank/rates", "kubectl-edit"),
      ],
      counted: { leases: 0, events: 0, statusUpdates: 0 },
    },
    { resource: () => undefined },
  );
}

describe("the rows", () => {
  const timeline = timelineOf(true);
  async function revisions(search: Partial<TimelineSearch>, wanted: Partial<RowsWanted> = {}): Promise<number[]> {
    const { rows } = await timeline.rows({ ...ALL, ...search }, { expanded: [], from: 0, limit: 10, ...wanted });
    return rows.map(({ revision }) => revision);
  }

  it("are newest first, and an expanded cascade follows its cause, also across pages", async () => {
    expect(await revisions({})).toEqual([60, 50, 2]);
    expect(await revisions({}, { expanded: [1] })).toEqual([60, 50, 52, 70, 2]);
    expect(await timeline.rows(ALL, { expanded: [1], from: 1, limit: 2 })).toMatchObject({
      rows: [
        { id: 1, cascade: 2, parent: null },
        { id: 2, cascade: 0, parent: 1 },
      ],
      total: 5,
    });
    expect(await revisions({}, { expanded: [1], from: 3 })).toEqual([70, 2]);
  });

  it("are found by namespace, by field manager, and inside a cascade", async () => {
    expect(await revisions({ namespace: "shop" })).toEqual([50, 2]);
    expect(await revisions({ text: "KUBECTL rates" })).toEqual([60]);
    expect(await revisions({ text: "configmaps" })).toEqual([60, 52, 2]);
    expect(await revisions({ text: "flags", namespace: "bank" })).toEqual([]);
  });
});

describe("the histogram", () => {
  it.for(["time", "revision"] as const)("by %s: each bar leads to the changes that it counts", async (axis) => {
    const timeline = timelineOf(axis === "time");
    const overview = await timeline.overview(ALL);
    expect(overview).toMatchObject({ axis, namespaces: ["bank", "shop"] });
    const filled = overview.bars.filter(({ changes }) => changes > 0);
    expect(filled.map(({ changes, deletions }) => `${changes} ${deletions}`)).toEqual(["1 0", "3 3", "1 0"]);
    for (const span of overview.bars) {
      const { total } = await timeline.rows({ ...ALL, span }, { expanded: [1], from: 0, limit: 0 });
      expect(total).toBe(span.changes);
    }
  });

  it("keeps its bars under a filter, and divides a span further", async () => {
    const timeline = timelineOf(true);
    const [all, filtered] = [await timeline.overview(ALL), await timeline.overview({ ...ALL, text: "rates" })];
    expect(filtered.bars.map(({ start }) => start)).toEqual(all.bars.map(({ start }) => start));
    const { bars } = await timeline.overview({ ...ALL, span: all.bars.find(({ changes }) => changes === 3)! });
    expect(bars.map(({ changes }) => changes)).toEqual([3, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
  });

  it.for([0, -5, 1, 86_400_000, Number.MAX_SAFE_INTEGER])("has a limited number of bars for a span of %i", (end) => {
    const bars = barsOver({ start: 0, end }, "time");
    expect(bars.length).toBeLessThanOrEqual(BARS_MAX);
    expect(bars.at(-1)!.end).toBeGreaterThanOrEqual(end);
  });
});
