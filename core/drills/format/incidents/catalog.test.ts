/** Tests the built-in catalog, the draw, and the errors of the incident format. test/incidents runs the incidents. */
import { parse } from "unbash";
import { describe, expect, it } from "vitest";
import { CHAIN } from "../../../contract/diagnosis/chain.ts";
import { DrillLibrary } from "../library.ts";
import { solutionSteps } from "../solution-steps.ts";
import { sampleLayout } from "./catalog.ts";
import { type Distraction, type Incident, isIncident } from "./incident.ts";
import { type Choices, readIncident } from "./read-incident.ts";

const library = new DrillLibrary("resources/drills");
const catalog = library.incidents;
const layout = sampleLayout("virtual-ip");
const entries = new Map(catalog.names().map((name) => [name, catalog.entry(name)]));
const incidents = catalog
  .onCall()
  .map(({ name }) => catalog.read(name, 1, layout))
  .filter(isIncident);
const isStageable = (name: string) => !/^not-compared:/m.test(catalog.files(name).texts.get("incident.md")!);

describe("the built-in catalog", () => {
  it("has at least 60 incidents, over the whole chain, and ten partial failures", () => {
    expect(incidents.length).toBeGreaterThanOrEqual(60);
    expect(new Set(incidents.map(({ component }) => component))).toEqual(new Set(CHAIN));
    expect(incidents.filter(({ partial }) => partial).length).toBeGreaterThanOrEqual(10);
  });

  it("has run on real hosts in its present form, apart from at most ten incidents that say why not", () => {
    const others = incidents.filter(({ notCompared }) => notCompared !== "").map(({ name }) => name);
    expect(others.filter(isStageable), "run .ci/nightly real-incidents").toEqual([]);
    expect(others.length).toBeLessThanOrEqual(10);
  });

  it.for(catalog.names())("has a valid %s", (name) => expect(catalog.lint(name)).toEqual([]));

  it.for(incidents)("cites a source for $name, explains its repair, and gives nothing away", (incident) => {
    const { name, title, sources, repairScript, breakScript, clue, hints } = incident;
    // This variant of broken-load-balancer has no public report that we know of.
    if (name !== "haproxy-mode-http") expect(sources.join()).toMatch(/https:\/\//);
    for (const script of [breakScript, repairScript]) expect(parse(script).errors ?? []).toEqual([]);
    for (const { explanation, commands } of solutionSteps(repairScript)) expect(explanation, commands).toMatch(/\S\.$/);
    const { task, checks } = library.read("on-call", 1, undefined, [name]);
    const shown = [task, hints[0], ...checks.map((check) => check.name)].join("\n");
    for (const secret of [name, title, clue.text]) expect(shown).not.toContain(secret);
    if (isStageable(name)) expect(breakScript + repairScript).not.toMatch(/^\s*(fault|drill) /m);
  });
});

describe("the draw", () => {
  const seeds = Array.from({ length: 1000 }, (_, at) => at + 1);
  const draw = (seed: number, count: number) => catalog.draw(seed, count, "virtual-ip", (name) => entries.get(name));

  it("reaches every incident, and no distraction, at the first level", () => {
    expect(new Set(seeds.flatMap((seed) => draw(seed, 1)))).toEqual(new Set(incidents.map(({ name }) => name)));
  });

  it("gives the harder level a distraction, or a second incident on a worker", () => {
    const kinds = seeds.slice(0, 60).map((seed) => {
      const [first, second] = catalog.readDrawn(draw(seed, 2), seed, layout) as [Distraction, Distraction];
      expect(first.harmless).toBe(false);
      if (second.harmless) return "distraction";
      expect([layout.controlPlanes.includes(first.host), layout.workers.includes(second.host)]).toEqual([true, true]);
      return "pair";
    });
    expect(new Set(kinds)).toEqual(new Set(["distraction", "pair"]));
  });

  it("adds only a distraction to a member that never started, because a second incident could cost the quorum", () => {
    const draws = seeds.map((seed) => draw(seed, 2)).filter((names) => names.includes("etcd-member-never-started"));
    expect(new Set(draws.map((names) => entries.get(names[1]!)!.harmless))).toEqual(new Set([true]));
  });
});

describe("an incident's directory", () => {
  const { texts } = catalog.files("apiserver-unknown-flag");
  const read = (changes: Record<string, string | undefined>, choices?: Choices) => {
    const changed = Object.entries({ ...Object.fromEntries(texts), ...changes }).filter(
      ([, text]) => text !== undefined,
    );
    return readIncident(
      { name: "mine", texts: new Map(changed as [string, string][]) },
      1,
      layout,
      choices,
    ) as Incident;
  };
  const edited = (from: string | RegExp, to: string) => ({
    "incident.md": texts.get("incident.md")!.replace(from, to),
  });

  it.for<[Record<string, string | undefined>, RegExp]>([
    [edited("component: api-server", "component: dns"), /mine\/incident.md:4: component: expected one of host, /],
    [edited("partial:", "partly:"), /incident.md:\d+: partly: expected a map with only the fields/],
    [edited(/alert: .*/, "alert: Fire"), /alert: expected one of KubeAPIDown/],
    [edited("version: 1", "version: 2"), /needs a newer release/],
    [edited(/^3\. .*\n/m, ""), /Hints must be a numbered list of 3/],
    [edited("## Cause", "## Cause\n\x1b[2J"), /control character/],
    [{ "break.sh": "true\nssh {{victim}} true" }, /break.sh:2: \{\{victim\}\} is undefined/],
    [{ "repair.sh": undefined }, /repair.sh: is missing/],
    [{ "fix.sh": "" }, /fix.sh: is not a file of this incident/],
    [{ "wrong-2.sh": "true" }, /wrong-2.sh:1: must have a line "# title:/],
  ])("is refused with a file and a reason: %#", ([changes, message]) => {
    expect(() => read(changes)).toThrow(message);
  });

  it("is refused on a host or in a layout that it does not fit", () => {
    expect(() => read({}, { among: ["m4"] })).toThrow("mine can happen only on m1, m2, m3");
    expect(() => read(edited(/layouts: .*/, "layouts: [single]"))).toThrow("mine does not fit this cluster");
  });

  it("counts as compared until one of its commands changes", () => {
    expect(read({ "repair.sh": `# Another comment.\n${texts.get("repair.sh")!}` }).notCompared).toBe("");
    expect(read({ "repair.sh": "# Wait.\nsleep 1\n" }).notCompared).not.toBe("");
    expect(read({ "real-host.json": undefined }).notCompared).not.toBe("");
  });
});
