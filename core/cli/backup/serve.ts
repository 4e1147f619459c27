/** `quorum-lab backup serve`. */
import type { BackupCommand } from "./command.ts";

export const serve: BackupCommand = {
  synopsis: "serve",
  help: "",
  options: {},
  run: () => Promise.reject(new Error("not implemented yet")),
};
