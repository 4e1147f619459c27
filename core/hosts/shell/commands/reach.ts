/** nc and getent: hosts and their ports as seen from one of them. */
import { pause } from "../../../ground/platform/pause.ts";
import { Arguments } from "../../../programs/text/getopt.ts";
import { Accounts } from "../accounts.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { isCut } from "./felt-faults.ts";
import { knock } from "./knock.ts";

const NC = "w: z v n t";

const nc: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, NC);
  const [host, port] = options.words;
  if (options.unknown !== undefined || host === undefined || !/^\d+$/.test(port ?? "")) {
    io.stderr.write("usage: nc [-vz] [-w timeout] destination port\n");
    return 1;
  }
  const target = shell.world.host(host);
  if (target?.off === true) {
    if (options.has("v")) io.stderr.write(`nc: connect to ${host} port ${port!} (tcp) failed: No route to host\n`);
    return 1;
  }
  const place = io.addressBook.resolve({ host, port: Number(port) });
  const timeoutMs = Number(options.value("w") ?? 5) * 1000;
  const answer = target !== undefined && isCut(shell, target.name) ? void (await pause(timeoutMs, io.signal)) : await knock(place.host, place.port, timeoutMs);
  const open = answer?.open === true;
  if (options.has("v") && !io.signal.aborted)
    io.stderr.write(
      open
        ? `Connection to ${host} ${port!} port [tcp/*] succeeded!\n`
        : `nc: connect to ${host} port ${port!} (tcp) failed: Connection ${answer === undefined ? "timed out" : "refused"}\n`,
    );
  return open ? 0 : 1;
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

export const commands: Commands = { nc, getent };
