/** Saves a run as a recording that the UI can open. Member telemetry takes the same path as in a lab. */
import { writeFile } from "node:fs/promises";
import { ChangeFeed } from "../../core/lab/observation/change-feed.ts";
import { writeFileParts } from "../../core/contract/recording/file.ts";
import type { MemberView, RaftView } from "../../core/contract/members/state.ts";
import { packQuickly } from "../../core/lab/recording/pack-quickly.ts";
import { Recorder } from "../../core/lab/recording/recorder.ts";
import { RaftRequestTraces } from "../../core/lab/observation/request-traces.ts";
import { Telemetry } from "../../core/lab/observation/telemetry.ts";
import { Timeline } from "../../core/lab/observation/timeline.ts";
import type { Clock } from "../../core/base/platform/clock.ts";
import type { MemberMessage } from "../../core/base/probe/channel.ts";
import { BEGINNING, type Host } from "./world/host.ts";
import { peerUrl } from "./world/member-options.ts";
import type { WorldListener, World } from "./world/world.ts";

interface Parts {
  readonly clock: Clock;
  readonly feed: ChangeFeed;
  readonly recorder: Recorder;
  readonly timeline: Timeline;
  readonly telemetry: Telemetry;
}

export class Recording implements WorldListener {
  private parts: Parts | undefined;
  private readonly views = new Map<string, MemberView>();

  begin({ timeline: time, hosts }: World): void {
    const clock: Clock = {
      now: () => BEGINNING + time.now,
      monotonic: () => time.now,
      after: (ms, fire) => {
        let waits = true;
        time.after(ms, () => void (waits && fire()));
        return { cancel: () => (waits = false) };
      },
    };
    const feed = new ChangeFeed(clock, {
      lab: { name: "simulation", folder: "", version: "", startedAt: BEGINNING },
      members: [],
      faults: [],
      mail: { stepping: false, letters: [] },
      logs: [],
      timeline: [],
      services: [],
      terminals: [],
    });
    const recorder = new Recorder({ clock, state: () => feed.state, pack: packQuickly });
    feed.record((frame) => recorder.take(frame));
    const hostOf = (id: string): string | undefined => [...this.views.values()].find((view) => view.id === id)?.host;
    const timeline = new Timeline(1, (event) => feed.event(event), { hostOf, shownOn: (_, text) => text });
    const telemetry = new Telemetry(feed, timeline, new RaftRequestTraces(), { accept: () => undefined }, clock, {
      onHello: (name, id, clusterId) =>
        this.see(
          hosts.find((host) => host.name === name)!,
          { id, clusterId },
        ),
      onRaft: (name, raft) => this.observe(name, raft),
      onProgress: (name, numbers) => {
        const raft = this.views.get(name)?.raft;
        if (raft !== undefined && raft !== null) this.observe(name, { ...raft, ...numbers });
      },
      onMeters: () => undefined,
      onWatching: () => undefined,
    });
    this.parts = { clock, feed, recorder, timeline, telemetry };
  }

  reported(host: Host, word: MemberMessage): void {
    this.parts?.telemetry.accept(host.name, word);
  }

  noted(host: Host | undefined, text: string): void {
    if (this.parts === undefined) return;
    const { clock, timeline } = this.parts;
    if (host !== undefined) this.see(host);
    timeline.add({
      at: clock.now(),
      host: host?.name ?? "",
      kind: host === undefined ? "note" : "process",
      term: 0,
      text,
      tone: "plain",
      what: "",
      peer: "",
    });
  }

  async save(path: string, lab: string, note: string): Promise<void> {
    const { clock, feed, recorder } = this.parts!;
    feed.snapshot();
    const segments = await Promise.all(
      recorder
        .span()
        .segments.map(async ({ id, from, to }) => ({ from, to, packed: new Uint8Array(await recorder.read(id)) })),
    );
    const facts = {
      lab,
      product: "simulation",
      from: segments[0]?.from ?? 0,
      to: segments.at(-1)?.to ?? 0,
      savedAt: clock.now(),
      note,
      leftOut: [],
    };
    await writeFile(path, Buffer.concat(await writeFileParts(facts, segments)));
  }

  private observe(name: string, raft: RaftView): void {
    const view = this.views.get(name);
    if (view === undefined) return;
    const observed = { ...view, raft };
    this.views.set(name, observed);
    this.parts!.feed.observed(observed);
  }

  /** Updates the view of a host's process. */
  private see(host: Host, update: Partial<MemberView> = {}): void {
    const { clock, feed } = this.parts!;
    const { name } = host;
    const before = this.views.get(name);
    const process = host.up
      ? host.member === undefined
        ? "starting"
        : "running"
      : host.ended === undefined
        ? "killed"
        : "failed";
    const view: MemberView = {
      id: "",
      clusterId: "",
      raft: null,
      ...before,
      host: name,
      clientUrl: peerUrl(name).replace("2380", "2379"),
      peerUrl: peerUrl(name),
      process: update.id === undefined ? process : "running",
      processSince: before?.process === process ? before.processSince : clock.now(),
      pid: host.up ? host.life : null,
      failure: host.ended ?? "",
      ...update,
    };
    this.views.set(name, view);
    feed.member(view);
  }
}
