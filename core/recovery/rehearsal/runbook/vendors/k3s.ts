/** K3s and RKE2, which share their code for etcd. */
import { code } from "../../../../base/text/markdown.ts";
import {
  clusterReset,
  configFile,
  dbDirectory,
  defaultDataDir,
  hostEtcdctl,
  killAll,
  MEMBER_CONTROLLER,
  PRODUCTS,
  type Program,
  restoreFlags,
  RKE1,
  startServer,
  stopServer,
} from "../../../procedures/index.ts";
import {
  chain,
  continued,
  HOST_DIRECTORY,
  moveAside,
  on,
  quote,
  WORKSTATION_DIRECTORY,
} from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isClosed, isSet, isSurvivor, refuseUnless } from "./guards.ts";
import {
  copyDatabaseTo,
  FREE_SPACE,
  hostsOf,
  needsDigest,
  NODES_ARE_READY,
  onChosenNode,
  onEach,
  READ_STATUS,
  ROLES,
  STATUS,
  type VendorRunbook,
  type VendorStep,
} from "./vendor.ts";

const SNAPSHOT = `${HOST_DIRECTORY}/snapshot.db`;
const REGENERATE = "Rehearse again, with the unit and the configuration of this server as --config.";
const BEFORE = ".before-recovery";
/** Rancher writes its drop-in as JSON. */
const SERVER_OPTION = quote('^[[:space:]]*"?server"?:[[:space:]]*["\']?https');
const DATA_DIR_OPTION = quote(`s/^[[:space:]]*"?data-dir"?:[[:space:]]*["']?([^"',#]*[^"',#[:space:]/]).*/\\1/p`);

interface Servers {
  readonly program: Program;
  readonly unit: string;
  readonly dataDir: string;
  /** the directory with etcd's data and the local snapshots */
  readonly db: string;
  /** etcd's database file */
  readonly database: string;
  /** shell words */
  readonly configFiles: string;
  readonly withEtcd: readonly string[];
  readonly withoutEtcd: readonly string[];
}

function serversOf(program: Program, input: RunbookInput): Servers {
  const { dataDir = defaultDataDir(program), controlPlaneNodes = [] } = input.profile.vendor ?? {};
  const withEtcd = [...hostsOf(input), ...input.profile.learners.map(({ host }) => host)];
  return {
    program,
    unit: PRODUCTS[program].unit,
    dataDir,
    db: dbDirectory(dataDir),
    database: `${dbDirectory(dataDir)}/etcd/member/snap/db`,
    configFiles: `${configFile(program)}{,.d/*.yaml}`,
    withEtcd,
    withoutEtcd: controlPlaneNodes.map(({ name }) => name).filter((name) => !withEtcd.includes(name)),
  };
}

function checkServers({ unit, dataDir, configFiles, withEtcd, withoutEtcd }: Servers): VendorStep {
  return {
    title: "Check every server",
    why: `This changes nothing. On a rebuilt server, first put back its configuration and ${code(`${dataDir}/server/token`)}.`,
    actions: onEach(
      [...withEtcd, ...withoutEtcd],
      refuseUnless(`systemctl cat ${unit} > /dev/null`, `This host has no unit ${unit}.`),
      `found=$(cat ${configFiles} 2> /dev/null |\n  sed -nE ${DATA_DIR_OPTION} | tail -n 1)`,
      refuseUnless(
        `[ -z "$found" ] || [ "$found" = ${quote(dataDir)} ]`,
        `${REGENERATE} The data-dir here is`,
        '"$found"',
      ),
      refuseUnless(
        `[ -s ${quote(`${dataDir}/server/token`)} ]`,
        `${dataDir} is not the data-dir of a server. ${REGENERATE}`,
      ),
    ),
    verify: { expect: "Every server that you can reach prints `OK`, and there are no other servers.", actions: [] },
    backOut: NOTHING_TO_UNDO,
  };
}

function stopServers({ program, unit, dataDir, database, withEtcd, withoutEtcd }: Servers): VendorStep {
  const all = [...withEtcd, ...withoutEtcd];
  const isRke2 = program === "rke2";
  return {
    title: "Stop every server",
    why:
      "Keep a server that you cannot reach powered off until you have moved its data aside." +
      (isRke2
        ? " The containers of etcd and the API server outlive the unit, so `rke2-killall.sh` follows. **It kills every pod on the host.**"
        : ""),
    actions: onEach(all, stopServer(program, dataDir)),
    verify: {
      expect: "The unit is not `active`, and no process has the database open.",
      actions: onEach(all, `! systemctl is-active ${unit}`, isClosed(database)),
    },
    backOut: { text: "Start them again.", actions: onEach(all, startServer(program)) },
  };
}

function checkSurvivor({ database }: Servers, input: RunbookInput): VendorStep {
  const [onHost, copy] = [`${HOST_DIRECTORY}/survivor.db`, `${WORKSTATION_DIRECTORY}/survivor.db`];
  return {
    title: "Check the survivor's database",
    why: "If several servers have data, repeat this for each, and choose the highest revision.",
    actions: [
      on(
        ROLES.survivor,
        refuseUnless(`[ -s ${quote(database)} ]`, "This server has no database."),
        isClosed(database),
        `mkdir -p -m 700 ${HOST_DIRECTORY}`,
        `cp ${quote(database)} ${onHost}`,
      ),
      on(WORKSTATION, isSet("NODE"), `mkdir -p -m 700 ${WORKSTATION_DIRECTORY}`, `scp ${onChosenNode(onHost)} ${copy}`),
    ],
    verify: {
      expect: "It is this cluster's, and not older than the backup. Otherwise follow [Total loss](#total-loss).",
      actions: [on(WORKSTATION, isSurvivor(copy, input), 'echo "revision $revision"')],
    },
    backOut: NOTHING_TO_UNDO,
  };
}

/** Makes `host` a cluster of one, from the snapshot if `host` is the one to restore on. */
function reset({ program, unit, dataDir, db, database, configFiles }: Servers, host: string): VendorStep[] {
  const restores = host === ROLES.restored;
  const [needed, copy] = [restores ? SNAPSHOT : database, db + BEFORE];
  // A restore keeps the old data itself.
  const keep = restores ? "" : chain(moveAside(copy, `${copy}.older`), `cp -a ${quote(db)} ${quote(copy)}`);
  return [
    {
      title: restores ? "Restore one server" : "Reset the survivor",
      why:
        (restores
          ? "This also restores the cluster's CAs."
          : "The reset keeps the data and removes the other members.") +
        " First comment out `server:` in this host's `config.yaml` and `config.yaml.d`. Add any flags that the unit passes, except `--server`.",
      actions: [
        on(
          host,
          refuseUnless(`[ -s ${quote(`${dataDir}/server/token`)} ]`, `${dataDir} is not the data-dir of a server.`),
          refuseUnless(`[ -s ${quote(needed)} ]`, `This host has no ${needed}.`),
          refuseUnless(`! grep -sE ${SERVER_OPTION} ${configFiles} | grep .`, "Comment out that line first."),
          refuseUnless(`[ ! -e ${quote(`${db}/reset-flag`)} ]`, "This server has been reset already. Start it."),
          isClosed(database),
          keep,
          continued(clusterReset(program, dataDir), restores ? restoreFlags(SNAPSHOT) : ""),
        ),
      ],
      verify: { expect: "The command says that the membership has been reset, and exits.", actions: [] },
      backOut: restores
        ? {
            text: `This cannot be undone, except by another restore, before which you must remove ${code(`${db}/reset-flag`)}. The old data is in ${code(`${db}/etcd-old-*`)}.`,
            actions: [],
          }
        : {
            text: "Until another server has rejoined, this puts the old data back. Put `server:` back too.",
            actions: [
              on(
                host,
                refuseUnless(`[ -d ${quote(copy)} ]`, "This host has no copy of its old data."),
                killAll(program, dataDir),
                isClosed(database),
                moveAside(db, `${db}.abandoned`),
                `mv -T ${quote(copy)} ${quote(db)}`,
              ),
            ],
          },
    },
    {
      title: "Start that server",
      why: "It is now a cluster of one. If it has no API server, do not wait for the unit to become `active`.",
      actions: [on(host, startServer(program))],
      verify: { expect: "etcd answers, and is the leader.", actions: [on(host, etcdStatus(dataDir))] },
      backOut: { text: "Stop it again.", actions: [on(host, `systemctl stop ${unit}`)] },
    },
  ];
}

function rejoin({ program, unit, db, database, configFiles, withEtcd, withoutEtcd }: Servers): VendorStep[] {
  const unitFiles = `/etc/systemd/system/${unit}.service.env /etc/default/${unit} /etc/sysconfig/${unit}`;
  const joins =
    `grep -qsE ${SERVER_OPTION} ${configFiles} ||\n  systemctl cat ${unit} | grep -e --server ||\n` +
    `  grep -qs ^${program.toUpperCase()}_URL= ${unitFiles}`;
  const start: VendorStep = {
    title: "Start the servers that have no etcd",
    why: "Their `server:` must lead to a running server.",
    actions: onEach(withoutEtcd, startServer(program)),
    verify: { expect: "The API server answers.", actions: NODES_ARE_READY.actions },
    backOut: { text: "Stop them again.", actions: onEach(withoutEtcd, `systemctl stop ${unit}`) },
  };
  const others: VendorStep = {
    title: "Rejoin the other members, one at a time",
    why: "**Not on the server that you reset.** Each needs `server:` with the address of a running server, or it starts a cluster of its own. Afterward, put `server:` back on the server that you reset.",
    actions: [
      on(
        ROLES.others,
        refuseUnless(`[ -d ${quote(db)} ]`, `This host has no ${db}. Only if it was rebuilt, create that directory.`),
        refuseUnless(joins, "Set server: in config.yaml first."),
        refuseUnless(`[ ! -e ${quote(`${db}/reset-flag`)} ]`, "This is the server that you reset."),
        isClosed(database),
        moveAside(db, db + BEFORE),
        `systemctl start ${unit}`,
      ),
    ],
    verify: NODES_ARE_READY,
    backOut: {
      text: `A server that has rejoined cannot be taken back. Its old data, with its local snapshots, is in ${code(db + BEFORE)}.`,
      actions: [],
    },
  };
  return [...(withoutEtcd.length > 0 ? [start] : []), ...(withEtcd.length > 1 ? [others] : [])];
}

const etcdStatus = (dataDir: string): string => `${hostEtcdctl(dataDir)} ${STATUS}`;

export function k3s(program: Program, input: RunbookInput): VendorRunbook {
  const servers = serversOf(program, input);
  const { page } = PRODUCTS[program];
  const rancher =
    input.profile.vendor?.hasRancher === true
      ? `**If Rancher provisioned this cluster, [restore it in Rancher](${RKE1.restoreInRancher}) instead.** Rancher manages the servers' settings, in \`config.yaml.d/50-rancher.yaml\`. `
      : "";
  const note = (which: string): string =>
    `${rancher}On the workstation, set \`NODE\` to the name or address of ${which}.`;
  const [check, stop] = [checkServers(servers), stopServers(servers)];
  return {
    needs: [
      `The server token from the time of the backup (${code(`${servers.dataDir}/server/token`)}). On a new host, also set it as \`token:\` in ${code(configFile(program))}.`,
      `Root access to every server, with ${code(program)} in a release that has the same minor version of etcd, and \`etcdctl\`, which it does not install.`,
      ...needsDigest(input),
    ],
    triage: { actions: onEach(servers.withEtcd, etcdStatus(servers.dataDir)), reading: READ_STATUS },
    procedures: {
      "total-loss": {
        page,
        note: note("the server to restore on, which can be any that has etcd"),
        steps: [
          check,
          ...copyDatabaseTo(undefined, input, SNAPSHOT),
          stop,
          ...reset(servers, ROLES.restored),
          ...rejoin(servers),
        ],
      },
      "lost-quorum": {
        page,
        note: note("the survivor"),
        steps: [check, stop, checkSurvivor(servers, input), ...reset(servers, ROLES.survivor), ...rejoin(servers)],
      },
      "replace-member": `The vendor documents no steps for this: stop the broken server, run \`kubectl delete node\` for it, which [also removes its member](${MEMBER_CONTROLLER}), and join a server that has no old data.`,
      nospace: `The vendor documents no steps for this: with the \`etcdctl\` variables of the [triage](#triage), ${FREE_SPACE}.`,
    },
  };
}
