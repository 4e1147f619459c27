/** The systemd units of a lab host, and etcd's settings in each of the forms that a unit can have. Pure. */
import { stringify } from "yaml";
import { UNIT_DIRECTORY } from "../../hosts/host-files.ts";
import { unitFileKind, type UnitService } from "./layout.ts";
import { fileValue } from "./tuning-flags.ts";

/** etcd's flags, by name without dashes */
export type Settings = Readonly<Record<string, string>>;
/** texts by host path */
type Files = Readonly<Record<string, string>>;

const ETCD = "/usr/local/bin/etcd";
const PLAIN = /^[\w@+=:,./-]*$/;
const TLS_SETTING = /^(peer-)?(cert-file|key-file|trusted-ca-file|client-cert-auth)$/;

const withoutSpecifiers = (text: string): string => text.replaceAll("%", "%%");
const unitWord = (word: string): string =>
  PLAIN.test(word) ? word : `"${withoutSpecifiers(word).replace(/["\\]/g, "\\$&")}"`;

export const execStart = (command: readonly string[]): string =>
  `ExecStart=${command.map((word) => unitWord(word.replaceAll("$", () => "$$"))).join(" \\\n  ")}`;

export function unitText(description: string, service: readonly string[]): string {
  return `[Unit]\nDescription=${description}\n\n[Service]\n${service.join("\n")}\n\n[Install]\nWantedBy=multi-user.target\n`;
}

export function etcdUnitFiles(service: UnitService, settings: Settings): Files {
  const { form, path, unit, user } = service;
  const unitWith = (...lines: string[]): string =>
    unitText("etcd key-value store", [
      "Type=notify",
      ...(user === "" ? [] : [`User=${user}`]),
      ...lines,
      "Restart=no",
      "LimitNOFILE=65536",
    ]);
  const unitPath = `${UNIT_DIRECTORY}/${unit}.service`;
  const entries = Object.entries(settings);
  const variables = entries.map(([name, value]) => [`ETCD_${name.toUpperCase().replaceAll("-", "_")}`, value] as const);
  const kind = unitFileKind(service);
  if (form === "yaml")
    return { [unitPath]: unitWith(execStart([ETCD, `--config-file=${path}`])), [path]: yamlOf(settings) };
  if (kind === undefined) {
    const quoted = (value: string): string => (PLAIN.test(value) ? value : `"${value.replace(/["\\$`]/g, "\\$&")}"`);
    return {
      [unitPath]: unitWith(`EnvironmentFile=${withoutSpecifiers(path)}`, execStart([ETCD])),
      [path]: variables.map(([name, value]) => `${name}=${quoted(value)}\n`).join(""),
    };
  }
  const environment = variables.map(([name, value]) => `Environment=${unitWord(`${name}=${value}`)}`);
  const withFlags = execStart([ETCD, ...entries.map(([name, value]) => `--${name}=${value}`)]);
  if (kind === "unit")
    return { [path]: form === "flags" ? unitWith(withFlags) : unitWith(...environment, execStart([ETCD])) };
  return {
    [unitPath]: unitWith(execStart([ETCD])),
    [path]: ["[Service]", ...(form === "flags" ? ["ExecStart=", withFlags] : environment), ""].join("\n"),
  };
}

function yamlOf(settings: Settings): string {
  const config: Record<string, unknown> = {};
  const [client, peer]: [Record<string, unknown>, Record<string, unknown>] = [{}, {}];
  for (const [name, value] of Object.entries(settings)) {
    const [, isPeer, key] = TLS_SETTING.exec(name) ?? [];
    if (key === undefined) config[name] = fileValue(name, value);
    else (isPeer === undefined ? client : peer)[key] = key === "client-cert-auth" ? value === "true" : value;
  }
  // etcd reads YAML 1.1, in which a member named "no" needs quotes.
  return stringify(
    { ...config, "client-transport-security": client, "peer-transport-security": peer },
    { version: "1.1", lineWidth: 0 },
  );
}
