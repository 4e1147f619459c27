/** Runs the CLI with the UI in the browser, for a command line whose window could not open. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { homedir } from "node:os";
import { openBrowser } from "../core/cli/open-browser.ts";
import {
  mayLackTerminal,
  NO_WINDOW_REASONS,
  NO_WINDOW_VARIABLE,
  type NoWindowReason,
  noWindowText,
} from "../core/contract/window/no-window.ts";
import { browserCommandLine } from "./options.ts";

const ERROR_CHARACTERS = 4000;
/** How long a browser gets to fetch an error. */
const BROWSER_MS = 60_000;
const WHY = "It tried the browser because the desktop window could not open.";

const isRootInOthersHome = (): boolean =>
  process.getuid?.() === 0 && (statSync(homedir(), { throwIfNoEntry: false })?.uid ?? 0) !== 0;

/** @param command the path of command.cjs @returns the exit code */
export async function useBrowser(reason: NoWindowReason, command: string, args: readonly string[]): Promise<number> {
  if (isRootInOthersHome()) {
    process.stderr.write(
      "quorum-lab: start the app without sudo. Root would leave files in your home directory that you cannot change\n",
    );
    return 1;
  }
  process.stderr.write(`quorum-lab: ${noWindowText(reason)}\n`);
  const child = spawn(process.execPath, [command, ...browserCommandLine(args)], {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: "1", [NO_WINDOW_VARIABLE]: reason },
    stdio: ["ignore", "inherit", "pipe"],
  });
  let errors = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    errors = (errors + text).slice(-ERROR_CHARACTERS);
    process.stderr.write(text);
  });
  // A terminal signals the CLI too. Only after a second SIGHUP does the CLI still stop in order.
  const stop = (): void => void child.kill(process.platform === "win32" ? "SIGTERM" : "SIGHUP");
  process.on("SIGINT", stop).on("SIGTERM", stop);
  const [code] = (await once(child, "close")) as [number | null];
  process.off("SIGINT", stop).off("SIGTERM", stop);
  if (code !== 0 && !child.killed && mayLackTerminal(reason) && !process.stderr.isTTY)
    await showText(`Quorum Lab could not run in your browser.\n\n${errors}\n${WHY} ${NO_WINDOW_REASONS[reason]}\n`);
  return code ?? 1;
}

/** Serves the text once. A file would not do: a browser from a snap cannot read the temporary directory. */
async function showText(text: string): Promise<void> {
  const path = `/${randomUUID()}`;
  const server = createServer((request, response) => {
    if (request.url !== path) return void response.writeHead(404).end();
    response.writeHead(200, { "Content-Type": "text/plain; charset=utf-8" }).end(text, close);
  });
  function close(): void {
    server.close().closeAllConnections();
  }
  await once(server.listen(0, "127.0.0.1"), "listening");
  openBrowser(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`);
  setTimeout(close, BROWSER_MS).unref();
  await once(server, "close");
}
