/** Describes ConfigMaps, Secrets, service accounts, roles and role bindings. */
import { type Json, listAt, mapAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import type { Describer } from "./page.ts";

const byName = <T>(map: Readonly<Record<string, T>>): [string, T][] =>
  Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));
const bytes = (value: unknown): number => Buffer.from(textOf(value), "base64").length;

export const describeConfigMap: Describer = async (page, info) => {
  page.head(info);
  page.line(0, "\nData\n====");
  for (const [name, value] of byName(mapAt(info.object, "data"))) page.line(0, `${name}:\n----\n${textOf(value)}\n`);
  page.line(0, "\nBinaryData\n====");
  for (const [name, value] of byName(mapAt(info.object, "binaryData"))) page.line(0, `${name}: ${bytes(value)} bytes`);
  page.line(0);
  await page.events(info);
};

export const describeSecret: Describer = (page, info) => {
  page.head(info);
  const type = textAt(info.object, "type");
  page.line(0, "\nType:", type);
  page.line(0, "\nData\n====");
  for (const [name, value] of byName(mapAt(info.object, "data")))
    page.line(
      0,
      `${name}:`,
      name === "token" && type === "kubernetes.io/service-account-token"
        ? Buffer.from(textOf(value), "base64").toString()
        : `${bytes(value)} bytes`,
    );
};

export const describeServiceAccount: Describer = async (page, info, session) => {
  const { object, namespace, name } = info;
  const named = (field: string): string[] => mapsAt(object, field).map((one) => textAt(one, "name"));
  page.head(info);
  if (session.has("describedAccountWithoutSecrets")) {
    page.list("Image pull secrets", named("imagePullSecrets"));
    return page.events(info);
  }
  const secrets = await listAll(session, await session.discovery.resolve("secrets"), namespace);
  const names = (field: string): string[] =>
    named(field).map((one) => (secrets.some((secret) => secret.metadata.name === one) ? one : `${one} (not found)`));
  page.list("Image pull secrets", names("imagePullSecrets"));
  page.list("Mountable secrets", names("secrets"));
  page.list(
    "Tokens",
    secrets
      .filter(
        (secret) =>
          secret["type"] === "kubernetes.io/service-account-token" &&
          secret.metadata.annotations?.["kubernetes.io/service-account.name"] === name,
      )
      .map((secret) => secret.metadata.name ?? ""),
  );
  await page.events(info);
};

interface Rule {
  readonly group: string;
  readonly resource: string;
  readonly urls: string;
  readonly names: string;
  readonly verbs: string[];
}

/** One rule for each resource, with the verbs of all rules for that resource merged. */
function rulesOf(role: unknown): Rule[] {
  const found = new Map<string, Rule>();
  const add = (rule: Omit<Rule, "verbs">, verbs: readonly string[]): void => {
    const key = JSON.stringify(rule);
    const known = found.get(key) ?? { ...rule, verbs: [] };
    found.set(key, known);
    for (const verb of verbs) if (!known.verbs.includes(verb)) known.verbs.push(verb);
  };
  const words = (rule: Json, field: string): string[] => listAt(rule, field).map(textOf);
  for (const rule of mapsAt(role, "rules")) {
    const verbs = words(rule, "verbs");
    for (const url of words(rule, "nonResourceURLs")) add({ group: "", resource: "", urls: url, names: "" }, verbs);
    const names = words(rule, "resourceNames");
    for (const group of words(rule, "apiGroups"))
      for (const resource of words(rule, "resources"))
        for (const one of names.length === 0 ? [""] : names) add({ group, resource, urls: "", names: one }, verbs);
  }
  // sort by Go's string form of a whole rule: its verbs, groups and resources, each list in brackets
  const order = ({ verbs, group, resource, names, urls }: Rule): string =>
    `[${verbs.join(" ")}] [${group}] [${resource}] [${names}] [${urls}]`;
  return [...found.values()].sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

export const describeRole: Describer = (page, info) => {
  page.head(info, { namespace: false });
  page.line(0, "PolicyRule:");
  const row = ({ group, resource, urls, names, verbs }: Rule): string[] => {
    const [plain = "", sub] = resource.split("/");
    return [
      `${plain}${group === "" ? "" : `.${group}`}${sub === undefined ? "" : `/${sub}`}`,
      `[${urls}]`,
      `[${names}]`,
      `[${verbs.join(" ")}]`,
    ];
  };
  page.table(1, [["Resources", "Non-Resource URLs", "Resource Names", "Verbs"], ...rulesOf(info.object).map(row)]);
};

export const describeBinding: Describer = (page, info) => {
  page.head(info, { namespace: false });
  page.line(0, "Role:");
  for (const field of ["kind", "name"])
    page.line(1, field === "kind" ? "Kind:" : "Name:", textAt(info.object, `roleRef.${field}`));
  page.line(0, "Subjects:");
  page.table(1, [
    ["Kind", "Name", "Namespace"],
    ...mapsAt(info.object, "subjects").map((one) => ["kind", "name", "namespace"].map((field) => textAt(one, field))),
  ]);
};
