/**
 * docker ps, logs and exec, as on older nodes: the containers that crictl shows, under the names that the kubelet used
 * with Docker.
 */
import type { ProgramIo } from "../../../programs/program.ts";
import { type ContainerControl, ContainerError, type ContainerRow } from "../../containers.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { execInContainer } from "./container-exec.ts";
import { writeLog } from "./container-log.ts";
import { age } from "./crictl-tables.ts";
import { terminalOf } from "../shared/streams.ts";
import { Arguments } from "../../tools/text/getopt.ts";

const SHORT = 12;
const COMMAND_WIDTH = 20;

class DockerError extends Error {}

interface Verb {
  readonly options: string;
  /** option parsing stops after this many operands */
  readonly wordsBeforeRest?: number;
  run(io: ProgramIo, shell: ShellControl, runtime: ContainerControl, options: Arguments): number | Promise<number>;
}

const nameOf = ({ name, podName, podNamespace, podUid, attempt }: ContainerRow): string =>
  `k8s_${name}_${podName}_${podNamespace}_${podUid}_${attempt}`;

function commandOf(runtime: ContainerControl, { id }: ContainerRow): string {
  const { info } = runtime.inspect(id) as {
    readonly info?: { readonly config?: { readonly command?: readonly string[] } };
  };
  return (info?.config?.command ?? []).join(" ");
}

function statusOf({ state, createdAt, exitCode, finishedAt }: ContainerRow): string {
  const now = Date.now();
  return state === "running"
    ? `Up ${age(now - createdAt).replace(/ ago$/, "")}`
    : `Exited (${exitCode ?? 0}) ${age(now - (finishedAt ?? createdAt))}`;
}

/** Finds a container by ID prefix or name. @throws DockerError */
function containerNamed(runtime: ContainerControl, given = ""): ContainerRow {
  const found = runtime.containers().find((one) => given !== "" && (one.id.startsWith(given) || nameOf(one) === given));
  if (found === undefined) throw new DockerError(`Error response from daemon: No such container: ${given}`);
  return found;
}

/** `--filter name=etcd`, status and id. @throws DockerError */
function passes(container: ContainerRow, filter: string): boolean {
  const [, key = "", wanted = ""] = /^([^=]*)=(.*)$/.exec(filter) ?? [];
  if (key === "name") return nameOf(container).includes(wanted);
  if (key === "status") return container.state === wanted;
  if (key === "id") return container.id.startsWith(wanted);
  throw new DockerError(`Error response from daemon: invalid filter '${key || filter}'`);
}

function ps(io: ProgramIo, runtime: ContainerControl, options: Arguments): number {
  const filters = options.values("filter");
  const all = options.has("all") || filters.some((filter) => filter.startsWith("status="));
  const rows = runtime
    .containers()
    .filter((one) => (all || one.state === "running") && filters.every((filter) => passes(one, filter)));
  const whole = options.has("no-trunc");
  const cells = rows.map((one): Readonly<Record<string, string>> => {
    const command = commandOf(runtime, one);
    return {
      ID: whole ? one.id : one.id.slice(0, SHORT),
      Image: whole ? one.imageId : one.imageId.replace(/^sha256:/, "").slice(0, SHORT),
      Command: `"${whole || command.length <= COMMAND_WIDTH ? command : `${command.slice(0, COMMAND_WIDTH - 1)}…`}"`,
      RunningFor: age(Date.now() - one.createdAt),
      Status: statusOf(one),
      State: one.state,
      Ports: "",
      Names: nameOf(one),
    };
  });
  const format = options.value("format");
  if (options.has("quiet")) io.stdout.write(cells.map(({ ID }) => `${ID!}\n`).join(""));
  else if (format === undefined) io.stdout.write(table(cells));
  else io.stdout.write(cells.map((cell) => `${formatted(format, cell)}\n`).join(""));
  return 0;
}

/** `{{.ID}} {{.Names}}`. @throws DockerError */
function formatted(format: string, cells: Readonly<Record<string, string>>): string {
  return format.replaceAll("\\t", "\t").replace(/\{\{\s*(.*?)\s*\}\}/g, (_, field: string) => {
    const cell = cells[field.replace(/^\./, "")];
    if (cell === undefined)
      throw new DockerError(
        `the lab's docker does not support {{${field}}}; supported fields: ${Object.keys(cells).join(", ")}`,
      );
    return cell;
  });
}

const HEADS = {
  ID: "CONTAINER ID",
  Image: "IMAGE",
  Command: "COMMAND",
  RunningFor: "CREATED",
  Status: "STATUS",
  Ports: "PORTS",
  Names: "NAMES",
} as const;

function table(rows: readonly Readonly<Record<string, string>>[]): string {
  const fields = Object.keys(HEADS) as (keyof typeof HEADS)[];
  const all = [HEADS as Readonly<Record<string, string>>, ...rows];
  const widths = fields.map((field) => Math.max(10, ...all.map((row) => row[field]!.length + 3)));
  return all
    .map(
      (row) =>
        `${fields.map((field, at) => (field === "Names" ? row[field]! : row[field]!.padEnd(widths[at]!))).join("")}\n`,
    )
    .join("");
}

async function exec(
  io: ProgramIo,
  shell: ShellControl,
  runtime: ContainerControl,
  [name, ...command]: readonly string[],
): Promise<number> {
  if (command.length === 0) throw new DockerError('"docker exec" requires at least 2 arguments.');
  const container = containerNamed(runtime, name);
  if (container.state !== "running")
    throw new DockerError(`Error response from daemon: Container ${container.id} is not running`);
  return execInContainer(shell, shell.host, container.id, command, terminalOf(io), io.signal);
}

const VERBS: Readonly<Record<string, Verb>> = {
  ps: {
    options: "filter,f: format: all,a quiet,q no-trunc",
    run: (io, _shell, runtime, options) => ps(io, runtime, options),
  },
  logs: {
    options: "tail,n: follow,f timestamps,t",
    run: (io, _shell, runtime, options) =>
      writeLog(io, runtime, containerNamed(runtime, options.words[0]), {
        tail: options.value("tail"),
        timestamps: options.has("timestamps"),
        follow: options.has("follow"),
      }),
  },
  exec: {
    options: "interactive,i tty,t",
    wordsBeforeRest: 1,
    run: (io, shell, runtime, { words }) => exec(io, shell, runtime, words),
  },
};

const docker: ShellCommand = async (io, shell) => {
  const words = io.argv[0] === "container" ? io.argv.slice(1) : io.argv;
  const [given = "", ...rest] = words;
  const verb = given === "ls" ? "ps" : given;
  const runtime = shell.host.containers;
  const run = Object.hasOwn(VERBS, verb) ? VERBS[verb]! : undefined;
  if (runtime === undefined) {
    io.stderr.write(
      "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n",
    );
    return 1;
  }
  if (run === undefined) {
    io.stderr.write(`docker: the lab supports only docker ps, logs and exec, not '${given}'\n`);
    return 1;
  }
  const options = new Arguments(rest, run.options, run.wordsBeforeRest);
  const wrong = options.unknown ?? options.incomplete;
  if (wrong !== undefined) {
    io.stderr.write(
      `${options.unknown === undefined ? "flag needs an argument" : "unknown flag"}: ${wrong}\nSee 'docker ${verb} --help'.\n`,
    );
    return 125;
  }
  try {
    return await run.run(io, shell, runtime, options);
  } catch (error) {
    if (error instanceof ContainerError) {
      io.stderr.write(`${error.message}\n`);
      return 126;
    }
    if (!(error instanceof DockerError)) throw error;
    io.stderr.write(`${error.message}\n`);
    return 1;
  }
};

export const commands: Commands = { docker };
