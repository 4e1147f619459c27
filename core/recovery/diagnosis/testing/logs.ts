/** Made-up records in etcd's formats. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { examineStep } from "../../procedures/index.ts";
import { diagnose } from "../diagnose.ts";

export const PEER = "b2b2b2b2b2b2b2b2";
export const at = (second: number): string => new Date(Date.UTC(2026, 2, 5, 10, 0, second)).toISOString();

export const zap = (second: number, msg: string, fields: object = {}): string =>
  JSON.stringify({ level: "warn", ts: at(second), caller: "etcdserver/server.go:1", msg, ...fields });
export const capnslog = (second: number, text: string): string =>
  `${at(second).replace("T", " ").replace("Z", "000")} W | etcdserver: ${text}`;

export const start = (second: number, name = "m1", fields: object = {}): string =>
  zap(second, "starting an etcd server", { "etcd-version": "3.5.21", name, "data-dir": `/data/${name}`, ...fields });
export const ready = (second: number): string => zap(second, "ready to serve client requests");
export const failure = (second: number, error: string): string =>
  zap(second, "discovery failed", { level: "fatal", error });

/** A file of `samples/`, which has made-up hosts. */
export const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, "samples", `${name}.txt`), "utf8");

export const sampleNames = (): string[] =>
  readdirSync(join(import.meta.dirname, "samples"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".txt"))
    .map((file) => file.slice(0, -".txt".length));

export const reportOf = (...lines: string[]): Promise<DiagnosisReport> =>
  diagnose([{ name: "log", text: lines.join("\n") }]);
/** The command of the step that examines a host. */
export const examines = (host?: string): string => examineStep(host).command;
export const idsOf = ({ causes }: DiagnosisReport): string[] => causes.map(({ id }) => id);
export const causesOf = async (...lines: string[]): Promise<string[]> => idsOf(await reportOf(...lines));
