/** lsof: lists the open files and sockets of this host's processes. */
import type { Socket } from "../../kernel/sockets.ts";
import { programName } from "../../kernel/usage.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { type Row, socketsOf, filesOf } from "./open-files.ts";

function socketRow({ process, fd, local, peer }: Socket): Row {
  const name = `${local.host}:${local.port}${peer === undefined ? " (LISTEN)" : `->${peer.host}:${peer.port} (ESTABLISHED)`}`;
  return { process, fd: `${fd}u`, type: "IPv4", size: "0t0", node: "TCP", name };
}

interface Asked {
  /** "" for all, ":2379" or "TCP:2379"; undefined if not selecting by port */
  place: string | undefined;
  pid: string | undefined;
  program: string;
  readonly files: string[];
  readonly directories: string[];
  idsOnly: boolean;
  /** "LISTEN", "ESTABLISHED"; "" for all */
  state: string;
}

/** lsof has its own option syntax: `-nPi:2379`, `-i :2379`, `-iTCP -sTCP:LISTEN`. */
function asked(argv: readonly string[]): Asked | string {
  const words = [...argv];
  const result: Asked = {
    place: undefined,
    pid: undefined,
    program: "",
    files: [],
    directories: [],
    idsOnly: false,
    state: "",
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, letters = "", rest = ""] = /^-([nPatl]*)(.*)$/.exec(word) ?? [];
    if (letters.includes("t")) result.idsOnly = true;
    if (word === "+D") result.directories.push((words.shift() ?? "").replace(/(?<=.)\/$/, ""));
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
  const { place, pid, directories } = wish;
  const port = /:(\d+)$/.exec(place ?? "")?.[1];
  const processes = shell.host
    .processes()
    .filter(
      (one) =>
        (pid === undefined || pid.split(",").includes(String(one.pid))) && programName(one).startsWith(wish.program),
    );
  const wanted = [...wish.files.map((word) => files.shown(files.real(word, io.cwd))), ...directories];
  const isWanted = ({ name }: Row): boolean =>
    wanted.length === 0 || wanted.includes(name) || directories.some((directory) => name.startsWith(`${directory}/`));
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
    io.stdout.write("COMMAND       PID USER   FD   TYPE DEVICE SIZE/OFF     NODE NAME\n");
    for (const { process, fd, type, size, node, name } of rows) {
      io.stdout.write(
        `${programName(process).slice(0, 9).padEnd(9)} ${String(process.pid).padStart(7)} ${process.user.padEnd(5)} ${fd.padStart(4)}   ${type.padEnd(4)} ${(type === "IPv4" ? "0t0" : "254,1").padStart(6)} ${size.padStart(8)} ${node.padStart(8)} ${name}\n`,
      );
    }
  }
  return Promise.resolve(rows.length > 0 ? 0 : 1);
};

export const commands: Commands = { lsof };
