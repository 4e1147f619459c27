import { expect, it } from "vitest";
import { nextDrill } from "./next-drill.ts";

const drill = (name: string, level: number, topic: "backup" | "security" | "set-up") =>
  ({ name, level, topic, minutes: 10 }) as const;
const [first, users, restore, ca, rebuild] = [
  drill("first", 1, "set-up"),
  drill("users", 2, "security"),
  drill("restore", 3, "backup"),
  drill("ca", 4, "security"),
  drill("rebuild", 5, "backup"),
];

it("recommends a harder drill on the topic, or else the nearest level on another topic", () => {
  expect(nextDrill([first, users, ca, rebuild], restore)).toBe(rebuild);
  expect(nextDrill([first, users, ca], restore)).toBe(ca);
  expect(nextDrill([first, users, restore, ca], rebuild)).toBe(ca);
});
