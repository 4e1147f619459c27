/** ping, nc, ss, netstat and getent: hosts as seen from one of them, and who listens where. */
import { connect } from "node:net";
import type { ProcessRow } from "../world.ts";
import { Accounts } from "../accounts.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

/** Both ways must be open: the answer comes back along the other one. */
function isCut(shell: ShellControl, to: string): boolean {
  const from = shell.host.name;
  return shell.world.faults.list().some(({ id }) => id === `cut:${from}>${to}` || id === `cut:${to}>${from}`);
}

type Knock = { readonly open: boolean; readonly ms: number } | undefined;

/** undefined: nobody answers. A refusal is an answer, too. */
function knock(host: string, port: number, timeoutMs: number): Promise<Knock> {
  const started = performance.now();
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (result: Knock): void => {
      socket.destroy();
      resolve(result);
    };
    socket.setTimeout(timeoutMs, () => end(undefined));
    socket.once("connect", () => end({ open: true, ms: performance.now() - started }));
    socket.once("error", (error: NodeJS.ErrnoException) => end(error.code === "ECONNREFUSED" ? { open: false, ms: performance.now() - started } : undefined));
  });
}

const PING = "c: i: W: w: s: n q 4";
/** Nothing of a lab listens there. */
const CLOSED_PORT = 7;

const ping: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, PING);
  const name = options.words[0];
  const target = name === undefined ? undefined : name === "localhost" || name === "127.0.0.1" ? shell.host : shell.world.host(name);
  if (target === undefined) {
    io.stderr.write(name === undefined ? "ping: usage error: Destination address required\n" : `ping: ${name}: Name or service not known\n`);
    return name === undefined ? 1 : 2;
  }
  const count = Number(options.value("c") ?? Number.POSITIVE_INFINITY);
  const times: number[] = [];
  let unreachable = 0;
  const started = Date.now();
  let sent = 0;
  io.stdout.write(`PING ${name!} (${target.address}) 56(84) bytes of data.\n`);
  while (sent < count && !io.signal.aborted) {
    sent++;
    const answer = isCut(shell, target.name) || target.off === true ? undefined : await knock(target.address, CLOSED_PORT, 1000);
    if (answer !== undefined) {
      times.push(answer.ms);
      io.stdout.write(`64 bytes from ${target.name} (${target.address}): icmp_seq=${sent} ttl=64 time=${answer.ms.toPrecision(3)} ms\n`);
    } else if (target.off === true) {
      // nobody answers who has this address, as its neighbour finds out
      unreachable++;
      io.stdout.write(`From ${shell.host.address} icmp_seq=${sent} Destination Host Unreachable\n`);
    }
    if (sent >= count) break;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, Number(options.value("i") ?? 1) * 1000);
      io.signal.addEventListener("abort", () => (clearTimeout(timer), resolve()), { once: true });
    });
  }
  io.stdout.write(
    `\n--- ${name!} ping statistics ---\n${sent} packets transmitted, ${times.length} received, ${unreachable === 0 ? "" : `+${unreachable} errors, `}${Math.round((100 * (sent - times.length)) / sent)}% packet loss, time ${Date.now() - started}ms\n`,
  );
  if (times.length > 0) {
    const mean = times.reduce((sum, ms) => sum + ms, 0) / times.length;
    const deviation = Math.sqrt(times.reduce((sum, ms) => sum + (ms - mean) ** 2, 0) / times.length);
    io.stdout.write(`rtt min/avg/max/mdev = ${[Math.min(...times), mean, Math.max(...times), deviation].map((ms) => ms.toFixed(3)).join("/")} ms\n`);
  }
  return times.length > 0 ? 0 : 1;
};

const NC = "w: z v n t";

const nc: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, NC);
  const [host, port] = options.words;
  if (options.unknown !== undefined || host === undefined || !/^\d+$/.test(port ?? "")) {
    io.stderr.write("usage: nc [-vz] [-w timeout] destination port\n");
    return 1;
  }
  if (shell.world.host(host)?.off === true) {
    if (options.has("v")) io.stderr.write(`nc: connect to ${host} port ${port!} (tcp) failed: No route to host\n`);
    return 1;
  }
  const place = io.addressBook.resolve({ host, port: Number(port) });
  const answer = await knock(place.host, place.port, Number(options.value("w") ?? 5) * 1000);
  const open = answer?.open === true;
  if (options.has("v"))
    io.stderr.write(
      open
        ? `Connection to ${host} ${port!} port [tcp/*] succeeded!\n`
        : `nc: connect to ${host} port ${port!} (tcp) failed: Connection ${answer === undefined ? "timed out" : "refused"}\n`,
    );
  return open ? 0 : 1;
};

interface Listener {
  readonly port: number;
  readonly address: string;
  readonly name: string;
  readonly pid: number;
}

function listeners(rows: readonly ProcessRow[], own: string): Listener[] {
  return rows.flatMap(({ pid, command, ports = [] }) => {
    const name = command.split(" ")[0]!.split("/").at(-1)!;
    const metrics = /--listen-metrics-urls[= ]https?:\/\/([\d.]+):(\d+)/.exec(command);
    return [
      ...ports.map((port) => ({ port, address: own, name, pid })),
      ...(metrics === null ? [] : [{ port: Number(metrics[2]), address: metrics[1]!, name, pid }]),
    ];
  });
}

/** `( sport = :2379 or sport = :2380 )`. @returns undefined where it asks for something else */
function portsOf(filter: string): readonly number[] | undefined {
  const ports = [...filter.matchAll(/(?:sport|src)\s*(?:=|==|eq)?\s*:(\d+)/g)].map(([, port]) => Number(port));
  return filter.replace(/(?:sport|src)\s*(?:=|==|eq)?\s*:\d+|\bor\b|[()\s]/g, "") === "" ? ports : undefined;
}

const ss: ShellCommand = (io, shell) => {
  const letters = io.argv.filter((word) => /^-\w+$/.test(word)).join("");
  const filter = io.argv.filter((word) => !word.startsWith("-")).join(" ");
  const ports = portsOf(filter);
  if (ports === undefined || !(/[la]/.test(letters) || io.argv.some((word) => /^--(listening|all)$/.test(word)))) {
    shell.remark(
      ports === undefined ? `ss: of its filters there is sport = :PORT here, not ${filter}` : "ss tells here who listens (ss -lntp), not who is connected",
    );
    return Promise.resolve(1);
  }
  const numeric = letters.includes("n");
  const processes = io.argv.some((word) => /^-\w*p|^--processes/.test(word));
  const head = `${"State".padEnd(7)}${"Recv-Q".padEnd(7)}${"Send-Q".padEnd(7)}${"Local Address:Port".padStart(20)}  ${"Peer Address:Port".padEnd(18)}${processes ? "Process" : ""}`;
  const rows = listeners(shell.host.processes(), shell.host.address)
    .filter(({ port }) => ports.length === 0 || ports.includes(port))
    .map(({ port, address, name, pid }) => {
      const place = `${address}:${!numeric && port === 2379 ? "etcd-client" : !numeric && port === 2380 ? "etcd-server" : port}`;
      return `${"LISTEN".padEnd(7)}${"0".padEnd(7)}${"4096".padEnd(7)}${place.padStart(20)}  ${"0.0.0.0:*".padEnd(18)}${processes ? `users:(("${name}",pid=${pid},fd=7))` : ""}`;
    });
  io.stdout.write(`${[head, ...rows].map((row) => row.trimEnd()).join("\n")}\n`);
  return Promise.resolve(0);
};

const netstat: ShellCommand = (io, shell) => {
  io.stdout.write(
    "Active Internet connections (only servers)\nProto Recv-Q Send-Q Local Address           Foreign Address         State       PID/Program name\n",
  );
  for (const { port, address, name, pid } of listeners(shell.host.processes(), shell.host.address)) {
    io.stdout.write(`tcp        0      0 ${`${address}:${port}`.padEnd(23)} ${"0.0.0.0:*".padEnd(23)} LISTEN      ${pid}/${name}\n`);
  }
  return Promise.resolve(0);
};

const getent: ShellCommand = (io, shell) => {
  const [database, name] = io.argv;
  if (database === "passwd" || database === "group") {
    const rows = new Accounts(shell.host.files).rows(database).filter((row) => name === undefined || row[0] === name || row[2] === name);
    io.stdout.write(rows.map((row) => `${row.join(":")}\n`).join(""));
    return Promise.resolve(rows.length > 0 ? 0 : 2);
  }
  if (database === "hosts" && name === "localhost") {
    io.stdout.write(`${"127.0.0.1".padEnd(15)} localhost\n`);
    return Promise.resolve(0);
  }
  const found = database === "hosts" ? (name === undefined ? shell.world.hostNames() : [name]).flatMap((one) => shell.world.host(one) ?? []) : [];
  for (const host of found) io.stdout.write(`${host.address.padEnd(15)} ${name ?? host.name}\n`);
  return Promise.resolve(found.length > 0 ? 0 : 2);
};

export const commands: Commands = { ping, nc, ss, netstat, getent };
