import { expect, it } from "vitest";
import { CHAIN } from "../contract/diagnosis/chain.ts";
import type { IncidentSummary, MapLink } from "../contract/drills/incidents.ts";
import { practiceMap } from "./practice-map.ts";
import type { Attempt } from "./progress.ts";

const incident = (name: string): IncidentSummary => ({ name, title: `Title ${name}`, component: "etcd" });
const CATALOG = ["a", "b", "c", "unmet"].map(incident);
const attempt = (names: string[], own: Partial<Attempt>): Attempt => ({
  ...{ drill: "on-call", seed: 1, at: 1, seconds: 9, passed: false, points: 0, hints: 0, dangers: [] },
  ...{ lost: -1, outageMs: -1, incidents: names.map(incident), ...own },
});
const etcdOf = (...learners: Attempt[][]): MapLink =>
  practiceMap(
    CATALOG,
    learners.map((attempts) => ({ attempts })),
  ).find(({ link }) => link === "etcd")!;
const counts = ({ incidents }: MapLink): string[] =>
  incidents.map(({ name, met, solved }) => `${name} ${solved}/${met}`);

it("has every link, and only counts the incidents that nobody has met", () => {
  const map = practiceMap(CATALOG, [{ attempts: [attempt(["a"], {})] }]);
  expect(map.map(({ link, total }) => [link, total])).toEqual(CHAIN.map((link) => [link, link === "etcd" ? 4 : 0]));
  expect(JSON.stringify(map)).not.toContain("unmet");
});

it("counts a pass as solved unless the cause was revealed, also after a later failure", () => {
  const attempts = [
    attempt(["a", "b"], { passed: true }),
    attempt(["a"], {}),
    attempt(["c"], { passed: true, revealed: true }),
  ];
  expect(counts(etcdOf(attempts))).toEqual(["c 0/1", "a 1/1", "b 1/1"]);
});

it("counts learners, not attempts", () => {
  const [failed, passed] = [attempt(["a"], {}), attempt(["a"], { passed: true })];
  expect(counts(etcdOf([failed, passed, passed], [failed], []))).toEqual(["a 1/2"]);
});

it("keeps an incident that the catalog lacks, and prefers the catalog's title and link", () => {
  const incidents = [
    { name: "a", title: "Old", component: "host" },
    { ...incident("gone"), title: "Gone\x1b" },
  ] as const;
  const { total, incidents: shown } = etcdOf([attempt([], { incidents: [...incidents] })]);
  expect([total, shown.map(({ title }) => title)]).toEqual([5, [expect.stringMatching(/^Gone\P{Cc}*$/u), "Title a"]]);
});
