import { describe, expect, test } from "vitest";
import { exampleLesson } from "../example.ts";
import { readLesson } from "./read-lesson.ts";
import { substitute } from "./variables.ts";

const FRONT = "---\ntitle: Raft: the basics\nquestion: Why?\nminutes: 1\n---\n";
/** The settings begin on line 8. */
const step = (settings: string): string => `${FRONT}## One\n\`\`\`yaml step\n${settings}\n\`\`\`\n`;
const read = (text: string, more: Record<string, string> = {}): ReturnType<typeof readLesson> =>
  readLesson({ name: "test", texts: new Map(Object.entries({ "lesson.md": text, ...more })) });
const problems = (text: string, more?: Record<string, string>): string[] =>
  read(text, more).problems.map(({ file, line, message }) => `${file}:${line}: ${message}`);

describe("a valid lesson", () => {
  test.each(["my-lesson", "a: b", "2024"])("the example named %s", (name) => {
    const { lesson, problems: found } = readLesson({ name, texts: exampleLesson(name) });
    expect(found).toEqual([]);
    expect(lesson?.steps.map(({ title }) => title)).toEqual(["Stop a follower", "Write without it"]);
    expect(lesson?.questions[0]?.choices.map(({ correct }) => correct)).toEqual([false, true, false]);
  });

  test("variables need no quotes in YAML and can nest, and Go templates are left alone", () => {
    const { lesson } = read(
      step(
        "run: echo {{{{leader}}.id}} '{{.items}}'\nuntil: { raft: { host: [{{leader}}], term: {{{{leader}}.term}}}}",
      ),
    );
    expect(lesson?.title).toBe("Raft: the basics");
    expect(substitute(lesson?.steps[0], { leader: "m2", "m2.id": "abc", "m2.term": "7" })).toMatchObject({
      run: "echo abc '{{.items}}'",
      until: [{ kind: "raft", args: { host: ["m2"], term: "7" } }],
    });
  });

  test("runs on Kubernetes 1.32 unless it names another version that labs have", () => {
    const naming = (line: string): string => step("view: log").replace("minutes: 1", `minutes: 1\n${line}`);
    expect(read(naming("")).lesson?.needs.shape.kubernetesVersion).toBe("1.32");
    expect(read(naming("kubernetes-version: 1.36")).lesson?.needs.shape.kubernetesVersion).toBe("1.36");
    expect(problems(naming("kubernetes-version: 1.35"))).toEqual([
      "lesson.md:5: kubernetes-version must be one of 1.36, 1.32",
    ]);
  });

  test("has spare hosts after its members, as far as a lab has room for them", () => {
    const needing = (needs: string): string => step("view: log").replace("minutes: 1", `minutes: 1\nneeds: ${needs}`);
    expect(read(needing("{ members: 1, spare: 2 }")).lesson?.needs).toMatchObject({
      members: 1,
      hosts: ["m1", "m2", "m3"],
      shape: { voters: 1, spare: 2 },
    });
    expect(problems(needing("{ members: 5, spare: 5 }"))).toEqual([expect.stringContaining("a lab must have 1 to")]);
  });

  test("has zones, also for its spare hosts", () => {
    const placing = (zones: string): string =>
      step("view: log").replace("minutes: 1", `minutes: 1\nneeds: { members: 1, spare: 1 }\nzones: ${zones}`);
    expect(read(placing("{ a: [m1], b: [m2] }")).lesson?.needs.shape.zones).toEqual(["a", "b"]);
    expect(problems(placing("{ a: [m1], b: [m1] }"))).toEqual(["lesson.md:6: zones: m1 is in two zones, a and b"]);
  });

  test("a heading or a choice inside a code block is text", () => {
    const { lesson } = read(`${FRONT}## One\n\`\`\`sh\n## comment\n### Why\n\`\`\`\n`);
    expect(lesson?.steps).toMatchObject([{ text: "```sh\n## comment\n### Why\n```", why: "" }]);
  });

  test("a drill's check accepts variables as hosts and numbers", () => {
    expect(problems(step("until:\n- leader: { not: {{leader}} }\n- members: { voters: {{term}} }"))).toEqual([]);
  });
});

describe("a format error names its line and cause", () => {
  test.each([
    ["view: log\nveiw: log", ":9: unknown field veiw"],
    ["view: log\nrun: echo a: b", ":9: Nested mappings are not allowed in compact mappings; put a text that contains"],
    ["view: drills", ":8: view must be one of cluster,"],
    ["view: log\ntab: disk", ":9: tab needs view: members"],
    ["host: m4", ":8: host must be a variable or one of m1, m2, m3"],
    ["run: ls", ":8: run needs until"],
    ["button: Go\nuntil: { wait: 1s }", ":8: button needs script, deliver or drop"],
    ["until:\n- wait: 1s\n- output: (", ":10: output is not valid"],
    ["until:\n- wait: 1s\n- raft:\n    term: many", ":11: raft: term must be a number"],
    ["until: { sunrise: true }", ":8: sunrise is not a condition"],
    ["until: { key: { value: a } }", ":8: key requires the argument key"],
    ["until: { leader: { is: m9, not: {{leader}} } }", ":8: leader: is must be one of m1, m2, m3"],
    ['until: { key: { key: a, matches: "({{term}}" } }', ":8: key: matches is not a valid regular expression"],
    ["until: { never: { acts: [quorum-lost] } }", ":8: never is not a condition"],
    ["until: { reboot: { hosts: all, checks: [a] } }", ":8: reboot is not a condition"],
    ["until: ls", ":8: until must be a map"],
    ["until: { objects: {} }", ":8: objects requires an API server"],
    ["remember: { leader: m1 }", ":8: leader is a built-in variable"],
    ["view: log\nbefore: fault kill {{victim}}", ":9: {{victim}} is undefined"],
    ["show: [everything]", ":8: show: everything is not a part"],
    ["changes: [m9]", ":8: changes: m9 is neither a host nor"],
    ["holds:\n- wait: 1s\n- else: Oh", ":10: else needs a condition"],
    ["until: { ran: { prints: OK } }", ":8: command must be a regular expression"],
    ["remember: { a: { member: { role: boss } } }", ":8: role must be one of"],
    ["view: *nowhere", ":7: "],
  ])("%j", (settings, expected) => {
    expect(problems(step(settings))).toEqual([expect.stringContaining(`lesson.md${expected}`)]);
  });

  test.each([
    ["## One\n### Predict\n- [x] a\n- [x] b\n### Why\nSo.", ":7: exactly one choice"],
    ["## One\n### Predict\n- [x] a\n- [ ] b", ":7: a prediction needs a ### Why"],
    ["## One\n### Explanation", ":7: unknown heading Explanation"],
    ["## One\n## Questions\n### Q?\n- [x] a\n- [ ] b", ":10: a wrong answer needs an explanation"],
    ["## One\n```sh\nls", ":7: this code block is not closed"],
    ["## One\n{{later}}\n## Two\n```yaml step\nremember: { later: a }\n```", ":7: {{later}} is undefined"],
    ["## One\n\u001b[2J", ":7: contains a control character"],
    ["## Summary\nNothing.", ":0: has no step"],
  ])("%j", (body, expected) => {
    expect(problems(FRONT + body)).toEqual([expect.stringContaining(`lesson.md${expected}`)]);
  });

  test("in the front matter and in other files", () => {
    const text = "---\ntitle: A\nminutes: 1\nneeds:\n  members: 12\n---\n## One\n";
    expect(problems(text, { "notes.txt": "", "setup.sh": "true\nssh {{leader}} ls" })).toEqual([
      "lesson.md:1: question is missing",
      "lesson.md:5: members must be an integer from 1 to 9",
      "notes.txt:0: is not a lesson file; expected lesson.md, before.sh, setup.sh",
      expect.stringContaining("setup.sh:2: {{leader}} is undefined"),
    ]);
  });

  test("a later version is rejected by name, without errors about its fields", () => {
    expect(problems("---\nversion: 3\nnovel: true\n---\n")).toEqual([
      expect.stringContaining("lesson.md:2: was written by a later release"),
    ]);
  });
});
