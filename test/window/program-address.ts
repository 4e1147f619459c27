import type { ChildProcess } from "node:child_process";

/** Resolves to the URL that quorum-lab prints once its UI is ready. */
export function addressOf(lab: ChildProcess): Promise<string> {
  return new Promise((found, reject) => {
    let output = "";
    lab.stdout!.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      const url = /^Quorum Lab: (\S+)$/m.exec(output)?.[1];
      if (url !== undefined) found(url);
    });
    lab.once("exit", () => reject(new Error(`the lab exited:\n${output}`)));
  });
}
