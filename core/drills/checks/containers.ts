/** Inspects the running containers of a host through the container runtime. A manifest shows only what should run. */
import { posix } from "node:path";
import { listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import { lastErrorLine, quoteArgument } from "./kubectl.ts";

export interface ContainerMount {
  readonly containerPath: string;
  readonly hostPath: string;
}

/** @returns undefined if no container of that name is running @throws Error when crictl fails */
export async function mountsOf(
  inspector: ClusterInspector,
  host: string,
  container: string,
): Promise<readonly ContainerMount[] | undefined> {
  const crictl = async (args: string): Promise<string> => {
    const answer = await inspector.run(host, `crictl ${args}`);
    if (answer.status !== 0) throw new Error(`crictl failed on ${host}: ${lastErrorLine(answer)}`);
    return answer.out.trim();
  };
  const [id = ""] = (await crictl(`ps --name ${quoteArgument(`^${container}$`)} --state Running -q`)).split("\n");
  if (id === "") return undefined;
  return listAt(JSON.parse(await crictl(`inspect ${id}`)), "status.mounts").map((mount) => ({
    containerPath: posix.resolve("/", textAt(mount, "containerPath")),
    hostPath: textAt(mount, "hostPath"),
  }));
}

/** Whether `path` is `directory` or is below it. Both are absolute and normalized. */
export const isWithin = (path: string, directory: string): boolean =>
  !/^\.\.(\/|$)/.test(posix.relative(directory, path));

/** The host's path for a path in the container; undefined if no volume holds it. */
export function hostPathOf(mounts: readonly ContainerMount[], path: string): string | undefined {
  const absolute = posix.resolve("/", path);
  const [mount] = mounts
    .filter(({ containerPath }) => isWithin(absolute, containerPath))
    .sort((a, b) => b.containerPath.length - a.containerPath.length);
  return mount === undefined || mount.hostPath === ""
    ? undefined
    : posix.join(mount.hostPath, posix.relative(mount.containerPath, absolute));
}
