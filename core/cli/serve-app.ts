/** quorum-lab start: runs the lab and serves its UI on a loopback port, until interrupted. */
import { collectGarbageRegularly } from "../base/platform/node/regular-collection.ts";
import { surviveUncaughtErrors } from "../base/platform/node/uncaught-errors.ts";
import { serveUi } from "../lab/ui-server/serve-ui.ts";
import { spawnNodeMember } from "../lab/index.ts";
import type { ServeArguments } from "./arguments.ts";
import { pageAddress, showRunningApp, untilUserQuits } from "./browser-session.ts";
import { etcdProgram, uiDirectory, windowSettings } from "./directories.ts";
import { openBrowser } from "./open-browser.ts";
import { openManager } from "./open-manager.ts";

/** @param first what the UI shows first: the path of a backup, or the name of a class @returns 0, or 1 if an internal error occurred */
export async function serveApp(
  args: Omit<ServeArguments, "command">,
  version: string,
  signal: AbortSignal,
  first: { readonly backup?: string; readonly class?: string } = {},
): Promise<number> {
  const isDefaultLab = args.lab === undefined;
  const asksForMore = Object.keys(first).length > 0 || args.published.length > 0;
  if (isDefaultLab && !asksForMore && (await showRunningApp())) return 0;
  const { manager } = await openManager(args, version, {
    etcdProgram: etcdProgram(),
    spawnMember: spawnNodeMember,
  });
  const lab = manager.first;
  collectGarbageRegularly();
  let code = 0;
  surviveUncaughtErrors((stack) => {
    code = 1;
    process.stderr.write(
      `quorum-lab: internal error; the labs keep running, but some features may have stopped: ${stack}\n`,
    );
  });
  try {
    // Serve the UI first, so that the browser starts while the members do.
    const served = await serveUi({
      host: manager,
      backups: manager.backups,
      savedLabs: manager.imports,
      directory: uiDirectory(),
      port: args.port,
      origin: args.origin,
      onNotice: (notice) => process.stderr.write(`quorum-lab: ${notice}\n`),
      settings: windowSettings(),
    });
    try {
      const url = pageAddress(served);
      if (first.backup !== undefined) url.searchParams.set("backup", manager.backups.openInPlace(first.backup));
      if (first.class !== undefined) url.searchParams.set("class", first.class);
      process.stdout.write(`Quorum Lab: ${url.href}\n`);
      for (const { name, configuredUrl } of lab.hosts)
        if (configuredUrl !== undefined) process.stdout.write(`${name}\t${configuredUrl}\n`);
      for (const { at, leadsTo } of lab.published) process.stdout.write(`${leadsTo}\tpublished at ${at}\n`);
      for (const notice of lab.notices) process.stderr.write(`quorum-lab: ${notice}\n`);
      if (args.open) openBrowser(url.href);
      lab.start();
      await untilUserQuits(served, signal, isDefaultLab);
    } finally {
      await served.close();
    }
  } finally {
    await manager.close();
  }
  return code;
}
