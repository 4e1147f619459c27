/** Tests the selection of container log lines. */
import { expect, it } from "vitest";
import { wantedLines } from "./kubelet-server.ts";

it("returns the requested part of a log", () => {
  const now = Date.parse("2026-01-02T03:04:10Z");
  const lines = [1, 5, 9].map((second) => ({
    at: `2026-01-02T03:04:0${second}.000000000Z`,
    stream: "stdout" as const,
    text: String(second),
  }));
  const wanted = (query: string): string =>
    wantedLines(lines, new URLSearchParams(query), now)
      .map(({ text }) => text)
      .join("");
  expect(
    [
      "",
      "tailLines=2",
      "tailLines=0",
      "sinceSeconds=5",
      "sinceTime=2026-01-02T03:04:06Z",
      "sinceSeconds=5&tailLines=1",
    ].map(wanted),
  ).toEqual(["159", "59", "", "59", "9", "9"]);
});
