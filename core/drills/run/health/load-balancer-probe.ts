/** The part of the health check that stops an API server behind a load balancer, and starts it again. */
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

async function startAgain(lab: ProbedLab, host: string): Promise<Verdict> {
  await lab.turnApiserver(host, true);
  return lab.until(async () => {
    const problem = await lab.inspector.apiserverProblem(host);
    return problem === undefined
      ? good("the load balancer stops using an API server that was stopped")
      : bad(`the API server on ${host} was stopped as a test, and does not start again: ${problem}`);
  }, true);
}

export const loadBalancer: Probe = async (lab) => {
  const { inspector, controlPlanes } = lab;
  const balancer = inspector.hosts.find((host) => processOf(inspector, host, "haproxy") !== undefined);
  if (balancer === undefined || controlPlanes.length < 2) return undefined;
  const host = controlPlanes.at(-1)!;
  const servers = runningBackend(inspector, balancer);
  if ("passed" in servers) return servers;
  const server = servers.find((one) => inspector.hostAt(balancer, one.host) === host);
  if (server === undefined) return bad(`haproxy on ${balancer} does not use the API server on ${host}`);
  const becomes = (isOut: boolean, otherwise: string): Promise<Verdict> =>
    lab.until(
      async () => ((await isOutOfRotation(lab, balancer, server.name)) === isOut ? good("") : bad(otherwise)),
      // without a health check, there is nothing to wait for
      server.check !== undefined,
    );
  const used = await becomes(false, `haproxy on ${balancer} marks the running API server on ${host} as DOWN`);
  if (!used.passed) return used;
  await lab.turnApiserver(host, false);
  const dropped = await becomes(
    true,
    `haproxy on ${balancer} keeps the API server on ${host} in rotation after it was stopped; it needs a health check`,
  );
  const started = await startAgain(lab, host);
  return dropped.passed ? started : dropped;
};
