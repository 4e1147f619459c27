/** etcd as the unit etcd.service. */
import { localClient } from "../etcdctl.ts";
import { selfManaged } from "../self-managed/index.ts";
import { ETCD_GUIDE, latencyFromCheck, step } from "../steps.ts";

/** @param unit a shell word, here and below */
export const journalOf = (unit: string): string => `journalctl -u ${unit}`;

/** A unit that has crashed too often does not start until its failure is reset. etcd is not ready until a majority runs. */
const startUnit = (unit: string): string =>
  `systemctl reset-failed ${unit} 2> /dev/null; systemctl start --no-block ${unit}`;

const STOP = "systemctl stop etcd";
const START = `systemctl daemon-reload; ${startUnit("etcd")}`;

export const SYSTEMD = selfManaged({
  page: `${ETCD_GUIDE}/recovery/`,
  client: localClient,
  howToStop: STOP,
  hasTools: true,
  dataDirectory: ({ dataDirectory }) => dataDirectory,
  diskLatency: () => latencyFromCheck("CLIENT_URL"),
  stop: (who) => step(`On the host of ${who}, stop etcd. If its unit has another name, use that name.`, STOP),
  configure: (text) =>
    step(`${text} If the unit names an EnvironmentFile or a --config-file, edit that file.`, "systemctl cat etcd"),
  start: (text) => step(text, START),
  retry: step("Start etcd, and check it.", START),
});
