/**
 * A member's configuration: the flags of its unit, its config file and its environment, and the effective values that
 * it logged.
 */
import { readFileSync, statSync } from "node:fs";
import { parseEtcdYaml } from "../../programs/etcd-yaml.ts";
import type { MemberConfiguration, Setting } from "../../contract/members/page.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";

/** The log message in which etcd lists its effective configuration. */
const STARTING = "starting an etcd server";
/** Fields of the log line that are not settings. */
const OF_THE_LINE: ReadonlySet<string> = new Set([
  "level",
  "ts",
  "msg",
  "caller",
  "git-sha",
  "go-version",
  "go-os",
  "go-arch",
]);

export async function configurationOf(host: SimulatedHost): Promise<MemberConfiguration> {
  const unit = host.services.nextStart(host.etcdUnit);
  const given: Setting[] = flagsOf(unit.command.slice(1));
  for (const [name, value] of Object.entries(unit.environment)) {
    if (name.startsWith("ETCD_"))
      given.push({ name: name.slice(5).toLowerCase().replaceAll("_", "-"), value, source: "environment" });
  }
  const configFile = given.find((one) => one.name === "config-file")?.value ?? "";
  if (configFile !== "") given.push(...fileSettings(host.files.real(configFile, unit.workingDirectory)));
  const { fields, at } = await lastStart(host);
  const changedAt = configFile === "" ? 0 : writtenAt(host.files.real(configFile, unit.workingDirectory));
  return {
    command: unit.command.join(" "),
    configFile,
    given,
    effective: fields,
    effectiveAt: at,
    stale: at > 0 && (changedAt > at || host.services.status(host.etcdUnit).stale),
  };
}

function flagsOf(words: readonly string[]): Setting[] {
  const flags: Setting[] = [];
  for (let at = 0; at < words.length; at++) {
    const match = /^--?([a-z0-9-]+)(?:=(.*))?$/s.exec(words[at] ?? "");
    if (match === null) continue;
    const next = words[at + 1];
    const takesNext = match[2] === undefined && next !== undefined && !next.startsWith("-");
    if (takesNext) at++;
    flags.push({ name: match[1] ?? "", value: match[2] ?? (takesNext ? next : "true"), source: "command" });
  }
  return flags;
}

function fileSettings(real: string): Setting[] {
  let value: unknown;
  try {
    value = parseEtcdYaml(decodeYaml(readFileSync(real)));
  } catch {
    // etcd itself reports an invalid file; here it contributes no settings
    return [];
  }
  const settings: Setting[] = [];
  const add = (prefix: string, record: object): void => {
    for (const [name, one] of Object.entries(record)) {
      if (isPlainObject(one)) add(`${prefix}${name}.`, one);
      else
        settings.push({
          name: `${prefix}${name}`,
          value: typeof one === "string" ? one : JSON.stringify(one),
          source: "file",
        });
    }
  };
  if (typeof value === "object" && value !== null) add("", value);
  return settings;
}

async function lastStart(host: SimulatedHost): Promise<{ fields: [string, string][]; at: number }> {
  const line = (await host.memberLog.read("etcd.service")).findLast((one) => one.text.includes(`"msg":"${STARTING}"`));
  if (line === undefined) return { fields: [], at: 0 };
  try {
    const fields = JSON.parse(line.text) as Record<string, unknown>;
    const reported = Object.entries(fields).filter(([name]) => !OF_THE_LINE.has(name));
    return { fields: reported.map(([name, value]) => [name, host.files.shownText(textOf(value))]), at: line.at };
  } catch (error) {
    // the journal has truncated the line
    if (error instanceof SyntaxError) return { fields: [], at: line.at };
    throw error;
  }
}

function textOf(value: unknown): string {
  if (typeof value === "string") return value;
  return Array.isArray(value) ? value.join(", ") : JSON.stringify(value);
}

function writtenAt(real: string): number {
  return statSync(real, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
