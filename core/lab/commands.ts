/** Executes the UI's commands on a lab. The arguments have already been validated by the transport. */
import { CommandError } from "../contract/backend.ts";
import { type CommandName, type CommandsOf, entryOf, isServedBy } from "../contract/commands.ts";
import { dispatch, type Handlers } from "../contract/handlers.ts";
import { TRAINING_SERVICES } from "../contract/command-entry.ts";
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

const handlers: Handlers<CommandsOf<"lab" | "recording">, [lab: CommandContext]> = {
  "member.kill": ({ host }, lab) => lab.faults.kill(host),
  "member.pause": ({ host }, lab) => lab.faults.pause(host),
  "member.resume": ({ host }, lab) => lab.faults.resume(host),
  "member.stop": ({ host }, lab) => lab.hosts.machine(host).stopMember(),
  // a member without quorum takes long to become ready; the UI sees that in the state
  "member.start": ({ host }, lab) => begun(lab, host, "failed to start etcd", lab.hosts.machine(host).startMember()),
  "member.restart": ({ host }, lab) =>
    begun(lab, host, "failed to restart etcd", lab.hosts.machine(host).restartMember()),
  "part.turn": ({ host, part, on }, lab) =>
    begun(lab, host, `failed to ${on ? "start" : "stop"} ${part}`, lab.hosts.machine(host).turnPart(part, on)),
  "fault.part": ({ host, part }, lab) => lab.faults.misconfigure(host, part),
  "fault.component": ({ host, part, kind }, { faults }) => {
    faults.checkAllowed(kind === "component-paused" ? "pause" : "isolate");
    return faults.component(host, part, kind);
  },
  "controllers.step": ({ on }, lab) => lab.faults.stepControllers(on),
  "controllers.deliver": ({ event }, lab) => lab.steps.deliver(event),
  "controllers.nextChange": async (_args, lab) => void (await lab.steps.deliverOldest("change")),
  "fault.link": ({ from, to, kind, amount }, lab) => lab.faults.link(from, to, kind, amount),
  "fault.disk": ({ host, kind, amount }, lab) => lab.faults.disk(host, kind, amount),
  "fault.isolate": ({ host }, lab) => lab.faults.isolate(host),
  "fault.power": ({ host }, lab) => lab.faults.powerOff(host),
  "fault.partition": ({ side }, lab) => lab.faults.partition(side),
  "zone.powerOff": ({ zone }, lab) => lab.faults.zones.powerOff(zone),
  "zone.isolate": ({ zone }, lab) => lab.faults.zones.isolate(zone),
  "zone.latency": ({ zone, other, amount }, lab) => lab.faults.zones.latency(zone, other, amount),
  "fault.skew": ({ host, amount }, lab) => lab.faults.skew(host, amount),
  "fault.flip": ({ host, ...flip }, lab) => lab.faults.flip(host, flip),
  "fault.file": ({ host, kind }, lab) => lab.faults.damage(host, kind),
  "fault.pace": ({ slowdown }, lab) => lab.faults.pace(slowdown),
  "step.set": ({ on }, lab) => lab.faults.step(on),
  // the UI's list lags behind the queue
  "step.settle": ({ letters, fate }, { mail }) =>
    mail.settle(
      letters.filter((id) => mail.holds(id)),
      fate,
    ),
  "step.ticks": ({ host, count }, lab) => lab.faults.ticks(host, count),
  "fault.undo": ({ id }, lab) => {
    lab.faults.checkAllowed("undo", id);
    lab.faults.undo(id);
  },
  "fault.heal": async (_args, { faults, seen }) => {
    try {
      if (seen.concealment.isActive) faults.undoVisible();
      else faults.heal({ keepLessonPace: true });
    } finally {
      // Programs start last, so that they find their hosts powered on and their files restored.
      await faults.stopped.start();
    }
  },
  "keys.list": (args, lab) => lab.keys.list(args, lab.pastKeys.knownSize),
  "keys.get": (args, lab) => lab.keys.get(args),
  "keys.history": (args, lab) => lab.keys.history(args),
  "keys.put": (args, lab) => lab.keys.put(args),
  "keys.delete": (args, lab) => lab.keys.delete(args),
  "keys.user": ({ name, password }, lab) => lab.keys.setUser(name === "" ? undefined : { name, password }),
  "snapshots.list": (_args, lab) => lab.snapshots.list(),
  "snapshots.inspect": (side, lab) => lab.snapshots.inspect(side),
  "snapshots.save": (side, lab) => lab.snapshots.save(side),
  "snapshots.cancel": (side, lab) => lab.snapshots.cancel(side),
  "snapshots.restore": (side, lab) => lab.snapshots.restore(side),
  "snapshots.diff": ({ from, to }, lab) => lab.snapshots.diff(from, to),
  "snapshots.rows": (args, lab) => lab.snapshots.rows(args),
  "snapshots.values": (args, lab) => lab.snapshots.values(args),
  "disk.files": ({ host }, lab) => lab.disk.files(lab.hosts.machine(host)),
  "disk.wal": (args, lab) => lab.disk.walPage(lab.hosts.machine(args.host), args),
  "disk.snap": (args, lab) => lab.disk.snap(lab.hosts.machine(args.host), args),
  "disk.database": (args, lab) => lab.disk.database(lab.hosts.machine(args.host), args),
  "disk.pages": (args, lab) => lab.disk.pages(lab.hosts.machine(args.host), args),
  "disk.page": (args, lab) => lab.disk.page(lab.hosts.machine(args.host), args),
  "disk.pairs": (args, lab) => lab.disk.pairs(lab.hosts.machine(args.host), args),
  "member.configuration": ({ host }, lab) => configurationOf(lab.hosts.machine(host)),
  "member.samples": ({ host }, lab) => ({ samples: lab.seen.metersOf(lab.hosts.machine(host).name).list() }),
  "member.log": ({ host, limit }, lab) => lab.logs.newest(lab.hosts.machine(host), limit),
  "view.look": ({ viewer, topic, host, on }, lab) =>
    lab.subscriptions.set(viewer, topic, topic === "journal" ? lab.hosts.machine(host).name : "", on),
  "kubernetes.resources": (args, lab) => lab.registry.objects.resources(args),
  "kubernetes.objects": (args, lab) => lab.registry.objects.objects(args),
  "kubernetes.object": (args, lab) => lab.registry.objects.object(args),
  "kubernetes.relations": (args, lab) => lab.registry.objects.relations(args),
  "kubernetes.deletion": ({ requests }, { registry, seen }) => registry.deletion(requests, seen.concealment.since),
  "kubernetes.scheduling": ({ uid }, lab) => lab.registry.scheduling.of(uid),
  "kubernetes.audit": (args, lab) =>
    readAuditLogs(
      lab.hosts.all.flatMap(({ name, files }) => {
        const realPath = lab.registry.auditLogOf(name);
        return realPath === undefined ? [] : [{ host: name, files, realPath }];
      }),
      args,
    ),
  "kubernetes.certificates": ({ host }, lab) => ({ certificates: certificateMap(lab.hosts.machine(host).files) }),
  "kubernetes.trace": (_args, { registry, seen }) => {
    const trace = registry.trace();
    return { ...trace, requests: trace.requests.filter(({ at }) => at >= seen.concealment.since) };
  },
  "kubernetes.follow": (args, lab) => lab.registry.follow(args),
  "survival.read": ({ probe }, lab) => lab.survival.read(probe),
  "lease.revoke": ({ lease }, lab) => lab.keys.revokeLease(lease),
  "request.way": ({ index, term }, { seen }) => {
    const way = seen.ways.of(index, term);
    return { way: way && seen.concealment.trace(way) };
  },
  "recording.keys.list": (args, lab) => lab.pastKeys.list(args),
  "recording.keys.get": (args, lab) => lab.pastKeys.get(args),
  "recording.keys.history": (args, lab) => lab.pastKeys.history(args),
  "recording.keys.read": (args, lab) => lab.pastKeys.read(args),
  "recording.span": (_args, lab) => lab.seen.recorder.span(),
  "recording.read": async ({ segment }, lab) => ({
    packed: (await lab.seen.recorder.read(segment)).toString("base64"),
  }),
  "terminal.open": ({ host, columns, rows }, lab) => ({
    id: lab.terminals.openOn(lab.hosts.machine(host), columns, rows),
  }),
  "terminal.attach": ({ id, columns, rows }, lab) => ({ replay: lab.terminals.attach(id, columns, rows) }),
  "terminal.input": ({ id, data }, lab) => lab.terminals.input(id, data),
  "terminal.type": (args, lab) => lab.terminals.type(args),
  "terminal.resize": ({ id, columns, rows }, lab) => lab.terminals.resize(id, columns, rows),
  "terminal.close": ({ id }, lab) => lab.terminals.close(id),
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

/** @throws CommandError */
export async function executeCommand(lab: CommandContext, name: CommandName, args: unknown): Promise<unknown> {
  if (isServedBy(name, ...TRAINING_SERVICES))
    throw new CommandError("no-drills", "drills are not available in a standalone lab");
  if (!isServedBy(name, "lab", "recording"))
    throw new CommandError("no-library", "the lab library is not available in a standalone lab");
  if (entryOf(name).inDrill === "refused") lab.seen.concealment.checkAllowed();
  try {
    return await dispatch(handlers, name, args, lab);
  } catch (error) {
    if (error instanceof UnitError) throw new CommandError("failed", error.message.split("\n")[0]!, { cause: error });
    throw error;
  }
}
