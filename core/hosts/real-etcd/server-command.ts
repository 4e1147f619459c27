/**
 * Translates an etcd command line, its environment and its config file for real etcd: paths become real paths inside
 * the host, and URLs get the lab's addresses. What is not known, or cannot be translated, is refused.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Address, HostAddressBook } from "../../base/platform/address-book.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { NativeAddresses } from "../native-addresses.ts";
import { parseEtcdYaml } from "../../programs/etcd-yaml.ts";
import type { HostFiles } from "../../userland/world.ts";
import { type Config, type EtcdCommand, isConfig } from "../member/etcd-command.ts";
import {
  CONFIG_KEYS,
  type Kind,
  SECTION_KEYS,
  SERVER_FLAGS,
  SERVER_VARIABLES,
  type Settings,
} from "./known-settings.ts";
import { RealEtcdError } from "./releases.ts";
import {
  checkedListeners,
  checkedPath,
  DEFAULT_CLIENT_URL,
  DEFAULT_PEER_URL,
  membersToDial,
  notPassed,
  realEnvironment,
  urlsToDial,
  urlsToListenOn,
} from "./translation.ts";

export interface ServerPlace {
  readonly tree: HostFiles;
  /** the real path of the host's root directory, also if `tree` is a container's */
  readonly root: string;
  /** as the host sees it */
  readonly cwd: string;
  readonly book: HostAddressBook;
  /** the real path at which to write the translated config file */
  readonly configCopy: string;
}

interface Translation extends ServerPlace {
  readonly addresses: NativeAddresses;
}

export interface RealServerCommand extends EtcdCommand {
  /** real addresses */
  readonly listeners: readonly Address[];
  /** a line for each variable and key that is not passed */
  readonly notices: readonly string[];
}

const LOG_STREAMS: ReadonlySet<string> = new Set(["", "default", "stdout", "stderr"]);
/** Not "filename", which would replace the log's path. */
const ROTATION_KEYS = /^(?:compress|localtime|maxage|maxbackups|maxsize)$/i;

/** @throws RealEtcdError */
export function realServerCommand(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  server: ServerPlace,
): RealServerCommand {
  const place: Translation = { ...server, addresses: new NativeAddresses(server.book) };
  const given = new Map<string, string>();
  const notices: string[] = [];
  const translate = (flag: string, value: string): string => {
    given.set(flag, value);
    return flag === "config-file" && value !== ""
      ? writeConfig(value, place, notices)
      : translated(SERVER_VARIABLES.get(flag)!, value, place);
  };
  const environment = realEnvironment(env, "ETCD_", SERVER_VARIABLES, translate);
  // Each flag is one word, so that etcd cannot split the line differently.
  const words = parseFlags(args).map(([flag, value]) => `--${flag}=${translate(flag, value)}`);
  const config = given.get("config-file") || undefined;
  if (config === undefined)
    for (const [flag, value] of defaultsFor(given)) words.push(`--${flag}=${translate(flag, value)}`);
  const listeners = checkedListeners(place.addresses);
  return { args: words, env: environment.env, config, listeners, notices: [...environment.notices, ...notices] };
}

/** The messages begin as those of etcd do. */
function parseFlags(args: readonly string[]): [flag: string, value: string][] {
  const flags: [string, string][] = [];
  for (let at = 0; at < args.length; at++) {
    if (args[at] === "--" && at === args.length - 1) break;
    const [, flag, joined] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(args[at]!) ?? [];
    if (flag === undefined) throw new RealEtcdError(`'${args[at]}' is not a valid flag`);
    const kind = SERVER_FLAGS.get(flag);
    if (kind === undefined)
      throw new RealEtcdError(
        `flag provided but not defined: -${flag}. The lab passes real etcd only the flags that it knows`,
      );
    const value = joined ?? (kind === "switch" ? "true" : args[++at]);
    if (value === undefined) throw new RealEtcdError(`flag needs an argument: -${flag}`);
    flags.push([flag, value]);
  }
  return flags;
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

function translated(kind: Kind, value: string, place: Translation): string {
  if (value === "") return value;
  const each = (translate: (item: string) => string): string => value.split(",").map(translate).join(",");
  switch (kind) {
    case "switch":
    case "text":
      return value;
    case "path":
      return realPath(value, place);
    case "dial":
      return urlsToDial(value, place.addresses);
    case "members":
      return membersToDial(value, place.addresses);
    case "listen":
      return urlsToListenOn(value, place.addresses);
    case "dns-domain":
      throw new RealEtcdError(`cannot look up the SRV records of ${value}: a lab has no DNS`);
    case "log-outputs":
      return each((output) => logOutput(output.trim(), place));
    case "auth-token":
      return each((option) => tokenOption(option, place));
    case "log-rotation":
      return logRotation(value);
    case "config-file":
    case "section":
      throw new Error(`a ${kind} is translated by writeConfig`);
  }
}

const realPath = (name: string, { tree, cwd, root }: ServerPlace): string =>
  checkedPath(tree.real(name, cwd), root, ".tmp");

/** A path in a list of URLs or options, where some characters would make etcd read another path. */
function listedPath(name: string, special: RegExp, place: ServerPlace): string {
  const real = realPath(name, place);
  const [character] = special.exec(real) ?? [];
  if (character !== undefined)
    throw new RealEtcdError(`real etcd cannot use ${real} in a lab: it contains "${character}"`);
  return real;
}

function logOutput(output: string, place: ServerPlace): string {
  // The host's journal gets stderr; systemd/journal would be the computer's.
  if (output === "systemd/journal") return "stderr";
  return LOG_STREAMS.has(output) ? output : listedPath(output, /[,%?#]/, place);
}

function tokenOption(option: string, place: ServerPlace): string {
  const [, key, name] = /^((?:pub|priv)-key)=(.+)$/s.exec(option) ?? [];
  if (name !== undefined) return `${key}=${listedPath(name, /[,=]/, place)}`;
  if (/^(?:[\w-]*|(?:sign-method|ttl)=.*)$/.test(option)) return option;
  throw new RealEtcdError(`the option ${option} of auth-token is not known to the lab`);
}

function logRotation(json: string): string {
  let rotation: unknown;
  try {
    rotation = JSON.parse(json);
  } catch {
    // It is refused below.
  }
  if (isConfig(rotation) && Object.keys(rotation).every((key) => ROTATION_KEYS.test(key)))
    return JSON.stringify(rotation);
  throw new RealEtcdError(
    "log-rotation-config-json cannot name a file in a lab: it is a JSON object with only maxsize, maxage, maxbackups, localtime and compress",
  );
}

/** Real etcd never reads the host's own file, because it may understand what the lab has not translated. */
function writeConfig(name: string, place: Translation, notices: string[]): string {
  let parsed: unknown;
  try {
    parsed = parseEtcdYaml(decodeYaml(readFileSync(place.tree.real(name, place.cwd)))) ?? {};
  } catch (error) {
    throw new RealEtcdError(`cannot read the config file ${name}: ${(error as Error).message.split("\n")[0]}`);
  }
  if (!isConfig(parsed)) throw new RealEtcdError(`the config file ${name} is not a YAML mapping`);
  const real = (key: string, kind: Kind, value: unknown): unknown => {
    if (value === null) return value;
    if (Array.isArray(value)) return value.map((one) => real(key, kind, one));
    if (isConfig(value) !== (kind === "section"))
      throw new RealEtcdError(`${key} in ${name} must ${kind === "section" ? "" : "not "}be a mapping`);
    if (isConfig(value)) return section(value, SECTION_KEYS);
    if (kind === "text" || kind === "switch") return value;
    // Here a comma does not separate outputs.
    return kind === "log-outputs"
      ? logOutput(String(value as string), place)
      : translated(kind, String(value as string), place);
  };
  const section = (config: Config, known: Settings): Config =>
    Object.fromEntries(
      Object.entries(config).flatMap(([key, value]) => {
        const kind = known.get(key);
        if (kind === undefined) notices.push(notPassed(`the key ${key} in ${name}`));
        return kind === undefined ? [] : [[key, real(key, kind, value)]];
      }),
    );
  const defaults = Object.fromEntries(defaultsFor(new Map(Object.entries(parsed))));
  const config = section({ ...parsed, ...defaults }, CONFIG_KEYS);
  mkdirSync(dirname(place.configCopy), { recursive: true });
  writeFileSync(place.configCopy, `${JSON.stringify(config, null, 2)}\n`);
  return place.configCopy;
}
