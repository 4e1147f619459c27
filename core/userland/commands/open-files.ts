/** lsof and fuser: who has a port or a file of this host open; and ulimit: how many a program may have. */
import { statSync } from "node:fs";
import { connectionsOf, listenersOf, type Socket } from "../kernel/sockets.ts";
import { descriptorsOf, ifKnown, limitsText, programName } from "../kernel/usage.ts";
import type { ProcessRow } from "../world.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { statOf } from "./own-path.ts";
import { type Tool, tool } from "./tool.ts";

interface Row {
  readonly process: ProcessRow;
  readonly fd: string;
  readonly type: string;
  readonly size: string;
  readonly node: string;
  readonly name: string;
}

function socketRow({ process, fd, local, peer }: Socket): Row {
  const name = `${local.host}:${local.port}${peer === undefined ? " (LISTEN)" : `->${peer.host}:${peer.port} (ESTABLISHED)`}`;
  return { process, fd: `${fd}u`, type: "IPv4", size: "0t0", node: "TCP", name };
}

const socketsOf = ({ host, world }: ShellControl): Socket[] => [
  ...listenersOf(host),
  ...(connectionsOf(host, world) ?? []),
];

function filesOf(process: ProcessRow, shell: ShellControl): Row[] {
  return descriptorsOf(process).flatMap(({ fd, target }) => {
    const name = shell.host.files.shown(target);
    const info = name === target ? undefined : ifKnown(() => statSync(target));
    return info === undefined
      ? []
      : [
          {
            process,
            fd: `${fd}u`,
            type: info.isDirectory() ? "DIR" : "REG",
            size: String(info.size),
            node: String(info.ino),
            name,
          },
        ];
  });
}

interface Asked {
  /** "" all, ":2379", "TCP:2379"; undefined: not by port */
  place: string | undefined;
  pid: string | undefined;
  program: string;
  readonly files: string[];
  readonly folders: string[];
  idsOnly: boolean;
  /** "LISTEN", "ESTABLISHED"; "" for all */
  state: string;
}

/** lsof joins its options in ways of its own: `-nPi:2379`, `-i :2379`, `-iTCP -sTCP:LISTEN`. */
function asked(argv: readonly string[]): Asked | string {
  const words = [...argv];
  const result: Asked = {
    place: undefined,
    pid: undefined,
    program: "",
    files: [],
    folders: [],
    idsOnly: false,
    state: "",
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, letters = "", rest = ""] = /^-([nPatl]*)(.*)$/.exec(word) ?? [];
    if (letters.includes("t")) result.idsOnly = true;
    if (word === "+D") result.folders.push((words.shift() ?? "").replace(/(?<=.)\/$/, ""));
    else if (!word.startsWith("-")) result.files.push(word);
    else if (rest.startsWith("i"))
      result.place = rest.slice(1) || (/^(tcp|udp|4)?[:@]/i.test(words[0] ?? "") ? words.shift()! : "");
    else if (rest.startsWith("p")) result.pid = rest.slice(1) || words.shift();
    else if (rest.startsWith("c")) result.program = rest.slice(1) || (words.shift() ?? "");
    else if (rest.startsWith("s"))
      result.state = (rest.slice(1) || (/^tcp:/i.test(words[0] ?? "") ? words.shift()! : ""))
        .replace(/^tcp:/i, "")
        .toUpperCase();
    else if (rest !== "") return rest[0]!;
  }
  return result;
}

const lsof: ShellCommand = (io, shell) => {
  const wish = asked(io.argv);
  if (typeof wish === "string") {
    io.stderr.write(`lsof: illegal option character: ${wish}\n`);
    return Promise.resolve(1);
  }
  const { files } = shell.host;
  const { place, pid, folders } = wish;
  const port = /:(\d+)$/.exec(place ?? "")?.[1];
  const processes = shell.host
    .processes()
    .filter(
      (one) =>
        (pid === undefined || pid.split(",").includes(String(one.pid))) && programName(one).startsWith(wish.program),
    );
  const wanted = [...wish.files.map((word) => files.shown(files.real(word, io.cwd))), ...folders];
  const isWanted = ({ name }: Row): boolean =>
    wanted.length === 0 || wanted.includes(name) || folders.some((folder) => name.startsWith(`${folder}/`));
  const rows: Row[] = [
    ...(place !== undefined ? [] : processes.flatMap((one) => filesOf(one, shell)).filter(isWanted)),
    ...(wanted.length > 0 ? [] : socketsOf(shell))
      .filter(({ process }) => processes.some(({ pid: own }) => own === process.pid))
      .filter(({ local, peer }) => port === undefined || [local.port, peer?.port].includes(Number(port)))
      .map(socketRow)
      .filter(({ name }) => name.includes(`(${wish.state}`)),
  ];
  if (wish.idsOnly) io.stdout.write([...new Set(rows.map((row) => `${row.process.pid}\n`))].join(""));
  else if (rows.length > 0) {
    io.stdout.write("COMMAND     PID USER   FD   TYPE DEVICE SIZE/OFF     NODE NAME\n");
    for (const { process, fd, type, size, node, name } of rows) {
      io.stdout.write(
        `${programName(process).slice(0, 9).padEnd(9)} ${String(process.pid).padStart(5)} ${process.user.padEnd(5)} ${fd.padStart(4)}   ${type.padEnd(4)} ${(type === "IPv4" ? "0t0" : "254,1").padStart(6)} ${size.padStart(8)} ${node.padStart(8)} ${name}\n`,
      );
    }
  }
  return Promise.resolve(rows.length > 0 ? 0 : 1);
};

/** Numbers go to standard output and all else to standard error, so that `kill $(fuser 2379/tcp)` works. */
function fuser(call: Tool): number {
  const { io, shell } = call;
  const { files } = shell.host;
  let found = false;
  for (const word of call.words) {
    const port = (call.value("n") === "tcp" ? /^(\d+)/ : /^(\d+)\/tcp$/).exec(word)?.[1];
    if (port === undefined && statOf(io, word) === undefined)
      io.stderr.write(`Specified filename ${word} does not exist.\n`);
    const name = port === undefined ? files.shown(io.path(word)) : `${port}/tcp`;
    const users = shell.host
      .processes()
      .filter((process) =>
        port === undefined
          ? filesOf(process, shell).some((row) => row.name === name)
          : socketsOf(shell).some((one) => one.process.pid === process.pid && one.local.port === Number(port)),
      );
    const tells = users.length > 0 && !call.has("s");
    if (tells && call.has("v") && !found) io.stderr.write(`${"".padEnd(21)}USER        PID ACCESS COMMAND\n`);
    for (const [at, process] of tells ? users.entries() : []) {
      if (at === 0 || call.has("v"))
        io.stderr.write(
          `${at === 0 ? `${name}:` : ""}`.padEnd(20) + (call.has("v") ? ` ${process.user.padEnd(9)}` : ""),
        );
      io.stdout.write(` ${String(process.pid).padStart(5)}`);
      if (call.has("v") || at === users.length - 1)
        io.stderr.write(call.has("v") ? ` F.... ${programName(process)}\n` : "\n");
    }
    if (call.has("k")) for (const { pid } of users) shell.processes.signal(pid, "SIGKILL");
    found ||= users.length > 0;
  }
  return Number(!found);
}

const LIMITS: Readonly<Record<string, readonly [title: string, unit: string, inProc: string]>> = {
  c: ["core file size", "blocks", "Max core file size"],
  d: ["data seg size", "kbytes", "Max data size"],
  f: ["file size", "blocks", "Max file size"],
  l: ["max locked memory", "kbytes", "Max locked memory"],
  n: ["open files", "", "Max open files"],
  s: ["stack size", "kbytes", "Max stack size"],
  t: ["cpu time", "seconds", "Max cpu time"],
  u: ["max user processes", "", "Max processes"],
  v: ["virtual memory", "kbytes", "Max address space"],
};

function limitOf(letter: string, hard: boolean): string {
  const [, unit, title] = LIMITS[letter]!;
  const line = limitsText()
    ?.split("\n")
    .find((one) => one.startsWith(title));
  const value = line?.slice(title.length).trim().split(/\s+/)[hard ? 1 : 0] ?? "unlimited";
  return value === "unlimited"
    ? value
    : String(Math.floor(Number(value) / (unit === "kbytes" ? 1024 : unit === "blocks" ? 1024 : 1)));
}

/** A program that is started here has the lab's own limits. */
const ulimit: ShellCommand = (io, shell) => {
  const flags = io.argv
    .filter((word) => word.startsWith("-"))
    .map((word) => word.slice(1))
    .join("");
  const value = io.argv.find((word) => !word.startsWith("-"));
  const letter = [...flags].find((one) => one !== "S" && one !== "H") ?? "f";
  if (letter === "a") {
    for (const [one, [title, unit]] of Object.entries(LIMITS))
      io.stdout.write(
        `${title.padEnd(24)}${`(${unit === "" ? "" : `${unit}, `}-${one})`.padStart(16)} ${limitOf(one, flags.includes("H"))}\n`,
      );
  } else if (LIMITS[letter] === undefined) {
    io.stderr.write(
      `bash: ulimit: -${letter}: invalid option\nulimit: usage: ulimit [-SHabcdefiklmnpqrstuvxPRT] [limit]\n`,
    );
    return Promise.resolve(2);
  } else if (value === undefined) io.stdout.write(`${limitOf(letter, flags.includes("H"))}\n`);
  else if (letter === "n")
    shell.remark(
      `limit not changed: the etcd service uses LimitNOFILE= from its unit (\`systemctl cat etcd\`), not the shell's limit`,
    );
  return Promise.resolve(0);
};

export const commands: Commands = {
  lsof,
  fuser: tool("fuser", "k,kill n,namespace: s,silent v,verbose", fuser),
  ulimit,
};
