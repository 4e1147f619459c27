/** `quorum-lab backup extract`. */
import type { BackupCommand } from "./command.ts";

export const extract: BackupCommand = {
  synopsis: "extract",
  help: "",
  options: {},
  run: () => Promise.reject(new Error("not implemented yet")),
};
