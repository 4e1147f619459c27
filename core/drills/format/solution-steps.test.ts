import { describe, expect, it } from "vitest";
import { solutionSteps } from "./solution-steps.ts";

const steps = (...lines: string[]): string[][] =>
  solutionSteps(`${lines.join("\n")}\n`).map(({ explanation, commands }) => [explanation, commands]);

describe("the steps of a solution", () => {
  it("pair each comment with the commands below it", () => {
    expect(steps("# Stop it,", "# and wait.", "stop", "wait", "", "# Start it.", "start")).toEqual([
      ["Stop it, and wait.", "stop\nwait"],
      ["Start it.", "start"],
    ]);
  });
  it("keep commands without a comment, and a comment without commands", () => {
    expect(steps("a", "b")).toEqual([["", "a\nb"]]);
    expect(steps("a", "# Done.")).toEqual([
      ["", "a"],
      ["Done.", ""],
    ]);
    expect(steps()).toEqual([]);
  });
  it("leave out the interpreter line and the header", () => {
    expect(steps("#!/bin/bash", "# title: A title", "# danger: quorum-lost", "# Why.", "a")).toEqual([["Why.", "a"]]);
  });
  it("keep indented and trailing comments in the commands", () => {
    const loop = ["for a in b; do", "  # inside", "  c # behind", "done"];
    expect(steps("# Loop.", ...loop)).toEqual([["Loop.", loop.join("\n")]]);
  });
  it.each(["<<EOF", "<< 'EOF'", '<<"EOF"', "<<\\EOF", "<<-EOF"])("keep a here-document with %s whole", (start) => {
    const document = [`cat > file ${start}`, "# in the file", "cat <<INNER", "INNER", "# still in the file", "EOF"];
    expect(steps("# Write.", ...document, "# Next.", "b")).toEqual([
      ["Write.", document.join("\n")],
      ["Next.", "b"],
    ]);
  });
  it.each(["jq . <<< text", "echo $((1 << 20))", "echo 'use <<EOF'"])("detect no here-document in %s", (command) => {
    expect(steps("# First.", command, "# Next.", "b")).toEqual([
      ["First.", command],
      ["Next.", "b"],
    ]);
  });
});
