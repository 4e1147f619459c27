/** quorum-lab: the lab with its window on a loopback port, until it is interrupted. */
import { serveWindow } from "../../lab/carrier/serve-window.ts";
import { spawnNodeMember } from "../../lab/index.ts";
import type { ServeArguments } from "./arguments.ts";
import { drillsFolder, etcdProgram, windowFolder, windowSettings } from "./folders.ts";
import { openBrowser } from "./open-browser.ts";
import { openDesk } from "./open-desk.ts";

export async function serveApp(args: ServeArguments, version: string, signal: AbortSignal): Promise<number> {
  const desk = await openDesk(args, version, { etcdProgram: etcdProgram(), drillsFolder: drillsFolder(), spawnMember: spawnNodeMember });
  const lab = desk.first;
  try {
    // first the window, then the members: a browser starts beside them
    const served = await serveWindow({ host: desk, folder: windowFolder(), port: args.port, settings: windowSettings() });
    try {
      process.stdout.write(`Quorum Lab: ${served.url}\n`);
      for (const host of lab.hosts) process.stdout.write(`${host.name}\t${host.outsideUrl}\n`);
      for (const { at, leadsTo } of lab.published) process.stdout.write(`${leadsTo}\tother machines reach it at ${at}\n`);
      if (args.open) openBrowser(served.url);
      lab.start();
      await new Promise<void>((resolve) => {
        if (signal.aborted) resolve();
        else signal.addEventListener("abort", () => resolve(), { once: true });
      });
    } finally {
      await served.close();
    }
  } finally {
    await desk.close();
  }
  return 0;
}
