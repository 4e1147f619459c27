import { expect, it } from "vitest";
import { diagnosisText } from "../text.ts";
import { at, capnslog, causesOf, failure, idsOf, ready, reportOf, start, zap } from "../testing/logs.ts";

const REMOVED = "the member has been permanently removed from the cluster";
const ZAP = [start(0), failure(1, REMOVED)];
const OLD = [capnslog(0, "name = m1"), capnslog(1, REMOVED)];
const pieces = (line: string, width: number): string[] => line.match(new RegExp(`.{1,${width}}`, "g"))!;

const FORMATS: Record<string, (line: string) => string> = {
  journald: (line) => `Mar 05 10:00:00 cp1 etcd[41]: ${line}`,
  "syslog in another language": (line) => `3月  5 10:00:00 cp1 etcd: ${line}`,
  "journald with ISO times": (line) => `2026-03-05T10:00:00+0100 cp1 k3s[41]: ${line}`,
  "journald's JSON": (line) => JSON.stringify({ _HOSTNAME: "cp1", MESSAGE: line }),
  "journald, cut at the left": (line) => `0:00 cp1 etcd[41]: ${line}`,
  CRI: (line) => `${at(0)} stderr F ${line}`,
  "CRI with partial lines": (line) =>
    pieces(line, 23)
      .map((piece, index, all) => `${at(0)} stderr ${index + 1 < all.length ? "P" : "F"} ${piece}`)
      .join("\n"),
  "Docker's JSON": (line) => JSON.stringify({ log: `${line}\n`, stream: "stderr", time: at(0) }),
  "kubectl's prefix and time": (line) => `[pod/etcd-0/etcd] ${at(0)} ${line}`,
  "stern with colors": (line) => `\x1b[32metcd-0\x1b[0m etcd ${line}`,
  Compose: (line) => `etcd-1  | ${line}`,
  Talos: (line) => `192.0.2.1: ${line}`,
  "renamed keys": (line) => line.replace('"msg"', '"message"').replace('"level"', '"severity"'),
  k9s: (line) =>
    pieces(line, 61)
      .map((piece) => `│ ${piece.padEnd(61)} │`)
      .join("\n"),
  "a quotation with CRLF": (line) => `> ${line}\r`,
  "zeros after a power loss": (line) => `${"\0".repeat(5000)}${line}`,
};

it.each(Object.entries(FORMATS))("reads %s", async (_, format) => {
  for (const lines of [ZAP, OLD]) {
    const { causes, logs } = await reportOf(...lines.map(format));
    expect(causes).toMatchObject([{ id: "member-removed", members: ["m1"] }]);
    expect(logs[0]!.events.at(-1)).toMatchObject({ role: "cause", line: causes[0]!.evidence[0]!.line });
  }
});

it("reads lines that were wrapped at any width, cut at either end, or joined", async () => {
  for (const line of [ZAP[1]!, OLD[1]!]) {
    const wrapped = Array.from({ length: 120 }, (_, more) => pieces(line, 45 + more).map((piece) => piece.trim()));
    const cut = Array.from({ length: line.indexOf("permanently") }, (_, from) => [line.slice(from)]);
    for (const lines of [...wrapped, ...cut, [line.replace('"}', ">")]])
      expect(await causesOf(...lines), lines.join("\n")).toEqual(["member-removed"]);
  }
  expect(await causesOf(ZAP.join(" "))).toEqual(["member-removed"]);
  expect(await causesOf(JSON.stringify({ body: ZAP[1] }).slice(0, -3))).toEqual(["member-removed"]);
});

it("reads JSON that was indented", async () => {
  const lines = [start(0), failure(1, "bind: cannot assign requested address")];
  const { causes } = await reportOf(...lines.map((line) => JSON.stringify(JSON.parse(line), null, 2)));
  expect(causes).toMatchObject([{ id: "address-changed", members: ["m1"] }]);
});

it("does not take one member's start for another's recovery", async () => {
  const healthy = [start(2, "m2"), ready(3)];
  for (const lines of [
    [...ZAP, ...healthy],
    [`a-1 etcd ${ZAP[0]}`, `a-2 etcd ${healthy[0]}`, `a-1 etcd ${ZAP[1]}`, `a-2 etcd ${healthy[1]}`],
  ]) {
    const { causes, logs } = await reportOf(...lines);
    expect(causes).toMatchObject([{ id: "member-removed", members: ["m1"] }]);
    expect(logs).toMatchObject([
      { member: "m1", lines: 2 },
      { member: "m2", lines: 2 },
    ]);
  }
});

it("gives the time only if the log shows the year", async () => {
  const timeOf = async (line: string): Promise<number | undefined> => (await reportOf(line)).logs[0]!.events[0]!.time;
  for (const ts of [at(0), "2026-03-05T18:00:00.000000+0800", Date.parse(at(0)) / 1000])
    expect(await timeOf(zap(0, REMOVED, { ts }))).toBe(Date.parse(at(0)));
  expect(await timeOf(`Mar  5 10:00:00 cp1 etcd: ${REMOVED}`)).toBeUndefined();
});

it.each([
  zap(0, "failed to apply request", { request: 'put:<key:"HUSH" value:"HUSH">', error: "etcdserver: no space" }),
  capnslog(
    0,
    String.raw`request "put:<key:\"HUSH\" value:\"HUSH\" >" with result "size:5" took too long (1s) to execute`,
  ),
])("shows no key or value, wherever the line is cut: %s", async (line) => {
  expect((await reportOf(line)).logs[0]!.events).toHaveLength(1);
  for (let cut = 1; cut < line.length; cut++)
    for (const part of [line.slice(cut), line.slice(0, cut)])
      expect(JSON.stringify(await reportOf(part)), part).not.toContain("HUSH");
});

it.each([
  zap(0, "Running: ", { args: ["etcd", "--discovery-password", "HUSH"] }),
  start(0, "m1", { "initial-cluster-token": "HUSH" }),
  zap(0, "conflicting environment variable is shadowed", { "environment-variable": "HUSH" }),
  ...[
    "https://root:HUSH@host",
    "https://host/?sig=HUSH",
    "ETCD_ROOT_PASSWORD=HUSH",
    'password:"a HUSH"',
    "--token HUSH",
    "etcdctl --user root:HUSH get",
    "etcdctl --user=root:'a HUSH'",
    'etcdctl --user "root:a HUSH"',
    "etcdctl -u root:HUSH",
    "etcdctl -uroot:HUSH",
    "etcdctl user add app:HUSH",
    '["etcdctl", "--user", "root:HUSH"]',
    '["etcdctl","-u","root:HUSH"]',
    "ETCDCTL_USER=root:HUSH",
    '"ETCDCTL_USER": "root:a HUSH"',
    "Bearer HUSH",
    "K10abcdef01::server:HUSH",
  ].map((text) => failure(0, text)),
  "panic: freepages: failed to get all reachable pages (key[0]=(hex)48555348 on leaf page(3))",
])("shows no secret: %s", async (line) => {
  const report = await reportOf(line);
  expect(report.logs[0]!.events).toHaveLength(1);
  expect(JSON.stringify(report)).not.toMatch(/HUSH|48555348/);
});

it("keeps a log's text out of commands, and its control characters out of the terminal", async () => {
  const report = await reportOf(start(0, "$(id)", { "data-dir": "/a;id" }), `panic: \x1b]0;title\x07 ${REMOVED}`);
  expect(diagnosisText(report)).toContain("member add NAME");
  expect(diagnosisText(report)).not.toMatch(/\$\(id\)|;id|[\x1b\x07]/);
  expect(diagnosisText(await reportOf(start(0, "m1", { "data-dir": "/my data" }), ZAP[1]!))).toContain(
    "mv '/my data/member'",
  );
});

it("limits lines, members and events", async () => {
  const long = ['"msg":"', "peer ", " ", "1", "\\", "token", "://", "{", "a-"].map(
    (unit) => `panic: ${unit.repeat(300_000)}.`,
  );
  const many = Array.from({ length: 2000 }, (_, second) => (second % 2 === 0 ? ready(second) : start(second)));
  const report = await reportOf(
    ...long,
    ...many,
    failure(2000, REMOVED),
    ...Array.from({ length: 70 }, (_, index) => start(0, `n${index}`)),
  );
  expect(idsOf(report)).toEqual(["member-removed"]);
  expect(report.notes).toEqual([expect.stringContaining("of 9 lines"), expect.stringContaining("first 64 members")]);
  expect(JSON.stringify(report).length).toBeLessThan(100_000);
});
