/** `kubectl config`, and those of its commands that change the kubeconfig. */
import { posix } from "node:path";
import { existsSync } from "../../../../base/platform/permissions/fs.ts";
import { flag, type KubectlCommand } from "../../command.ts";
import { FILE_FIELDS, type Section } from "../../connection/kubeconfig.ts";
import { KubectlError } from "../../failures.ts";
import { filled, type Json } from "../../objects/json.ts";
import type { Session } from "../../session.ts";
import { showCommands } from "./show.ts";

/** The entry fields that `set` supports, and those that are written even when empty. */
const FIELDS: Readonly<Record<Section, readonly string[]>> = {
  clusters: [
    "server",
    "tls-server-name",
    "insecure-skip-tls-verify",
    "certificate-authority",
    "certificate-authority-data",
    "proxy-url",
  ],
  users: [
    "token",
    "tokenFile",
    "username",
    "password",
    "client-certificate",
    "client-certificate-data",
    "client-key",
    "client-key-data",
    "as",
  ],
  contexts: ["cluster", "user", "namespace"],
};
const ALWAYS: Readonly<Record<Section, Json>> = {
  clusters: { server: "" },
  users: {},
  contexts: { cluster: "", user: "" },
};

/**
 * @param use one placeholder for each argument of `work`, unless it starts with a bracket @param work returns the
 * message to print
 */
function command(
  name: string,
  use: string,
  short: string,
  work: (session: Session, ...words: string[]) => string,
  more: Partial<KubectlCommand> = {},
): KubectlCommand {
  const run = async (session: Session): Promise<undefined> => {
    const { args } = session;
    if (!use.startsWith("[") && args.length !== use.split(" ").length)
      throw session.usage(`Unexpected args: [${args.join(" ")}]`);
    session.print(`${work(session, ...args)}\n`);
    return undefined;
  };
  return { name, use, short, run, ...more };
}

/** Empty fields are removed. */
function amend(session: Session, section: Section, name: string, fields: Json): void {
  const all = session.readConfig(true);
  all.put(section, name, { ...ALWAYS[section], ...filled({ ...all.find(section, name)?.value, ...fields }) });
}

/** An entry's fields from the flags. A file under the kubeconfig's directory gets a relative path. */
function given(session: Session, section: Section, name: string): Json {
  const { flags, io } = session;
  const all = session.readConfig(true);
  const directory = posix.resolve(io.cwd, posix.dirname(all.shownPath(all.fileOf(section, name))));
  const fields: Json = {};
  for (const field of FIELDS[section].filter((one) => flags.has(one) && flags.changed(one))) {
    const text = (fields[field] = flags.string(field));
    if (!FILE_FIELDS.includes(field) || text === "") continue;
    const path = posix.resolve(io.cwd, text);
    const embeds = flags.bool("embed-certs");
    if (embeds && !existsSync(io.path(path)))
      throw new KubectlError(`could not stat ${field} file ${text}: stat ${text}: no such file or directory`);
    fields[field] = embeds ? "" : path.startsWith(`${directory}/`) ? posix.relative(directory, path) : path;
    fields[`${field}-data`] = embeds ? session.read(path).toString("base64") : "";
  }
  return fields;
}

const EMBED_FLAG = flag.bool("embed-certs", "embed the contents of the files in the kubeconfig");

function setCluster(session: Session, name: string): string {
  const { flags } = session;
  const [hasAuthority, isInsecure] = [
    flags.string("certificate-authority") !== "",
    flags.bool("insecure-skip-tls-verify"),
  ];
  if (hasAuthority && isInsecure)
    throw new KubectlError("you cannot specify a certificate authority and insecure mode at the same time");
  if (!hasAuthority && flags.bool("embed-certs"))
    throw new KubectlError("you must specify a --certificate-authority to embed");
  amend(session, "clusters", name, {
    ...(hasAuthority && { "insecure-skip-tls-verify": false }),
    ...(isInsecure && { "certificate-authority": "", "certificate-authority-data": "" }),
    ...(flags.changed("server") && { "tls-server-name": "" }),
    ...given(session, "clusters", name),
  });
  return `Cluster "${name}" set.`;
}

function setCredentials(session: Session, name: string): string {
  const { flags } = session;
  const [hasToken, isBasic] = [
    flags.string("token") !== "",
    flags.string("username") + flags.string("password") !== "",
  ];
  if (hasToken && isBasic)
    throw new KubectlError(
      "you cannot specify more than one authentication method at the same time: --token, --username/--password",
    );
  amend(session, "users", name, {
    ...(hasToken && { username: "", password: "" }),
    ...(isBasic && { token: "" }),
    ...given(session, "users", name),
  });
  return `User "${name}" set.`;
}

function setContext(session: Session, typed = ""): string {
  const all = session.readConfig(true);
  const isCurrent = session.flags.bool("current");
  if (isCurrent && typed !== "") throw new KubectlError("you cannot specify both a context name and --current");
  const name = isCurrent ? all.currentContext : typed;
  if (name === "")
    throw new KubectlError(
      isCurrent ? "no current context is set" : "you must specify a non-empty context name or --current",
    );
  amend(session, "contexts", name, given(session, "contexts", name));
  return `Context "${name}" ${all.find("contexts", name) === undefined ? "created" : "modified"}.`;
}

function useContext(session: Session, name: string): string {
  const all = session.readConfig();
  if (all.find("contexts", name) === undefined)
    throw new KubectlError(`no context exists with the name: ${JSON.stringify(name)}`);
  all.use(name);
  return `Switched to context "${name}".`;
}

function renameContext(session: Session, from: string, to: string): string {
  const all = session.readConfig();
  const [context, file] = [all.find("contexts", from), all.fileOf("contexts", from)];
  if (context === undefined)
    throw new KubectlError(`cannot rename the context "${from}", it's not in ${all.shownPath(file)}`);
  if (all.find("contexts", to) !== undefined)
    throw new KubectlError(
      `cannot rename the context "${from}", the context "${to}" already exists in ${all.shownPath(file)}`,
    );
  all.put("contexts", to, context.value, file);
  all.put("contexts", from, undefined);
  if (all.currentContext === from) all.use(to);
  return `Context "${from}" renamed to "${to}".`;
}

function deleter(section: Section): KubectlCommand {
  const what = section.slice(0, -1);
  return command(`delete-${what}`, "NAME", `Delete a ${what} from the kubeconfig`, (session, name) => {
    const all = session.readConfig();
    const file = all.shownPath(all.fileOf(section, name));
    if (all.find(section, name) === undefined) throw new KubectlError(`cannot delete ${what} ${name}, not in ${file}`);
    if (section === "contexts" && name === all.currentContext)
      session.warn(
        'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
      );
    all.put(section, name, undefined);
    return `deleted ${what} ${name} from ${file}`;
  });
}

/** `current-context`, or a path such as users.jane@shop.example.token. @param value undefined unsets the property */
function setProperty(session: Session, path: string, value?: string): string {
  const all = session.readConfig(true);
  const output = `Property "${path}" ${value === undefined ? "un" : ""}set.`;
  if (path === "current-context") {
    all.use(value ?? "");
    return output;
  }
  const [section, ...rest] = path.split(".") as [Section, ...string[]];
  if (!Object.hasOwn(FIELDS, section) || rest.length === 0)
    throw new KubectlError(`unable to parse ${path} after [] at api.Config`);
  const field = rest.length > 1 && FIELDS[section].includes(rest.at(-1)!) ? rest.pop() : undefined;
  const name = rest.join(".");
  if (value === undefined && all.find(section, name) === undefined)
    throw new KubectlError(`current map key \`${name}\` is invalid`);
  if (field !== undefined)
    amend(session, section, name, { [field]: field === "insecure-skip-tls-verify" ? value === "true" : value });
  else if (value === undefined) all.put(section, name, undefined);
  else throw new KubectlError(`can't set a map to a value: ${path}`);
  return output;
}

export const config: KubectlCommand = {
  name: "config",
  use: "SUBCOMMAND",
  short: "View and modify the kubeconfig",
  commands: [
    ...showCommands,
    command("use-context", "CONTEXT_NAME", "Set the current context", useContext, { aliases: ["use"] }),
    command("set-cluster", "NAME", "Set a cluster entry", setCluster, {
      flags: [EMBED_FLAG, flag.string("proxy-url", "the URL of the proxy for this cluster")],
    }),
    command("set-credentials", "NAME", "Set a user entry", setCredentials, { flags: [EMBED_FLAG] }),
    command("set-context", "[NAME | --current] [--namespace=namespace]", "Set a context entry", setContext, {
      flags: [flag.bool("current", "modify the current context")],
    }),
    command("rename-context", "CONTEXT_NAME NEW_NAME", "Rename a context", renameContext),
    command("set", "PROPERTY_NAME PROPERTY_VALUE", "Set a single value", setProperty),
    command("unset", "PROPERTY_NAME", "Unset a single value or entry", setProperty),
    ...(["clusters", "contexts", "users"] as const).map(deleter),
  ],
};
