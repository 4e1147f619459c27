/** Acts like `rm -rf`, but keeps the files where no host can see them. A running member keeps its open files. */
import { type DamagePlanner, existing } from "./damage.ts";

export const damage: DamagePlanner = (host) => {
  const shown = host.dataDirectory();
  return {
    text: `the data directory ${shown} of ${host.name} is deleted`,
    changes: [{ how: "moved", real: existing(host, shown) }],
  };
};
