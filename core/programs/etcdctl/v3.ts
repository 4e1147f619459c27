/** The v3 command tree. */
import { type Command, Exit, runCommand } from "../cobra/command.ts";
import type { Program } from "../program.ts";
import { completionCommand } from "../cobra/completion.ts";
import { isSince37, minorOf, versionIn } from "../../base/platform/etcd-versions.ts";
import { authCommand } from "./commands/auth.ts";
import { checkCommand } from "./commands/check.ts";
import { electCommand } from "./commands/elect.ts";
import { endpointCommand } from "./commands/endpoint.ts";
import { kvCommands } from "./commands/kv.ts";
import { leaseCommand } from "./commands/lease.ts";
import { lockCommand } from "./commands/lock.ts";
import { maintenanceCommands } from "./commands/maintenance.ts";
import { makeMirrorCommand } from "./commands/make-mirror.ts";
import { memberCommand } from "./commands/member.ts";
import { roleCommand } from "./commands/role.ts";
import { snapshotCommand } from "./commands/snapshot.ts";
import { txnCommand } from "./commands/txn.ts";
import { userCommand } from "./commands/user.ts";
import { watchCommand } from "./commands/watch.ts";
import { globalFlags } from "./globals.ts";
import { helpOptions36 } from "./help-3.6.ts";
import { helpOptions, optionsCommand } from "./help.ts";

const version: Command = {
  use: "version",
  short: "Prints the version of etcdctl",
  run(_flags, io) {
    const own = versionIn(io.env);
    io.stdout.write(`etcdctl version: ${own}\nAPI version: ${minorOf(own)}\n`);
    return Promise.resolve(Exit.Success);
  },
};

const etcdctlTree: Command = {
  use: "etcdctl",
  short: "A simple command line client for etcd3.",
  inherited: globalFlags,
  commands: [
    ...kvCommands,
    txnCommand,
    watchCommand,
    leaseCommand,
    memberCommand,
    endpointCommand,
    ...maintenanceCommands,
    authCommand,
    userCommand,
    roleCommand,
    snapshotCommand,
    lockCommand,
    electCommand,
    makeMirrorCommand,
    checkCommand,
    completionCommand(() => etcdctlTree),
    optionsCommand,
    version,
  ],
};

export const etcdctlV3: Program = (io) => {
  const own = versionIn(io.env);
  return runCommand(etcdctlTree, io, isSince37(own) ? helpOptions : helpOptions36(own));
};
