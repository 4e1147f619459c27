/** Adds the commands to the packaged app: scripts that run electron/command.ts with the app's Electron as Node. */
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { FUSES } from "./fuses.mjs";

/** Each command, and the argument that it prepends. */
const COMMANDS = { "quorum-lab": "", etcd: "etcd ", etcdctl: "etcdctl ", etcdutl: "etcdutl " };

const shellScript = (electron, entry, word) => `#!/bin/sh
self=$0
[ ! -L "$self" ] || self=$(command -p readlink -f "$self")
here=$(command -p dirname "$self")
ELECTRON_RUN_AS_NODE=1 exec "$here/${electron}" "$here/${entry}" ${word}"$@"
`;

const batchFile = (electron, entry, word) =>
  [
    "@echo off",
    "setlocal",
    "set ELECTRON_RUN_AS_NODE=1",
    `"%~dp0${electron}" "%~dp0${entry}" ${word}%*`,
    "exit /b %errorlevel%",
    "",
  ].join("\r\n");

/** @param {import("electron-builder").AfterPackContext} context */
export async function afterPack(context) {
  const { appOutDir, electronPlatformName: system, packager } = context;
  // Not through `electronFuses` in the configuration: that runs later, when on Linux a script has the binary's name.
  await packager.addElectronFuses(context, FUSES);
  const resources = packager.getResourcesDir(appOutDir);
  const product = packager.appInfo.productFilename;
  const electron = join(
    resources,
    "..",
    { linux: "quorum-lab-app", darwin: `MacOS/${product}`, win32: `${product}.exe` }[system],
  );
  const [text, ending] = system === "win32" ? [batchFile, ".cmd"] : [shellScript, ""];
  const write = (path, word) => {
    const from = dirname(path);
    mkdirSync(from, { recursive: true });
    writeFileSync(
      path + ending,
      text(relative(from, electron), relative(from, join(resources, "electron/command.cjs")), word),
      { mode: 0o755 },
    );
  };
  for (const [name, word] of Object.entries(COMMANDS)) write(join(resources, "commands", name), word);
  if (system === "linux") {
    // The entry point of the AppImage and the archive is a script: Electron would need a display even for `sh -c`.
    const started = join(appOutDir, packager.executableName);
    renameSync(started, electron);
    write(started, "");
  }
}
