/** Reads the files and directories of --config, and recognizes them by content. Files that they name are not opened. */
import { readdirSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { decodeText } from "../../base/platform/decode-text.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../base/platform/node/input-file.ts";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import type { GivenFiles } from "../../contract/backups/given-files.ts";
import { BackupError, checkpoint, type Task } from "../etcd-files/index.ts";
import { copiedUnits } from "./copied-units.ts";
import { readShellVariables } from "./environment-file.ts";
import { documentSettings, environmentSettings, invalidNumbers, type Settings } from "./settings.ts";
import { unitSettings } from "./units.ts";
import { workloadLayout } from "./workloads.ts";

const FILE_BYTES_MAX = MEBIBYTE;
const FILES_MAX = 5000;
const NOT_TEXT = "not a text file of at most 1 MiB, or its encoding is not supported";
/**
 * In a directory: private keys, copies that editors and package managers leave, and kubeadm's `tmp`, where it keeps the
 * manifests from before an upgrade.
 */
const SKIPPED = /^\.|^tmp$|[.-]key(\.pem)?$|~$|\.(bak|old|orig|rpmsave|dpkg-\w+)$/;

export interface ConfigFiles {
  readonly settings: readonly Settings[];
  /** PEM text that has a certificate */
  readonly certificates: readonly { readonly source: string; readonly pem: string }[];
  /** the files that something was taken from */
  readonly used: readonly string[];
  /** the other files that were read, unless `problems` has them; `named` is false for one found in a directory */
  readonly unused: readonly { readonly source: string; readonly named: boolean }[];
  /** the files that run etcd in a way that has no `Settings`; `layout` is a phrase such as "a StatefulSet" */
  readonly workloads: readonly { readonly source: string; readonly layout: string }[];
  /** "PATH: reason" for each file or directory that could not be read or parsed */
  readonly problems: readonly string[];
}

/** @throws BackupError if one of the paths themselves cannot be read */
export async function readConfigFiles(paths: readonly string[], task: Task): Promise<ConfigFiles> {
  const problems: string[] = [];
  return recognize(await readTexts(paths, problems, task), paths, problems, task);
}

/** Like `readConfigFiles`, for the files that the user chose in the UI. */
export function readGivenConfig({ directory, files }: GivenFiles, task: Task): Promise<ConfigFiles> {
  const named = directory === "" ? files.map(({ name }) => name) : [];
  const problems: string[] = [];
  const texts = new Map<string, string>();
  for (const { name, content } of files) {
    if (directory !== "" && name.split("/").some((part) => SKIPPED.test(part))) continue;
    const bytes = content === null ? undefined : Buffer.from(content, "base64");
    const text = bytes === undefined || bytes.length > FILE_BYTES_MAX ? undefined : decodeText(bytes);
    if (isText(text)) texts.set(join(directory, name), withLineFeeds(text));
    else if (directory === "") problems.push(`${name}: ${NOT_TEXT}`);
  }
  return recognize(texts, named, problems, task);
}

const isText = (text: string | undefined): text is string => text !== undefined && !text.includes("\0");
const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, "\n");

/** @param paths those that the user named */
async function recognize(
  texts: Map<string, string>,
  paths: readonly string[],
  problems: string[],
  task: Task,
): Promise<ConfigFiles> {
  const certificates = [...texts].flatMap(([source, text]) => pemsIn(text).map((pem) => ({ source, pem })));
  const { units, paths: unitPaths } = copiedUnits(texts);
  const settings = units.flatMap(({ source, host }) => unitSettings(source, host, problems));
  const parts = new Set(settings.flatMap((one) => one.parts ?? []));
  const workloads: ConfigFiles["workloads"][number][] = [];
  for (const [path, text] of texts) {
    await checkpoint(task, "reading", 0, 0);
    if (unitPaths.has(path) || parts.has(path)) continue;
    if (/^[ \t]*(export[ \t]+)?ETCD_\w+=/m.test(text) && !/^(kind|apiVersion):/m.test(text))
      settings.push(...environmentSettings(path, readShellVariables(path, text, problems)));
    else if (/^[ \t]*(\{|"?[\w+-]+"?:)/m.test(text))
      for (const document of yamlDocuments(path, text, problems)) {
        settings.push(...documentSettings(path, document));
        const layout = workloadLayout(document);
        if (layout !== undefined) workloads.push({ source: path, layout });
      }
  }
  const used = new Set([...[...settings, ...certificates].map(({ source }) => source), ...parts]);
  const unused = [...texts.keys()].filter(
    (path) => !used.has(path) && !problems.some((one) => one.startsWith(`${path}: `)),
  );
  return {
    settings,
    certificates,
    used: [...used],
    unused: unused.map((source) => ({ source, named: paths.includes(source) })),
    workloads,
    problems: [...new Set([...problems, ...settings.flatMap(invalidNumbers)])],
  };
}

async function readTexts(paths: readonly string[], problems: string[], task: Task): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  const seen = new Set<string>();
  const queue = paths.map((path) => ({ path, named: true }));
  for (const { path, named } of queue) {
    await checkpoint(task, "reading", seen.size, queue.length);
    if (queue.length > FILES_MAX)
      throw new BackupError("invalid", `--config has more than ${FILES_MAX} files; name smaller directories`);
    try {
      const stats = statSync(path);
      // A pipe, as in --config <(ssh ...), has no real path.
      const identity = stats.isFIFO() ? path : realpathSync(path);
      // Such a link masks a drop-in.
      if (identity === "/dev/null" && path.endsWith(".conf")) texts.set(path, "");
      if (seen.has(identity) || texts.has(path)) continue;
      seen.add(identity);
      if (stats.isDirectory()) {
        const names = readdirSync(path).filter((name) => !SKIPPED.test(name));
        for (const name of names.sort()) queue.push({ path: join(path, name), named: false });
        continue;
      }
      const readable = stats.isFile() ? stats.size <= FILE_BYTES_MAX : named && stats.isFIFO();
      const text = readable ? textOf(path) : undefined;
      if (isText(text)) texts.set(path, withLineFeeds(text));
      else if (named) problems.push(`${path}: ${NOT_TEXT}`);
    } catch (error) {
      if (named) throw new BackupError("not-found", `cannot read ${path}: ${goError(error)}`, { cause: error });
      // A link whose target is gone is common in a copied directory.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") problems.push(`${path}: ${goError(error)}`);
    }
  }
  return texts;
}

/** @returns undefined if it is too large @throws a system error */
function textOf(path: string): string | undefined {
  try {
    // The host's programs detect no encoding either. Settings are ASCII, so a comment in another encoding does no harm.
    return decodeText(readInputFile(path, FILE_BYTES_MAX));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (error.cause instanceof Error) throw error.cause;
    return undefined;
  }
}

/** A PEM file, or the certificates that a kubeconfig embeds. */
function pemsIn(text: string): string[] {
  if (/^-----BEGIN CERTIFICATE-----/m.test(text)) return [text];
  const embedded = text.matchAll(/(?:client-certificate|certificate-authority)-data"?: *"?([A-Za-z0-9+/=]+)/g);
  return [...embedded].map(([, base64]) => Buffer.from(base64!, "base64").toString());
}

function yamlDocuments(path: string, text: string, problems: string[]): unknown[] {
  // The parser's messages quote the file, which may have a token in it.
  const invalid = (where: string): unknown[] => {
    if (/\.(ya?ml|json)$/.test(path)) problems.push(`${path}: not valid YAML${where}`);
    return [];
  };
  const excess = yamlLimitProblem(text);
  if (excess !== "") {
    // Large manifests of other kinds, such as those of a network plugin, have no settings anyway.
    return /^kind:/m.test(text) && !/^kind: *["']?Pod\b/m.test(text) ? [] : invalid(`: it ${excess}`);
  }
  return parseAllDocuments(text, { uniqueKeys: false, logLevel: "silent" }).flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined) return invalid(` at line ${error.linePos?.[0].line ?? 1}`);
    try {
      return [document.toJS() as unknown];
    } catch {
      return invalid(": an alias cannot be resolved");
    }
  });
}
