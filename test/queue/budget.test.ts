import { beforeEach, describe, expect, it } from "vitest";
import { Budget } from "./budget.ts";

describe("the budget of two cores", () => {
  let budget: Budget;
  let started: string[];
  const book = (name: string, load: number) => budget.book(load, () => started.push(name));
  beforeEach(() => {
    budget = new Budget(2);
    started = [];
  });

  it("starts files while their loads fit, and the next file when a booking ends", () => {
    const endFirst = book("a", 1);
    book("b", 0.5);
    book("c", 0.5);
    book("d", 1);
    expect(started).toEqual(["a", "b", "c"]);
    endFirst();
    expect(started).toEqual(["a", "b", "c", "d"]);
  });

  it("lets no light file overtake a heavy file, which could otherwise wait forever", () => {
    book("a", 1);
    book("heavy", 1.5);
    book("light", 0.1);
    expect(started).toEqual(["a"]);
  });

  it("runs a file alone if it needs more than all cores", () => {
    book("a", 3);
    book("b", 0.1);
    expect(started).toEqual(["a"]);
  });

  it("starts one further file for each observation of idle cores, up to a limit", () => {
    for (const name of ["a", "b", "c", "d", "e"]) book(name, name < "c" ? 1 : 0.75);
    budget.observeIdle(0.1);
    expect(started).toEqual(["a", "b"]);
    budget.observeIdle(2);
    expect(started).toEqual(["a", "b", "c"]);
    for (let round = 0; round < 3; round++) budget.observeIdle(2);
    expect(started).toEqual(["a", "b", "c", "d"]);
  });

  it("does not start a file whose booking ended while it waited", () => {
    const endFirst = book("a", 2);
    book("cancelled", 1)();
    book("b", 1);
    endFirst();
    expect(started).toEqual(["a", "b"]);
  });
});
