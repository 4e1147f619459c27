/** K3s and RKE2: the catalog's steps, with the guards and back-outs that need facts about the cluster. */
import { code } from "../../../../base/text/markdown.ts";
import {
  configFile,
  copyOne,
  dbDirectory,
  defaultDataDir,
  hostEtcdctl,
  k3sSteps,
  killAll,
  PRODUCTS,
  type Program,
  refuseUnless,
  restores,
  RKE1,
  ROLES,
  SERVER_OPTION,
  startServer,
} from "../../../procedures/index.ts";
import { chain, HOST_DIRECTORY, moveAside, on, quote, WORKSTATION_DIRECTORY } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isClosed, isSet, isSurvivor } from "./guards.ts";
import {
  type Additions,
  allPrinted,
  CANNOT_UNDO,
  copyDatabaseTo,
  copyMembers,
  FROM_HEALTHY,
  hostsOf,
  MAKE_DIRECTORY,
  needsDigest,
  NODES_ARE_READY,
  onChosenNode,
  onEach,
  printed,
  type PrintedStep,
  READ_STATUS,
  STATUS,
  type VendorRunbook,
} from "./vendor.ts";

const SNAPSHOT = `${HOST_DIRECTORY}/snapshot.db`;
const REGENERATE = "Rehearse again, with the unit and the configuration of this server as --config.";
const FROM_SOURCE = "The vendor's page has no steps for this, so they follow its source code.";
const BEFORE = ".before-recovery";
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

function checkServers({ unit, dataDir, configFiles, withEtcd, withoutEtcd }: Servers): PrintedStep {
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

function stopping({ program, unit, database }: Servers, hosts: readonly string[]): Additions {
  return {
    hosts,
    why: "Keep a server that you cannot reach powered off until you have moved its data aside.",
    verify: {
      expect: "The unit is not `active`, and no process has the database open.",
      actions: onEach(hosts, `! systemctl is-active ${unit}`, isClosed(database)),
    },
    backOut: { text: "Start the service again.", actions: onEach(hosts, startServer(program)) },
  };
}

function checkSurvivor({ database }: Servers, input: RunbookInput): PrintedStep {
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
      on(WORKSTATION, isSet("NODE"), MAKE_DIRECTORY, `scp ${onChosenNode(onHost)} ${copy}`),
    ],
    verify: {
      expect: "It is this cluster's, and not older than the backup. Otherwise follow [Total loss](#total-loss).",
      actions: [on(WORKSTATION, restores(copy), isSurvivor(copy, input), 'echo "revision $revision"')],
    },
    backOut: NOTHING_TO_UNDO,
  };
}

function resetting({ program, dataDir, db, database, configFiles }: Servers, isRestore: boolean): Additions {
  const [needed, copy] = [isRestore ? SNAPSHOT : database, db + BEFORE];
  const putBack = on(
    ROLES.survivor,
    refuseUnless(`[ -d ${quote(copy)} ]`, "This host has no copy of its old data."),
    killAll(program, dataDir),
    isClosed(database),
    moveAside(db, `${db}.abandoned`),
    `mv -T ${quote(copy)} ${quote(db)}`,
  );
  return {
    why: isRestore ? "This also restores the cluster's CAs." : "The reset removes the other members.",
    first: [
      refuseUnless(`[ -s ${quote(`${dataDir}/server/token`)} ]`, `${dataDir} is not the data-dir of a server.`),
      refuseUnless(`[ -s ${quote(needed)} ]`, `This host has no ${needed}.`),
      refuseUnless(`! grep -sE ${quote(SERVER_OPTION)} ${configFiles} | grep .`, "Comment out that line first."),
      refuseUnless(`[ ! -e ${quote(`${db}/reset-flag`)} ]`, "This server has been reset already. Start it."),
      isClosed(database),
      // A restore keeps the old data itself.
      isRestore ? "" : chain(moveAside(copy, `${copy}.older`), `cp -a ${quote(db)} ${quote(copy)}`),
    ],
    verify: { expect: "The command says that the membership has been reset, and exits.", actions: [] },
    backOut: isRestore
      ? {
          text: `This cannot be undone, except by another restore, before which you must remove ${code(`${db}/reset-flag`)}. The old data is in ${code(`${db}/etcd-old-*`)}.`,
          actions: [],
        }
      : {
          text: "Until another server has rejoined, this puts the old data back. Put `server:` back too.",
          actions: [putBack],
        },
  };
}

function rejoining({ db, database }: Servers): Additions {
  return {
    first: [
      refuseUnless(`[ -d ${quote(db)} ]`, `This host has no ${db}. Only if it was rebuilt, create that directory.`),
      refuseUnless(`[ ! -e ${quote(`${db}/reset-flag`)} ]`, "This is the server that you reset."),
      isClosed(database),
    ],
    backOut: {
      text: `A server that has rejoined cannot be taken back. Its old data, with its local snapshots, is in ${code(db + BEFORE)}.`,
      actions: [],
    },
  };
}

/** @param check comes between the stop and the reset of a survivor; without it, the snapshot is restored */
function reset(servers: Servers, check?: PrintedStep): PrintedStep[] {
  const { program, unit, dataDir, withEtcd, withoutEtcd } = servers;
  const steps = k3sSteps(program, dataDir).reset(check === undefined ? SNAPSHOT : undefined);
  const host = steps.start.role!;
  const [stop, resetOne, start, rejoin] = allPrinted(steps, {
    stop: stopping(servers, [...withEtcd, ...withoutEtcd]),
    reset: resetting(servers, check === undefined),
    start: {
      why: "If it has no API server, do not wait for the unit to become `active`.",
      verify: { expect: "etcd answers, and is the leader.", actions: [on(host, etcdStatus(dataDir))] },
      backOut: { text: "Stop it again.", actions: [on(host, `systemctl stop ${unit}`)] },
    },
    rejoin: { ...rejoining(servers), why: "**Not on the server that you reset.**", verify: NODES_ARE_READY },
  });
  const startOthers: PrintedStep = {
    title: "Start the servers that have no etcd",
    why: "Their `server:` must lead to a running server.",
    actions: onEach(withoutEtcd, startServer(program)),
    verify: { expect: "The API server answers.", actions: NODES_ARE_READY.actions },
    backOut: { text: "Stop them again.", actions: onEach(withoutEtcd, `systemctl stop ${unit}`) },
  };
  return [
    stop!,
    check ?? [],
    resetOne!,
    start!,
    withoutEtcd.length > 0 ? startOthers : [],
    withEtcd.length > 1 ? rejoin! : [],
  ].flat();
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
  const steps = k3sSteps(program, servers.dataDir);
  const [check, copy] = [
    checkServers(servers),
    printed(copyOne(steps.source, FROM_HEALTHY.options), FROM_HEALTHY.additions),
  ];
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
          copyMembers(steps.source, servers.withEtcd, true),
          ...copyDatabaseTo(undefined, input, SNAPSHOT),
          ...reset(servers),
        ],
      },
      "lost-quorum": {
        page,
        note: note("the survivor"),
        steps: [
          check,
          copyMembers(steps.source, servers.withEtcd, false),
          ...reset(servers, checkSurvivor(servers, input)),
        ],
      },
      "replace-member": {
        page,
        note: FROM_SOURCE,
        steps: [
          copy,
          ...allPrinted(steps.replace('"$NAME"'), {
            stop: stopping(servers, [ROLES.replaced]),
            remove: { why: "Set `NAME` to the name of that node.", first: [isSet("NAME")], backOut: CANNOT_UNDO },
            rejoin: rejoining(servers),
          }),
        ],
      },
      nospace: {
        page,
        note: FROM_SOURCE,
        steps: [copy, ...allPrinted(steps.freeSpace, { restart: { hosts: servers.withEtcd } })],
      },
    },
  };
}
