/**
 * Translates an etcd command line, its environment and its config file for real etcd: paths become real paths inside
 * the host, and URLs get the lab's addresses. What cannot be translated is refused.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { parseEtcdYaml } from "../../programs/etcd-yaml.ts";
import type { HostFiles } from "../../userland/world.ts";
import { type Config, type EtcdCommand, hasPaths, isConfig, realValue } from "../member/etcd-command.ts";
import { RealEtcdError } from "./releases.ts";
import {
  DEFAULT_CLIENT_URL,
  DEFAULT_PEER_URL,
  realEnvironment,
  refuseLinks,
  urlsToDial,
  urlsToListenOn,
} from "./translation.ts";

export interface ServerPlace {
  readonly tree: HostFiles;
  /** as the host sees it */
  readonly cwd: string;
  readonly book: HostAddressBook;
  /** the real path at which to write the translated config file */
  readonly configCopy: string;
}

const LISTENS = /^listen-.*urls$/;
const DIALS = /^(?:advertise-client-urls|initial-advertise-peer-urls|initial-cluster|discovery-endpoints)$/;
const LOG_ROTATION = "log-rotation-config-json";
/** Go also fills fields that are not settings, such as ListenMetricsUrls, from keys that have no dash. */
const ONE_WORD_KEYS: ReadonlySet<string> = new Set(["name", "cors", "discovery", "logger", "metrics", "proxy"]);

const isTranslated = (flag: string): boolean =>
  hasPaths(flag) || LISTENS.test(flag) || DIALS.test(flag) || flag === LOG_ROTATION;

/** @throws RealEtcdError */
export function realServerCommand(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  place: ServerPlace,
): EtcdCommand {
  const given = new Map<string, string>();
  const translate = (flag: string, value: string): string => {
    given.set(flag, value);
    return flag === "config-file" && value !== "" ? writeConfig(value, place) : translated(flag, value, place);
  };
  const realEnv = realEnvironment(env, "ETCD_", translate);
  // These come first, where no other flag can take them as its value.
  const first: string[] = [];
  const others: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, flag = "", joined] = /^--?([a-z0-9-]+)(?:=(.*))?$/s.exec(args[at]!) ?? [];
    const isNeeded = isTranslated(flag) || flag === "config-file" || flag === "name";
    const value = isNeeded ? (joined ?? args[at + 1]) : undefined;
    if (value === undefined) others.push(args[at]!);
    else first.push(`--${flag}=${translate(flag, value)}`);
    if (value !== undefined && joined === undefined) at++;
  }
  const config = given.get("config-file") || undefined;
  if (config === undefined)
    for (const [flag, value] of defaultsFor(given)) first.push(`--${flag}=${translated(flag, value, place)}`);
  return { args: [...first, ...others], env: realEnv, config };
}

/** The defaults that etcd would otherwise resolve on the computer. */
function defaultsFor(given: ReadonlyMap<string, unknown>): [string, string][] {
  const has = (flag: string): boolean => (given.get(flag) ?? "") !== "";
  const name = given.get("name");
  const defaults: [string, string, boolean][] = [
    ["data-dir", `${typeof name === "string" ? name : "default"}.etcd`, true],
    ["listen-client-urls", DEFAULT_CLIENT_URL, true],
    ["listen-peer-urls", DEFAULT_PEER_URL, true],
    // etcd requires it once listen-client-urls is set
    ["advertise-client-urls", DEFAULT_CLIENT_URL, !has("listen-client-urls")],
    // it must match the translated initial-cluster
    ["initial-advertise-peer-urls", DEFAULT_PEER_URL, has("initial-cluster")],
  ];
  return defaults.flatMap(([flag, value, applies]) => (applies && !has(flag) ? [[flag, value]] : []));
}

function translated(flag: string, value: string, { tree, cwd, book }: ServerPlace): string {
  if (LISTENS.test(flag)) return urlsToListenOn(value, book);
  if (DIALS.test(flag)) return urlsToDial(value, book);
  // Its "filename" would replace the log's path.
  if (flag === LOG_ROTATION && /[^\x20-\x5b\x5d-\x7e\s]|filename/i.test(value))
    throw new RealEtcdError(`${LOG_ROTATION} cannot name a file in a lab: use log-outputs`);
  if (!hasPaths(flag)) return value;
  // The host's journal gets stderr; systemd/journal would be the computer's.
  const real = realValue(flag, flag.startsWith("log-") ? value.replace("systemd/journal", "stderr") : value, tree, cwd);
  if (flag.endsWith("-dir") && real !== "") for (const path of [real, `${real}.tmp`]) refuseLinks(path);
  return real;
}

/** Real etcd never reads the host's own file, because it may understand what the lab has not translated. */
function writeConfig(name: string, place: ServerPlace): string {
  let parsed: unknown;
  try {
    parsed = parseEtcdYaml(decodeYaml(readFileSync(place.tree.real(name, place.cwd)))) ?? {};
  } catch (error) {
    throw new RealEtcdError(`cannot read the config file ${name}: ${(error as Error).message.split("\n")[0]}`);
  }
  if (!isConfig(parsed)) throw new RealEtcdError(`the config file ${name} is not a YAML mapping`);
  const given = new Map(entriesOf(parsed).filter(([key]) => key.includes("-") || ONE_WORD_KEYS.has(key)));
  const config = translatedConfig(Object.fromEntries([...given, ...defaultsFor(given)]), place);
  mkdirSync(dirname(place.configCopy), { recursive: true });
  writeFileSync(place.configCopy, `${JSON.stringify(config, null, 2)}\n`);
  return place.configCopy;
}

/** Go matches keys in any case, also with letters outside ASCII. */
function entriesOf(config: Config): [string, unknown][] {
  return Object.entries(config).flatMap(([key, value]) => (/^[\w-]+$/.test(key) ? [[key.toLowerCase(), value]] : []));
}

function translatedConfig(config: Config, place: ServerPlace): Config {
  const real = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((one) => real(key, one));
    if (isConfig(value)) return translatedConfig(value, place);
    // In the discovery-config section they are named cert, key and cacert.
    const flag = isTranslated(`discovery-${key}`) ? `discovery-${key}` : key;
    return isTranslated(flag) && value !== null ? translated(flag, String(value as string), place) : value;
  };
  return Object.fromEntries(entriesOf(config).map(([key, value]) => [key, real(key, value)]));
}
