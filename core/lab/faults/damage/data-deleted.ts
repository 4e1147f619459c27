/** As `rm -rf` would, but the bytes lie where no host sees them. A member that runs keeps what it has open. */
import { type Damage, existing } from "./damage.ts";

export const damage: Damage = (host) => {
  const shown = host.dataDirectory();
  return {
    text: `the data-dir ${shown} of ${host.name} is deleted`,
    changes: [{ how: "moved", real: existing(host, shown) }],
  };
};
