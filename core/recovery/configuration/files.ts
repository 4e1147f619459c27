/** Reads the files and directories of --config, and recognizes them by content. Files that they name are not opened. */
import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseAllDocuments } from "yaml";
import { decodeText } from "../../base/platform/decode-text.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { decodeInput, InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../base/platform/node/input-file.ts";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import { expandWords, parseUnit, UnitFileError } from "../../base/systemd/unit-file.ts";
import { BackupError, checkpoint, type Task } from "../etcd-files/index.ts";
import { readEnvironmentFile } from "./environment-file.ts";
import {
  commandSettings,
  documentSettings,
  environmentSettings,
  invalidNumbers,
  type Settings,
  type StartingUnit,
} from "./settings.ts";
import { workloadLayout } from "./workloads.ts";
import { unwrap } from "./wrappers.ts";

const FILE_BYTES_MAX = MEBIBYTE;
const FILES_MAX = 5000;
/**
 * In a directory: private keys, copies that editors and package managers leave, and kubeadm's `tmp`, where it keeps the
 * manifests from before an upgrade.
 */
const SKIPPED = /^\.|^tmp$|[.-]key(\.pem)?$|~$|\.(bak|old|orig|rpmsave|dpkg-\w+)$/;
/** A unit of this host, so the paths in it are this host's too. */
const INSTALLED_UNIT = /^\/(etc|run|lib|usr\/(local\/)?lib)\/systemd\//;
const MEMBER_FLAG = /^--?(initial-cluster|listen-peer-urls)(=|$)/;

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
  const texts = await readTexts(paths, problems, task);
  const certificates = [...texts].flatMap(([source, text]) => pemsIn(text).map((pem) => ({ source, pem })));
  const units = new Map([...texts].filter(([, text]) => /^[ \t]*\[Service\]/m.test(text)));
  const others = new Map([...texts].filter(([path]) => !units.has(path)));
  const { settings, parts } = unitSettings(units, others, problems);
  const workloads: ConfigFiles["workloads"][number][] = [];
  for (const [path, text] of others) {
    await checkpoint(task, "reading", 0, 0);
    if (parts.has(path)) continue;
    if (/^[ \t]*(export[ \t]+)?ETCD_\w+=/m.test(text) && !/^(kind|apiVersion):/m.test(text))
      settings.push(...environmentSettings(path, readEnvironmentFile(path, text, problems)));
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
      if (seen.has(identity)) continue;
      seen.add(identity);
      if (stats.isDirectory()) {
        const names = readdirSync(path).filter((name) => !SKIPPED.test(name));
        for (const name of names.sort()) queue.push({ path: join(path, name), named: false });
        continue;
      }
      const readable = stats.isFile() ? stats.size <= FILE_BYTES_MAX : named && stats.isFIFO();
      const text = readable ? textOf(path) : undefined;
      if (text !== undefined && !text.includes("\0")) texts.set(path, text.replace(/\r\n?/g, "\n"));
      else if (named) problems.push(`${path}: not a text file of at most 1 MiB`);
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
  let bytes: Buffer | undefined;
  try {
    bytes = readInputFile(path, FILE_BYTES_MAX);
    return decodeInput(bytes, path);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (error.cause instanceof Error) throw error.cause;
    // Settings are ASCII, so a comment in an unknown encoding does no harm.
    return bytes && decodeText(bytes);
  }
}

/** A PEM file, or the certificates that a kubeconfig embeds. */
function pemsIn(text: string): string[] {
  if (/^-----BEGIN CERTIFICATE-----/m.test(text)) return [text];
  const embedded = text.matchAll(/(?:client-certificate|certificate-authority)-data"?: *"?([A-Za-z0-9+/=]+)/g);
  return [...embedded].map(([, base64]) => Buffer.from(base64!, "base64").toString());
}

/** @returns `parts`: the drop-ins and environment files that belong to one of the settings */
function unitSettings(
  units: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, string>,
  problems: string[],
): { readonly settings: Settings[]; readonly parts: ReadonlySet<string> } {
  const settings: Settings[] = [];
  const parts = new Set<string>();
  const isDropInOf = (path: string, unit: string): boolean => basename(dirname(path)) === `${basename(unit)}.d`;
  const paths = [...units.keys()].sort();
  for (const path of paths.filter((one) => !paths.some((unit) => isDropInOf(one, unit)))) {
    const dropIns = paths.filter((one) => isDropInOf(one, path));
    try {
      const unit = parseUnit(units.get(path)!, ...dropIns.map((one) => units.get(one)!));
      // The files may have been copied from the host, so only their names are compared.
      const missing: string[] = [];
      const onHost = (written: string): string => written.replace(/%[pN]/g, basename(path, ".service"));
      const files = unit.environmentFiles.flatMap(({ path: written, optional }) => {
        const wanted = onHost(written);
        const named = [...others.keys()].filter((one) => basename(one) === basename(wanted));
        const isUnused = optional && INSTALLED_UNIT.test(resolve(path)) && !existsSync(wanted);
        if (named.length === 0 && !isUnused) missing.push(wanted);
        return named.find((one) => dirname(one) === dirname(path)) ?? named[0] ?? [];
      });
      const environment = { ...unit.environment };
      for (const one of files) Object.assign(environment, readEnvironmentFile(one, others.get(one)!, problems));
      // The parser leaves the first word alone, but Debian's unit starts `$DAEMON`.
      const { words, mounts, ...inner } = unwrap(expandWords(["", ...unit.command], environment).slice(1));
      const found = commandSettings(path, words, { ...environment, ...inner.environment });
      const hasFlags = unwrap(unit.command).words.some((word) => MEMBER_FLAG.test(word));
      if (found.length === 0) continue;
      const override = dropIns.findLast((one) => /^[ \t]*ExecStart\s*=\s*\S/m.test(units.get(one)!));
      const startedBy: StartingUnit = {
        kind: "unit",
        file: override === undefined ? basename(path) : `${basename(path)}.d/${basename(override)}`,
        user: unit.user,
        hasFlags,
        hasFlagsInVariable: !hasFlags && words.some((word) => MEMBER_FLAG.test(word)),
        workingDirectory: mounts === undefined && missing.length === 0 ? unit.workingDirectory : "",
        mounts: mounts ?? [],
        environmentFile: onHost(unit.environmentFiles.at(-1)?.path ?? ""),
      };
      settings.push(...found.map((one) => ({ ...one, startedBy, parts: [...dropIns, ...files] })));
      for (const part of [...dropIns, ...files]) parts.add(part);
      for (const one of missing)
        problems.push(`${path}: its EnvironmentFile ${one} was not given, and may set other flags`);
    } catch (error) {
      if (!(error instanceof UnitFileError)) throw error;
      problems.push(`${path}: not a valid unit at line ${error.line}`);
    }
  }
  return { settings, parts };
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
