/** The part of the health check that stops each API server behind the load balancers, and starts it again. */
import type { Server } from "../../../userland/tools/haproxy/configuration.ts";
import { runningBackend } from "../../checks/kinds/load-balancer.ts";
import { processOf } from "../../checks/processes.ts";
import { bad, good, type Verdict } from "../../checks/verdict.ts";
import type { Probe, ProbedLab } from "./probe.ts";

/**
 * Requests would not show this, because the lab's haproxy retries a refused connection on another server.
 * @returns whether the last change of state that the running haproxy has logged for the server is to DOWN
 */
async function isOutOfRotation({ inspector }: ProbedLab, balancer: string, server: string): Promise<boolean> {
  const pid = processOf(inspector, balancer, "haproxy")?.pid;
  const { out } = await inspector.run(balancer, "journalctl -u haproxy --no-pager");
  const changes = out.split("\n").filter((line) => line.includes(`[${pid}]`) && line.includes(`/${server} is `));
  return changes.at(-1)?.includes(`/${server} is DOWN`) === true;
}

interface Balancer {
  readonly host: string;
  readonly servers: readonly Server[];
}

/** The entries of one haproxy's backend that lead to one API server. */
interface Route extends Balancer {
  readonly apiserver: string;
}

const isUnchecked = ({ servers }: Balancer): number => Number(servers.some(({ check }) => check === undefined));

async function startAgain(lab: ProbedLab, hosts: readonly string[]): Promise<Verdict> {
  await Promise.all(hosts.map((host) => lab.turnApiserver(host, true)));
  return lab.until(async () => {
    for (const host of hosts) {
      const problem = await lab.inspector.apiserverProblem(host);
      if (problem !== undefined)
        return bad(`the API server on ${host} was stopped as a test, and does not start again: ${problem}`);
    }
    return good("");
  }, true);
}

async function stopTogether(
  lab: ProbedLab,
  balancers: readonly Balancer[],
  hosts: readonly string[],
): Promise<Verdict> {
  const routes = hosts
    .flatMap((apiserver) =>
      balancers.map(({ host, servers }): Route => {
        const own = servers.filter((server) => lab.inspector.hostAt(host, server.host) === apiserver);
        return { host, apiserver, servers: own };
      }),
    )
    // the reason must name a balancer without a health check, and not another one that was given no time
    .toSorted((a, b) => isUnchecked(b) - isUnchecked(a));
  const without = routes.find(({ servers }) => servers.length === 0);
  if (without !== undefined)
    return bad(`haproxy on ${without.host} does not use the API server on ${without.apiserver}`);
  const becomes = (isOut: boolean, otherwise: (apiserver: string) => string): Promise<Verdict> =>
    lab.until(
      async () => {
        for (const { host, servers, apiserver } of routes) {
          const states = await Promise.all(servers.map(({ name }) => isOutOfRotation(lab, host, name)));
          if (states.every(Boolean) !== isOut) return bad(`haproxy on ${host} ${otherwise(apiserver)}`);
        }
        return good("");
      },
      // without a health check, there is nothing to wait for
      !routes.some(isUnchecked),
    );
  const areUsed = (): Promise<Verdict> => becomes(false, (host) => `marks the running API server on ${host} as DOWN`);
  const used = await areUsed();
  if (!used.passed) return used;
  await Promise.all(hosts.map((host) => lab.turnApiserver(host, false)));
  const dropped = await becomes(
    true,
    (host) => `keeps the API server on ${host} in rotation after it was stopped; it needs a health check`,
  );
  const started = await startAgain(lab, hosts);
  if (!dropped.passed) return dropped;
  // otherwise, stopping the next API server could leave haproxy without any
  return started.passed ? areUsed() : started;
}

export const loadBalancer: Probe = async (lab) => {
  const { inspector, controlPlanes } = lab;
  if (controlPlanes.length < 2) return undefined;
  const balancers = inspector.hosts.flatMap((host): Balancer[] => {
    const backend = processOf(inspector, host, "haproxy") && runningBackend(inspector, host);
    return backend === undefined ? [] : [{ host, servers: backend.servers }];
  });
  if (balancers.length === 0) return undefined;
  // Each round waits for several of haproxy's checks. One round is not enough: with no API server left, a check of
  // another program that depends on the API would fail too.
  for (const hosts of [controlPlanes.slice(0, -1), controlPlanes.slice(-1)]) {
    const verdict = await stopTogether(lab, balancers, hosts);
    if (!verdict.passed) return verdict;
  }
  return good(`${balancers.length === 1 ? "the" : "every"} load balancer stops using an API server that was stopped`);
};
