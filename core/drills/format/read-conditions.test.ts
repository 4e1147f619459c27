import { describe, expect, it } from "vitest";
import { readDrill, type ReadResult } from "./read-drill.ts";

const FRONT =
  "---\ntitle: A\nlevel: 1\nminutes: 1\nvars: {fault: [a, b, c], host: [m2], size: {from: 1, to: 2}}\n---\n";
const TEXT = "## Why\nw\n## Task\nt\n## Hints\n1. h\n## Debrief\nd\n## Links\n- l\n";

function read(changes: Readonly<Record<string, string>>, seed = 1): ReadResult {
  const texts = {
    "drill.md": FRONT + TEXT,
    "checks.yaml": "- {id: up, name: Up, healthy: {hosts: all}}\n",
    "reference.sh": ":\n",
    "wrong-1.sh": "# title: t\n# fails: up because /x/\n# costs: c\n",
    ...changes,
  };
  return readDrill({ name: "a", texts: new Map(Object.entries(texts)) }, seed);
}
const problems = (changes: Readonly<Record<string, string>>): string[] =>
  read(changes).problems.map(({ file, line, message }) => `${file}:${line}: ${message}`);

describe("conditions in a drill", () => {
  it("select the cause and the solution of the seed", () => {
    const text = [
      "{{if fault: a}}",
      "first",
      "{{end if}}",
      "{{if fault: b, c}}",
      "other {{fault}}",
      "  {{if fault: c}}",
      "nested",
      "  {{end if}}",
      "{{end if}}",
      "always",
    ].join("\n");
    const found: Record<string, string> = {};
    for (let seed = 1; seed <= 20; seed++) {
      const drill = read({ "drill.md": `${FRONT}${TEXT}## Cause\n${text}`, "reference.sh": text }, seed).drill!;
      expect(drill.steps).toEqual([{ explanation: "", commands: drill.cause }]);
      found[drill.values.fault!] = drill.cause;
    }
    expect(found).toEqual({ a: "first\nalways", b: "other b\nalways", c: "other c\nnested\nalways" });
  });
  it("leave Go templates alone", () => {
    const template = "kubectl get pods -o go-template='\n{{if .items}}\nsome\n{{- end}}'";
    expect(read({ "reference.sh": template }).drill!.steps[0]!.commands).toBe(template);
  });
  it.each([
    ["{{if fault: a, d}}\n{{end if}}", '1: fault is never "d"; its values are a, b, c'],
    ["{{if falt: a}}\n{{end if}}", "1: {{if}} refers to falt, which is not a list of choices in vars"],
    ["{{if size: 1}}\n{{end if}}", "1: {{if}} refers to size, which is not a list of choices in vars"],
    [":\n{{if fault: a}}\n:", "2: {{if}} has no {{end if}} after it"],
    [":\n{{end if}}", "2: {{end if}} has no {{if NAME: VALUE}} before it"],
  ])("report the mistake in %j", (script, problem) => {
    expect(problems({ "reference.sh": script })).toEqual([`reference.sh:${problem}`]);
  });
  it("do not shift the line numbers of other problems", () => {
    expect(problems({ "drill.md": `${FRONT}{{if host: m2}}\n{{end if}}\n## Oops\n${TEXT}` })).toEqual([
      expect.stringMatching(/^drill\.md:9: unknown section Oops/),
    ]);
  });
});
