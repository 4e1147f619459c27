/** `quorum-lab backup get`. */
import type { BackupCommand } from "./command.ts";

export const get: BackupCommand = {
  synopsis: "get",
  help: "",
  options: {},
  run: () => Promise.reject(new Error("not implemented yet")),
};
