import { describe, expect, it } from "vitest";
import { exponential, fixed, general } from "../text/number-format.ts";
import { FormatError, formatted } from "./printf.ts";

const print = (format: string, ...values: (string | number)[]): string => formatted(format, values, String);

describe("numbers", () => {
  it("are rounded half to even, as in C", () => {
    expect([0.5, 1.5, 2.5, 3.5].map((number) => fixed(number, 0))).toEqual(["0", "2", "2", "4"]);
    expect([fixed(0.125, 2), fixed(0.375, 2), fixed(1.005, 2), fixed(0.15, 1)]).toEqual([
      "0.12",
      "0.38",
      "1.00",
      "0.1",
    ]);
    expect([exponential(2.5, 0), exponential(1.25, 1), exponential(1.35, 1)]).toEqual(["2e+00", "1.2e+00", "1.4e+00"]);
    expect([general(1234565, 6, false), general(1234575, 6, false)]).toEqual(["1.23456e+06", "1.23458e+06"]);
  });
  it("support more digits than JavaScript provides", () => {
    expect(fixed(1e22, 1)).toBe("10000000000000000000000.0");
    expect(fixed(0.5, 120)).toBe(`0.5${"0".repeat(119)}`);
    expect(general(1e100, 6, false)).toBe("1e+100");
  });
});

describe("printf", () => {
  it("counts characters and not bytes", () => {
    expect(print("%4s|%-4s|%.1s|%c", "é😀", "é", "😀a", "日本")).toBe("  é😀|é   |😀|日");
  });
  it("combines two consecutive bytes into one character on output", () => {
    expect(print("%c", 0x20ac)).toBe("€");
    expect(print("%c%c", 0xc3, 0xa9)).toBe("\uDCC3\uDCA9");
  });
  it("prints large integers in full", () => {
    expect(print("%d %d %x", 2 ** 60, -1e20, -1)).toBe("1152921504606846976 -100000000000000000000 ffffffffffffffff");
  });
  it("takes widths from arguments, and reports missing arguments", () => {
    expect(print("%-*d|%0*.1f", 4, 7, 6, 2.25)).toBe("7   |0002.2");
    expect(() => print("%d %d", 1)).toThrow(FormatError);
  });
});
