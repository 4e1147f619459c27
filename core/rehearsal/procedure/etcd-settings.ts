/** Edits the settings of a stopped member, in each form of configuration. The commands can be repeated. */
import type { EtcdService } from "../../contract/rehearsal.ts";
import { chain, continued, HOST_DIRECTORY, quote } from "./shell.ts";
import { stoppedPath } from "./static-pods.ts";

/** by flag name, without dashes */
export type Settings = Readonly<Record<string, string | true>>;

interface Syntax {
  /** the sed expression that removes a setting, if it is there */
  remove(name: string, isSwitch: boolean): string;
  /** one setting as the file has it */
  write(name: string, value: string | true): string;
  /** the sed expression that inserts settings; without it, they are appended as lines */
  insert?(settings: readonly string[]): string;
}

const isPlain = (text: string): boolean => /^[\w=:,./-]+$/.test(text);
const flag = (name: string, value: string | true): string => (value === true ? `--${name}` : `--${name}=${value}`);
const variable = (name: string): string => `ETCD_${name.toUpperCase().replaceAll("-", "_")}`;
const replacement = (text: string): string => text.replace(/[\\&|]/g, "\\$&");
const unitWord = (text: string): string =>
  isPlain(text) ? text : `"${text.replace(/[\\"]/g, "\\$&").replaceAll("%", "%%")}"`;

// Flags are inserted before --listen-peer-urls, which every member of a cluster on several hosts has.
const MANIFEST: Syntax = {
  remove: (name) => `/^ *- +.?--${name}(=|.? *$)/d`,
  // The kubelet reads $$ as $.
  write: (name, value) =>
    isPlain(flag(name, value)) ? flag(name, value) : JSON.stringify(flag(name, value).replace(/\$(?=\$)/g, "$$$$")),
  insert: (flags) => `s|^( *- +).?--listen-peer-urls=|${flags.map((text) => `\\1${replacement(text)}\\n`).join("")}&|`,
};

const UNIT_FLAGS: Syntax = {
  remove: (name, isSwitch) =>
    isSwitch
      ? `s/"?--${name}(=[a-z]+)?"? ?//g`
      : `s/("--${name}=([^"\\\\]|\\\\.)*"|--${name}[= ]+("[^"]*"|[^ \\\\]+)) ?//g`,
  write: (name, value) => unitWord(flag(name, value).replaceAll("$", "$$$$")),
  insert: (flags) => `s|"?--listen-peer-urls|${replacement(flags.join(" "))} &|`,
};

const ENVIRONMENT_FILE: Syntax = {
  // A line that ends with a backslash continues on the next.
  remove: (name) => `/^ *${variable(name)}=/{:${name};/\\\\$/{N;b ${name};};d}`,
  write: (name, value) =>
    `${variable(name)}=${isPlain(String(value)) ? value : `"${String(value).replace(/[\\"$`]/g, "\\$&")}"`}`,
};

const YAML: Syntax = {
  // A long value can continue on indented lines.
  remove: (name) => `/^${name}:/,/^[^ ]/{/^(${name}:| )/d}`,
  write: (name, value) => `${name}: ${value === true || isPlain(value) ? value : JSON.stringify(value)}`,
};

const SYNTAXES = { manifest: MANIFEST, flags: UNIT_FLAGS, environment: ENVIRONMENT_FILE, yaml: YAML };

const fileOf = ({ form, path }: EtcdService): string => quote(form === "manifest" ? stoppedPath(path) : path);
const reload = ({ form }: EtcdService): string => (form === "flags" ? "systemctl daemon-reload" : "");

function sed(service: EtcdService, expressions: readonly string[]): string {
  return continued("sed -i -E", ...expressions.map((expression) => `-e ${quote(expression)}`), fileOf(service));
}

/** Keeps a copy of the file in `HOST_DIRECTORY`. Fails if the file has no place for flags. */
export function setSettings(service: EtcdService, settings: Settings): string {
  const syntax = SYNTAXES[service.form];
  const file = fileOf(service);
  const entries = Object.entries(settings);
  const removals = entries.map(([name, value]) => syntax.remove(name, value === true));
  const written = entries.map(([name, value]) => syntax.write(name, value));
  return chain(
    `mkdir -p -m 700 ${HOST_DIRECTORY}`,
    `cp -p --backup=numbered ${file} ${HOST_DIRECTORY}/`,
    ...(syntax.insert === undefined
      ? // The empty line ends a last line that has no line break.
        [sed(service, removals), continued(`printf '%s\\n' ''`, ...written.map(quote), `>> ${file}`)]
      : [sed(service, [...removals, syntax.insert(written)]), `grep -e ${quote(written.at(-1)!)} ${file}`]),
    reload(service),
  );
}

export function removeSwitch(service: EtcdService, name: string): string {
  return chain(sed(service, [SYNTAXES[service.form].remove(name, true)]), reload(service));
}

/** Succeeds if only comment lines of the file mention the switch. */
export function lacksSwitch(service: EtcdService, name: string): string {
  const pattern = quote(`^ *([^#; ].*)?${name.replaceAll("-", ".")}`);
  return `[ -f ${fileOf(service)} ] && ! grep -Ei ${pattern} ${fileOf(service)}`;
}
