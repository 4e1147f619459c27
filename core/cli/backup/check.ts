/** `quorum-lab backup check`. */
import type { BackupCommand } from "./command.ts";

export const check: BackupCommand = {
  synopsis: "check",
  help: "",
  options: {},
  run: () => Promise.reject(new Error("not implemented yet")),
};
