/** etcdutl: works offline on snapshots and on the files of a stopped member (etcd etcdutl). */
import { completionCommand } from "../cobra/completion.ts";
import { type Command, Exit, runCommand } from "../cobra/command.ts";
import type { Program } from "../program.ts";
import { cobraUsage } from "../cobra/usage.ts";
import { minorOf, versionIn } from "../../base/platform/etcd-versions.ts";
import { dataCommands } from "./data-dir.ts";
import { restoreCommand } from "./restore.ts";
import { statusCommand } from "./status.ts";
import { inheritedFlags } from "./globals.ts";

const version: Command = {
  use: "version",
  short: "Prints the version of etcdutl",
  run(_flags, io) {
    const own = versionIn(io.env);
    io.stdout.write(`etcdutl version: ${own}\nAPI version: ${minorOf(own)}\n`);
    return Promise.resolve(Exit.Success);
  },
};

const treeOf = (own: string): Command => ({
  use: "etcdutl",
  short: "An administrative command line tool for etcd3.",
  inherited: inheritedFlags(own),
  commands: [
    ...dataCommands,
    { use: "snapshot <subcommand>", short: "Manages etcd node snapshots", commands: [restoreCommand, statusCommand] },
    completionCommand(() => treeOf(own)),
    version,
  ],
});

export const etcdutl: Program = (io) =>
  runCommand(treeOf(versionIn(io.env)), io, { help: cobraUsage, usage: cobraUsage, repeatsErrors: true });
