/** What a shell needs of the containers on a host that has a container runtime: crictl's view, and a way in. */
import type { ShellHost } from "./world.ts";

export interface ContainerRow {
  /** 64 hex digits */
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly imageId: string;
  /** 0 for the first one of its name in this pod */
  readonly attempt: number;
  readonly podId: string;
  readonly podName: string;
  readonly podNamespace: string;
  readonly podUid: string;
  readonly state: "created" | "running" | "exited";
  /** wall ms */
  readonly createdAt: number;
  readonly finishedAt: number | undefined;
  readonly exitCode: number | undefined;
  readonly labels: Readonly<Record<string, string>>;
}

export interface PodRow {
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly attempt: number;
  readonly ready: boolean;
  readonly createdAt: number;
  readonly labels: Readonly<Record<string, string>>;
}

export interface ImageRow {
  readonly repository: string;
  readonly tag: string;
  readonly id: string;
  readonly bytes: number;
}

export interface ContainerLogLine {
  /** RFC 3339 with nanoseconds */
  readonly at: string;
  readonly stream: "stdout" | "stderr";
  readonly text: string;
}

export class ContainerError extends Error {
  override readonly name = "ContainerError";
  readonly code = "shell.container";
}

/** Where a static pod's manifest lies while it is to run, and while it is not. */
export interface ManifestPlaces {
  readonly watched: string;
  readonly parked: string;
}

/** Containers are named by their whole id. @throws ContainerError */
export interface ContainerDesk {
  /** newest first */
  containers(): readonly ContainerRow[];
  pods(): readonly PodRow[];
  images(): readonly ImageRow[];
  manifestOf(pod: string): ManifestPlaces;
  /** as `crictl inspect` prints it */
  inspect(id: string): object;
  inspectPod(id: string): object;
  log(id: string): readonly ContainerLogLine[];
  /** returns the way to stop */
  followLog(id: string, listener: (line: ContainerLogLine) => void, onEnd: () => void): () => void;
  /** @param graceMs 0 kills at once */
  stop(id: string, graceMs: number): Promise<void>;
  /** of one that has ended, unless `force` */
  remove(id: string, force: boolean): Promise<void>;
  stopPod(id: string): Promise<void>;
  removePod(id: string, force: boolean): Promise<void>;
  /** The host as a program in that container sees it: its files, and nothing else of the host. */
  inside(id: string): ShellHost;
  /** programs that the container's image has */
  programs(id: string): readonly string[];
}
