/** Executes the UI's commands on a lab. The arguments have already been validated by the transport. */
import { CommandError } from "../contract/backend.ts";
import type { BackupCommands } from "../contract/backups/commands.ts";
import type { CommandName, Commands } from "../contract/protocol.ts";
import type { LabsCommands } from "../contract/labs/state.ts";
import type { SelfTestCommands } from "../contract/self-test/report.ts";
import { isTrainingCommand, type TrainingCommands } from "../contract/training.ts";
import { UnitError } from "../userland/world.ts";
import type { DataDir } from "./disk/data-dir.ts";
import type { ControllerSteps } from "./faults/controller-steps.ts";
import type { LabFaults } from "./faults/lab-faults.ts";
import type { StepMode } from "./faults/step-mode.ts";
import type { Keys } from "./keys/keys.ts";
import type { LabTerminals } from "./lab-terminals.ts";
import { configurationOf } from "./member-page/configuration.ts";
import type { MemberLogs } from "./member-page/member-logs.ts";
import type { ViewSubscriptions } from "./observation/view-subscriptions.ts";
import type { Observation } from "./observation/observation.ts";
import type { LabHosts } from "./startup/lab-hosts.ts";
import type { PastKeys } from "./recording/past-keys.ts";
import { readAuditLogs } from "./registry/audit-log.ts";
import { certificateMap } from "./registry/certificate-map.ts";
import type { Registry } from "./registry/registry.ts";
import type { Snapshots } from "./snapshots/snapshots.ts";
import type { Survival } from "./survival/survival.ts";

/** The parts of a lab that the commands use. */
export interface CommandContext {
  readonly hosts: LabHosts;
  readonly seen: Observation;
  readonly faults: LabFaults;
  readonly mail: StepMode;
  readonly steps: ControllerSteps;
  readonly keys: Keys;
  readonly pastKeys: PastKeys;
  readonly snapshots: Snapshots;
  readonly disk: DataDir;
  readonly logs: MemberLogs;
  readonly subscriptions: ViewSubscriptions;
  readonly registry: Registry;
  readonly survival: Survival;
  readonly terminals: LabTerminals;
}

/** The transport handles `window.keep`. */
type OwnCommand = Exclude<
  CommandName,
  keyof LabsCommands | keyof BackupCommands | keyof TrainingCommands | keyof SelfTestCommands | "window.keep"
>;
type Handlers = {
  readonly [K in OwnCommand]: (
    lab: CommandContext,
    args: Commands[K]["args"],
  ) => Commands[K]["reply"] | Promise<Commands[K]["reply"]>;
};

/** While a drill hides its faults, all other fault commands are refused: what they inject would be hidden too. */
const ALWAYS_ALLOWED: readonly CommandName[] = [
  "fault.component",
  "fault.power",
  "zone.powerOff",
  "fault.pace",
  "fault.undo",
  "fault.heal",
];

const done = (_: unknown): null => null;

const handlers: Handlers = {
  "member.kill": async (lab, { host }) => done(await lab.faults.kill(host)),
  "member.pause": (lab, { host }) => done(lab.faults.pause(host)),
  "member.resume": (lab, { host }) => done(lab.faults.resume(host)),
  "member.stop": async (lab, { host }) => done(await lab.hosts.machine(host).stopMember()),
  // a member without quorum takes long to become ready; the UI sees that in the state
  "member.start": (lab, { host }) => begun(lab, host, "failed to start etcd", lab.hosts.machine(host).startMember()),
  "member.restart": (lab, { host }) =>
    begun(lab, host, "failed to restart etcd", lab.hosts.machine(host).restartMember()),
  "part.turn": (lab, { host, part, on }) =>
    begun(lab, host, `failed to ${on ? "start" : "stop"} ${part}`, lab.hosts.machine(host).turnPart(part, on)),
  "fault.part": (lab, { host, part }) => lab.faults.misconfigure(host, part),
  "fault.component": ({ faults }, { host, part, kind }) => {
    faults.checkAllowed(kind === "component-paused" ? "pause" : "isolate");
    return faults.component(host, part, kind);
  },
  "controllers.step": (lab, { on }) => done(lab.faults.stepControllers(on)),
  "controllers.deliver": (lab, { event }) => done(lab.steps.deliver(event)),
  "controllers.nextChange": async (lab) => done(await lab.steps.deliverOldest("change")),
  "fault.link": (lab, { from, to, kind, amount }) => lab.faults.link(from, to, kind, amount),
  "fault.disk": (lab, { host, kind, amount }) => lab.faults.disk(host, kind, amount),
  "fault.isolate": (lab, { host }) => done(lab.faults.isolate(host)),
  "fault.power": async (lab, { host }) => done(await lab.faults.powerOff(host)),
  "fault.partition": (lab, { side }) => done(lab.faults.partition(side)),
  "zone.powerOff": (lab, { zone }) => lab.faults.zones.powerOff(zone),
  "zone.isolate": (lab, { zone }) => lab.faults.zones.isolate(zone),
  "zone.latency": (lab, { zone, other, amount }) => lab.faults.zones.latency(zone, other, amount),
  "fault.skew": (lab, { host, amount }) => done(lab.faults.skew(host, amount)),
  "fault.flip": (lab, { host, ...flip }) => lab.faults.flip(host, flip),
  "fault.file": (lab, { host, kind }) => lab.faults.damage(host, kind),
  "fault.pace": (lab, { slowdown }) => done(lab.faults.pace(slowdown)),
  "step.set": (lab, { on }) => done(lab.faults.step(on)),
  // the UI's list lags behind the queue
  "step.settle": ({ mail }, { letters, fate }) =>
    done(
      mail.settle(
        letters.filter((id) => mail.holds(id)),
        fate,
      ),
    ),
  "step.ticks": (lab, { host, count }) => done(lab.faults.ticks(host, count)),
  "fault.undo": (lab, { id }) => {
    lab.faults.checkAllowed("undo", id);
    return done(lab.faults.undo(id));
  },
  "fault.heal": ({ faults, seen }) =>
    done(seen.concealment.isActive ? faults.undoVisible() : faults.heal({ keepLessonPace: true })),
  "keys.list": (lab, args) => lab.keys.list(args, lab.pastKeys.knownSize),
  "keys.get": (lab, args) => lab.keys.get(args),
  "keys.history": (lab, args) => lab.keys.history(args),
  "keys.put": (lab, args) => lab.keys.put(args),
  "keys.delete": (lab, args) => lab.keys.delete(args),
  "keys.user": async (lab, { name, password }) =>
    done(await lab.keys.setUser(name === "" ? undefined : { name, password })),
  "snapshots.list": (lab) => lab.snapshots.list(),
  "snapshots.inspect": (lab, side) => lab.snapshots.inspect(side),
  "snapshots.save": (lab, side) => lab.snapshots.save(side),
  "snapshots.restore": (lab, side) => lab.snapshots.restore(side),
  "snapshots.diff": (lab, { from, to }) => lab.snapshots.diff(from, to),
  "snapshots.rows": (lab, args) => lab.snapshots.rows(args),
  "snapshots.values": (lab, args) => lab.snapshots.values(args),
  "disk.files": (lab, { host }) => lab.disk.files(lab.hosts.machine(host)),
  "disk.wal": (lab, args) => lab.disk.walPage(lab.hosts.machine(args.host), args),
  "disk.snap": (lab, args) => lab.disk.snap(lab.hosts.machine(args.host), args),
  "disk.database": (lab, args) => lab.disk.database(lab.hosts.machine(args.host), args),
  "disk.pages": (lab, args) => lab.disk.pages(lab.hosts.machine(args.host), args),
  "disk.page": (lab, args) => lab.disk.page(lab.hosts.machine(args.host), args),
  "disk.pairs": (lab, args) => lab.disk.pairs(lab.hosts.machine(args.host), args),
  "member.configuration": (lab, { host }) => configurationOf(lab.hosts.machine(host)),
  "member.samples": (lab, { host }) => ({ samples: lab.seen.metersOf(lab.hosts.machine(host).name).list() }),
  "member.log": (lab, { host, limit }) => lab.logs.newest(lab.hosts.machine(host), limit),
  "view.look": (lab, { viewer, topic, host, on }) =>
    done(lab.subscriptions.set(viewer, topic, topic === "journal" ? lab.hosts.machine(host).name : "", on)),
  "kubernetes.resources": (lab, args) => lab.registry.objects.resources(args),
  "kubernetes.objects": (lab, args) => lab.registry.objects.objects(args),
  "kubernetes.object": (lab, args) => lab.registry.objects.object(args),
  "kubernetes.relations": (lab, args) => lab.registry.objects.relations(args),
  "kubernetes.deletion": ({ registry, seen }, { requests }) => registry.deletion(requests, seen.concealment.since),
  "kubernetes.scheduling": (lab, { uid }) => lab.registry.scheduling.of(uid),
  "kubernetes.audit": (lab, args) =>
    readAuditLogs(
      lab.hosts.all.flatMap(({ name, files }) => {
        const realPath = lab.registry.auditLogOf(name);
        return realPath === undefined ? [] : [{ host: name, files, realPath }];
      }),
      args,
    ),
  "kubernetes.certificates": (lab, { host }) => ({ certificates: certificateMap(lab.hosts.machine(host).files) }),
  "kubernetes.trace": ({ registry, seen }) => {
    const trace = registry.trace();
    return { ...trace, requests: trace.requests.filter(({ at }) => at >= seen.concealment.since) };
  },
  "kubernetes.follow": (lab, args) => lab.registry.follow(args),
  "survival.read": ({ survival, seen }, { probe }) => {
    seen.concealment.checkAllowed();
    return survival.read(probe);
  },
  "lease.revoke": async (lab, { lease }) => done(await lab.keys.revokeLease(lease)),
  "request.way": ({ seen }, { index, term }) => {
    const way = seen.ways.of(index, term);
    return { way: way && seen.concealment.trace(way) };
  },
  "recording.keys.list": (lab, args) => lab.pastKeys.list(args),
  "recording.keys.get": (lab, args) => lab.pastKeys.get(args),
  "recording.keys.history": (lab, args) => lab.pastKeys.history(args),
  "recording.keys.read": (lab, args) => lab.pastKeys.read(args),
  "recording.span": (lab) => lab.seen.recorder.span(),
  "recording.read": async (lab, { segment }) => ({
    packed: (await lab.seen.recorder.read(segment)).toString("base64"),
  }),
  "terminal.open": (lab, { host, columns, rows }) => ({
    id: lab.terminals.openOn(lab.hosts.machine(host), columns, rows),
  }),
  "terminal.attach": (lab, { id, columns, rows }) => ({ replay: lab.terminals.attach(id, columns, rows) }),
  "terminal.input": (lab, { id, data }) => done(lab.terminals.input(id, data)),
  "terminal.resize": (lab, { id, columns, rows }) => done(lab.terminals.resize(id, columns, rows)),
  "terminal.close": async (lab, { id }) => done(await lab.terminals.close(id)),
};

/** Replies within 300 ms. A later failure is reported in the timeline. */
async function begun(lab: CommandContext, host: string, otherwise: string, work: Promise<void>): Promise<null> {
  const { files } = lab.hosts.machine(host);
  const soon = new Promise<void>((resolve) => setTimeout(resolve, 300).unref());
  await Promise.race([work, soon]);
  work.catch((error: Error) => {
    const why = files.shownText(error.message).split("\n")[0]!;
    lab.seen.note({ host, kind: "service", text: `${otherwise}: ${why}`, tone: "bad" });
  });
  return null;
}

function isOwn(name: CommandName): name is OwnCommand {
  return name in handlers;
}

/** @throws CommandError */
export async function executeCommand(lab: CommandContext, name: CommandName, args: unknown): Promise<unknown> {
  if (isTrainingCommand(name)) throw new CommandError("no-drills", "drills are not available in a standalone lab");
  if (!isOwn(name)) throw new CommandError("no-library", "the lab library is not available in a standalone lab");
  if (/^(?:fault|zone)\./.test(name) && !ALWAYS_ALLOWED.includes(name)) lab.seen.concealment.checkAllowed();
  try {
    return await (handlers[name] as (lab: CommandContext, args: unknown) => unknown)(lab, args);
  } catch (error) {
    if (error instanceof UnitError) throw new CommandError("failed", error.message.split("\n")[0]!, { cause: error });
    throw error;
  }
}
