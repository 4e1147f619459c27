/** Tests how lost writes and downtime are measured. */
import { describe, expect, it } from "vitest";
import { ledgerOf } from "../testing/samples.ts";
import { downtime } from "./availability.ts";
import { Ledger } from "./ledger.ts";

describe("the ledger", () => {
  it("names the acknowledged writes that are lost, and no others", () => {
    const ledger = ledgerOf("aaxa");
    const present = new Map([
      [Ledger.keyOf(1), Ledger.valueOf(1)],
      [Ledger.keyOf(4), "something else"],
    ]);
    expect(Ledger.lost(ledger.acknowledged(), present).map((write) => write.number)).toEqual([2, 4]);
    expect(Ledger.lost(ledger.acknowledged(0, 150), present).map((write) => write.number)).toEqual([2]);
  });
  it("measures downtime from the last acknowledgement to the next one", () => {
    const ledger = ledgerOf("aaxxaaxa");
    expect(ledger.outages(0)).toEqual([
      { from: 110, to: 410, failedWrites: 2, error: "down" },
      { from: 510, to: 710, failedWrites: 1, error: "down" },
    ]);
    expect(downtime(ledger, 0, 1000)).toEqual({ longestMs: 300, totalMs: 500 });
    expect(downtime(ledger, 300, 1000)).toEqual({ longestMs: 200, totalMs: 310 });
  });
  it("keeps counting an outage that is still in progress", () => {
    expect(downtime(ledgerOf("axx"), 0, 5000)).toEqual({ longestMs: 4990, totalMs: 4990 });
    expect(downtime(ledgerOf("xx"), 0, 300)).toEqual({ longestMs: 300, totalMs: 300 });
  });
});
