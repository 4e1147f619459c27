/** quorum-lab: the lab with its window on a loopback port, until it is interrupted. */
import { outliveOwnFaults } from "../base/platform/node/own-faults.ts";
import { serveWindow } from "../lab/ui-server/serve-window.ts";
import { spawnNodeMember } from "../lab/index.ts";
import type { ServeArguments } from "./arguments.ts";
import { drillsFolder, etcdProgram, windowFolder, windowSettings } from "./folders.ts";
import { openBrowser } from "./open-browser.ts";
import { openDesk } from "./open-desk.ts";

/** @returns 0, or 1 where the program met a fault of its own on the way */
export async function serveApp(args: ServeArguments, version: string, signal: AbortSignal): Promise<number> {
  const { desk } = await openDesk(args, version, {
    etcdProgram: etcdProgram(),
    drillsFolder: drillsFolder(),
    spawnMember: spawnNodeMember,
  });
  const lab = desk.first;
  let code = 0;
  outliveOwnFaults((stack) => {
    code = 1;
    process.stderr.write(
      `quorum-lab: a fault of Quorum Lab itself; the labs go on, but a part of them may have stopped: ${stack}\n`,
    );
  });
  try {
    // first the window, then the members: a browser starts beside them
    const served = await serveWindow({
      host: desk,
      folder: windowFolder(),
      port: args.port,
      settings: windowSettings(),
    });
    try {
      process.stdout.write(`Quorum Lab: ${served.url}\n`);
      for (const host of lab.hosts) process.stdout.write(`${host.name}\t${host.outsideUrl}\n`);
      for (const { at, leadsTo } of lab.published)
        process.stdout.write(`${leadsTo}\tother machines reach it at ${at}\n`);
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
  return code;
}
