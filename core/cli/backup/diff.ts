/** `quorum-lab backup diff`. */
import type { BackupCommand } from "./command.ts";

export const diff: BackupCommand = {
  synopsis: "diff",
  help: "",
  options: {},
  run: () => Promise.reject(new Error("not implemented yet")),
};
