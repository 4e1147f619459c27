/**
 * Causes incidents one after another on one cluster, without clearing its logs, and runs `diagnose` on the faulty host.
 * The same steps run in a lab and on real hosts.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, vi } from "vitest";
import type { Cause, DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import type { Incident } from "../../core/drills/format/incidents/incident.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { clueLines } from "./clue.ts";
import type { Cluster } from "./cluster.ts";
import { namesPlace } from "./named-place.ts";
import { awaitConsequences } from "./state.ts";

const SYMPTOM = { timeout: 90_000, interval: 1500 };
const RECOVERY = { timeout: 120_000, interval: 4000 };
const FILE = "/run/observations.txt";
const SECRETS =
  /PRIVATE KEY|LS0tLS1CRUdJTi(?:BSU0EgUFJJVkFURS|BFQyBQUklWQVRF|BQUklWQVRF)|eyJ[\w-]{16}|k8s-vip|dGhpcy1pcy10b28tc2hvcnQ/;

/** The fixes of these incidents need no editor, so their printed commands are the repair. */
const PASTED = [
  "admin-binding-deleted",
  "apiserver-etcd-client-expired",
  "apiserver-key-mismatch",
  "containerd-disabled",
  "etcd-peer-certificate-expired",
  "etcd-peer-port-blocked",
  "hostname-changed",
  "kubelet-client-cert-missing",
  "kubelet-masked",
  "manifest-backup-copy",
  "webhook-of-removed-add-on",
];

export interface DiagnosedCluster extends Cluster {
  /** Runs a script as root, without the time limit of `run`. @returns its standard output */
  script(host: string, script: string): Promise<string>;
  inflict(incident: Incident): Promise<unknown>;
}

interface Examined {
  readonly report: DiagnosisReport;
  readonly status: number;
  readonly collected: string;
}

async function examine(cluster: DiagnosedCluster, host: string, label: string): Promise<Examined> {
  const command = `rm -f ${FILE}; quorum-lab diagnose --collect ${FILE} --json; echo "$?"; cat ${FILE}`;
  const output = await cluster.script(host, command);
  const [, json = "", status, collected = ""] = /^(\{.*?\})\n(\d+)\n(Quorum Lab .*)$/s.exec(output) ?? [];
  expect(status, output.slice(0, 2000)).toBeDefined();
  const directory = process.env["INCIDENT_LOGS"];
  if (directory !== undefined) {
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, `${label}.txt`), collected);
  }
  return { report: JSON.parse(json) as DiagnosisReport, status: Number(status), collected };
}

/** A report tells the user to run it again while a container starts. */
const asksToWait = ({ report }: Examined): boolean => /wait for a minute/i.test(report.causes[0]?.fix[0]?.text ?? "");

const fires = async (cluster: Cluster, { other, alert }: Incident): Promise<boolean> =>
  (await cluster.run(other, alert.fires)).status === 0;

/** A worker has no etcd, so an incident of etcd's membership shows where its clue is. */
const faultyHost = ({ host, clue, component }: Incident, { layout }: Cluster): string =>
  component === "etcd" && !layout.controlPlanes.includes(host) ? clue.host : host;

async function cause(cluster: DiagnosedCluster, incident: Incident): Promise<void> {
  // The clue's command can be a write, which would change nothing the second time.
  const earlier = incident.alert.name === "KubeAPIWritesFailing" ? [] : await clueLines(cluster, incident);
  await cluster.inflict(incident);
  await vi.waitUntil(async () => (await clueLines(cluster, incident)).some((one) => !earlier.includes(one)), SYMPTOM);
  await vi.waitUntil(() => fires(cluster, incident), SYMPTOM);
  await awaitConsequences();
}

async function expectNamed(cluster: DiagnosedCluster, incident: Incident): Promise<Cause | undefined> {
  const { name, component } = incident;
  await cause(cluster, incident);
  const run = (): Promise<Examined> => examine(cluster, faultyHost(incident, cluster), `${name}.broken`);
  let seen = await run();
  for (let tries = 0; tries < 10 && asksToWait(seen); tries++) seen = await awaitConsequences().then(run);
  const { report, status, collected } = seen;
  expect.soft([report.causes[0]?.link, status], `${name}: ${report.verdict}`).toEqual([component, 1]);
  expect.soft((await diagnose([{ name: "collected", text: collected }])).verdict).toBe(report.verdict);
  expect.soft(SECRETS.exec(collected)?.[0], name).toBeUndefined();
  return report.causes[0];
}

async function expectRepaired(cluster: DiagnosedCluster, incident: Incident, found: Cause | undefined): Promise<void> {
  const { name, host, repairScript } = incident;
  const printed = found !== undefined && PASTED.includes(name) ? found.fix.map(({ command }) => command) : undefined;
  await cluster.script(host, `${printed?.join("\n") ?? repairScript}\ntrue`);
  await vi.waitUntil(async () => !(await fires(cluster, incident)), { ...SYMPTOM, timeout: 240_000 });
  await vi.waitFor(async () => {
    const { report, status } = await examine(cluster, faultyHost(incident, cluster), `${name}.repaired`);
    expect(status, report.verdict).toBe(0);
  }, RECOVERY);
}

/** It goes on after a failure, so that the cluster is repaired. @returns whether the report named the file or setting */
export async function expectDiagnosed(cluster: DiagnosedCluster, incident: Incident): Promise<boolean> {
  const failed = (error: unknown): undefined => void expect.soft(error, incident.name).toBeUndefined();
  const found = await expectNamed(cluster, incident).catch(failed);
  await expectRepaired(cluster, incident, found).catch(failed);
  return namesPlace(found, incident);
}
