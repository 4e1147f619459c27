/**
 * A drill's variables. Their values are derived from a seed in order of declaration, and replace {{name}} in every
 * file. The built-in address variables ({{m1.client}}, {{m2.peer}}, {{cluster}}) are known only once the lab exists.
 */
import { virtualEndpoint } from "../../hosts/apiserver/load-balancer.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { type Random, seededRandom } from "../../base/platform/random.ts";

/** One line of `vars:`. */
export type VariableSpec =
  | { readonly kind: "choice"; readonly of: readonly string[]; readonly except: readonly string[] }
  | { readonly kind: "number"; readonly from: number; readonly to: number }
  | { readonly kind: "word"; readonly letters: number };

export type VariableTable = ReadonlyMap<string, VariableSpec>;

const NAME = /^[a-z][a-z0-9-]*$/;
const USE = /\{\{\s*([A-Za-z0-9.-]+)\s*\}\}/g;
/** Substitution passes: a value can form part of another variable's name. */
const DEPTH_MAX = 3;
/** What substitution may add to one file. */
export const GROWTH_CHARS_MAX = 65_536;
const LETTERS = "abcdefghijkmnpqrstuvwxyz";

/** @param fault called for each format error */
export function readVariables(value: unknown, fault: (name: string, message: string) => void): VariableTable {
  const table = new Map<string, VariableSpec>();
  if (value === undefined || value === null) return table;
  if (typeof value !== "object" || Array.isArray(value)) {
    fault("", "vars must be a map of names to choices");
    return table;
  }
  for (const [name, given] of Object.entries(value)) {
    if (!NAME.test(name)) fault(name, `vars: ${name} is not a valid name; use lowercase letters, digits and dashes`);
    const spec = readSpec(given);
    if (spec === undefined)
      fault(
        name,
        `vars: ${name} must be a list of choices, {of: [...], except: [...]}, {from: N, to: N} or {word: LETTERS}`,
      );
    else {
      const unknown = spec.kind === "choice" ? spec.except.filter((other) => !table.has(other)) : [];
      for (const other of unknown)
        fault(name, `vars: ${name} has ${other} in except, but ${other} is not defined before it`);
      if (unknown.length === 0) table.set(name, spec);
    }
  }
  return table;
}

function readSpec(value: unknown): VariableSpec | undefined {
  if (Array.isArray(value))
    return value.length === 0 ? undefined : { kind: "choice", of: value.map(String), except: [] };
  if (typeof value !== "object" || value === null) return undefined;
  const { of, except, from, to, word } = value as Record<string, unknown>;
  if (Array.isArray(of) && of.length > 0 && (except === undefined || Array.isArray(except)))
    return { kind: "choice", of: of.map(String), except: (except ?? []).map(String) };
  if (Number.isInteger(from) && Number.isInteger(to) && (from as number) <= (to as number))
    return { kind: "number", from: from as number, to: to as number };
  if (Number.isInteger(word) && (word as number) > 0 && (word as number) < 32)
    return { kind: "word", letters: word as number };
  return undefined;
}

/** @throws RangeError when `except` excludes every choice */
export function draw(table: VariableTable, seed: number): Record<string, string> {
  const random = seededRandom(seed);
  const values: Record<string, string> = {};
  for (const [name, spec] of table) values[name] = drawOne(name, spec, values, random);
  return values;
}

function drawOne(name: string, spec: VariableSpec, values: Readonly<Record<string, string>>, random: Random): string {
  switch (spec.kind) {
    case "number":
      return String(spec.from + random.below(spec.to - spec.from + 1));
    case "word":
      return Array.from({ length: spec.letters }, () => LETTERS[random.below(LETTERS.length)]!).join("");
    case "choice": {
      const taken = new Set(spec.except.map((other) => values[other]));
      const left = spec.of.filter((one) => !taken.has(one));
      if (left.length === 0) throw new RangeError(`vars: ${plainLine(name)} has nothing left to choose from`);
      return left[random.below(left.length)]!;
    }
  }
}

/**
 * Replaces each match of `use`, innermost first.
 * @param replace gets the pattern's first group, and returns undefined to leave the variable in place
 * @returns undefined if the text would grow by more than the limit, as it does when values refer to each other
 */
export function expand(text: string, use: RegExp, replace: (name: string) => string | undefined): string | undefined {
  let filled = text;
  let growth = 0;
  for (let depth = 0; depth < DEPTH_MAX; depth++)
    filled = filled.replace(use, (whole, name: string) => {
      if (growth > GROWTH_CHARS_MAX) return whole;
      const value = replace(name) ?? whole;
      growth += value.length - whole.length;
      return value;
    });
  return growth > GROWTH_CHARS_MAX ? undefined : filled;
}

/**
 * Substitutes variables, including nested ones such as {{{{victim}}.peer}}. An undefined variable is left in place and
 * reported with its line number.
 * @returns undefined if the text would grow too much
 */
export function substitute(
  text: string,
  values: Readonly<Record<string, string>>,
  unknown: (name: string, line: number) => void,
): string | undefined {
  const filled = expand(text, USE, (name) => (Object.hasOwn(values, name) ? values[name] : undefined));
  if (filled === undefined) return undefined;
  let [line, counted] = [1, 0];
  for (const match of filled.matchAll(USE)) {
    line += filled.slice(counted, match.index).split("\n").length - 1;
    counted = match.index;
    unknown(match[1]!, line);
  }
  return filled;
}

/** The addresses of a lab host, for the built-in variables. */
export interface HostAddresses {
  readonly host: string;
  readonly address: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

/** @param founders how many of the hosts form the initial cluster */
export function addressVariables(places: readonly HostAddresses[], founders: number): Record<string, string> {
  const values: Record<string, string> = {};
  for (const { host, address, clientUrl, peerUrl } of places) {
    values[`${host}.address`] = address;
    values[`${host}.client`] = clientUrl;
    values[`${host}.peer`] = peerUrl;
    values[`${host}.client-port`] = new URL(clientUrl).port;
    values[`${host}.peer-port`] = new URL(peerUrl).port;
  }
  const cluster = (some: readonly HostAddresses[]): string => some.map((one) => `${one.host}=${one.peerUrl}`).join(",");
  values.cluster = cluster(places.slice(0, founders));
  if (places[0] !== undefined) values["virtual-ip"] = virtualEndpoint(places[0].address).host;
  values["all-cluster"] = cluster(places);
  values.endpoints = places
    .slice(0, founders)
    .map((one) => one.clientUrl)
    .join(",");
  return values;
}

/** Typical addresses, for reading a drill without a lab. */
export function sampleAddresses(hosts: number): HostAddresses[] {
  return Array.from({ length: hosts }, (_, at) => {
    const address = `127.0.1.${at + 1}`;
    return { host: `m${at + 1}`, address, clientUrl: `http://${address}:2379`, peerUrl: `http://${address}:2380` };
  });
}
