/** The read-only subcommands of `kubectl config`. */
import { posix } from "node:path";
import { flag, type KubectlCommand } from "../../command.ts";
import { FILE_FIELDS, type Kubeconfig, type Named, type Section } from "../../connection/kubeconfig.ts";
import { KubectlError, throwAll } from "../../failures.ts";
import { byText, type Json, textOf } from "../../objects/json.ts";
import { OUTPUT_FLAGS, printerOf } from "../../output/printer.ts";
import { tableText } from "../../output/tabwriter.ts";
import type { Session } from "../../session.ts";

const HIDDEN: Readonly<Record<string, string>> = {
  token: "REDACTED",
  password: "REDACTED",
  ...Object.fromEntries(FILE_FIELDS.map((name) => [`${name}-data`, "DATA+OMITTED"])),
};

const hidden = ({ value }: Named): Json =>
  Object.fromEntries(Object.entries(value).map(([name, one]) => [name, HIDDEN[name] ?? one]));

/** Embeds the content of the referenced files. */
function flat(session: Session, all: Kubeconfig, { value, file }: Named): Json {
  const read = (path: unknown): string =>
    session.read(posix.resolve(session.io.cwd, posix.dirname(all.shownPath(file)), textOf(path))).toString("base64");
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) =>
      FILE_FIELDS.includes(name) ? [`${name}-data`, read(one)] : [name, one],
    ),
  );
}

/** The entries that a context uses. */
function usedBy(all: Kubeconfig, name: string): Named[] {
  if (name === "") throw new KubectlError("current-context must exist in order to minify");
  const located = (section: Section, wanted: unknown): Named[] => {
    const found = all.find(section, textOf(wanted));
    if (found === undefined && textOf(wanted) !== "")
      throw new KubectlError(`cannot locate ${section.slice(0, -1)} ${textOf(wanted)}`);
    return found === undefined ? [] : [found];
  };
  return located("contexts", name).flatMap((context) => [
    context,
    ...located("clusters", context.value["cluster"]),
    ...located("users", context.value["user"]),
  ]);
}

const view: KubectlCommand = {
  name: "view",
  short: "Show the kubeconfig",
  flags: [
    ...OUTPUT_FLAGS.map((one) => (one.name === "output" ? { ...one, default: "yaml" } : one)),
    flag.bool("raw", "include sensitive data"),
    flag.bool("minify", "show only the entries that the current context uses"),
    flag.bool("flatten", "embed the contents of referenced files"),
  ],
  run: async (session) => {
    const { flags } = session;
    const all = session.readConfig();
    const current = flags.bool("minify") ? flags.string("context") || all.currentContext : all.currentContext;
    const used = flags.bool("minify") ? usedBy(all, current) : undefined;
    const shown = all.merged((entry) => {
      if (used?.includes(entry) === false) return undefined;
      return flags.bool("flatten") ? flat(session, all, entry) : flags.bool("raw") ? entry.value : hidden(entry);
    });
    session.print(printerOf(session)?.({ ...shown, "current-context": current }) ?? "");
    return undefined;
  },
};

function list(section: Section, name: string): KubectlCommand {
  return {
    name,
    short: `List the ${section} of the kubeconfig`,
    run: (session) => {
      const { [section]: entries } = session.readConfig();
      session.print(
        `NAME\n${entries
          .map((one) => `${one.name}\n`)
          .sort()
          .join("")}`,
      );
      return Promise.resolve(undefined);
    },
  };
}

export const showCommands: readonly KubectlCommand[] = [
  view,
  {
    name: "get-contexts",
    short: "List the contexts of the kubeconfig",
    flags: [flag.bool("no-headers", "do not print headers"), flag.string("output", "name", { shorthand: "o" })],
    run: (session) => {
      const all = session.readConfig();
      const contexts = [...all.contexts]
        .sort((a, b) => byText(a.name, b.name))
        .filter(({ name }) => session.args.length === 0 || session.args.includes(name));
      if (session.flags.string("output") === "name") session.print(contexts.map(({ name }) => `${name}\n`).join(""));
      else {
        const rows = contexts.map(({ name, value }) => [
          name === all.currentContext ? "*" : "",
          name,
          textOf(value["cluster"]),
          textOf(value["user"]),
          textOf(value["namespace"]),
        ]);
        session.print(
          tableText(
            session.flags.bool("no-headers")
              ? rows
              : [["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"], ...rows],
          ),
        );
      }
      throwAll(
        session.args
          .filter((name) => all.find("contexts", name) === undefined)
          .map((name) => new KubectlError(`context ${name} not found`)),
      );
      return Promise.resolve(undefined);
    },
  },
  list("clusters", "get-clusters"),
  list("users", "get-users"),
  {
    name: "current-context",
    short: "Show the current context",
    run: (session) => {
      const { currentContext } = session.readConfig();
      if (currentContext === "") throw new KubectlError("current-context is not set");
      session.print(`${currentContext}\n`);
      return Promise.resolve(undefined);
    },
  },
];
