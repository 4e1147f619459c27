/**
 * Where the blocks of a rebuild run. The preflight describes the lost hosts, so these blocks do not use it. They keep
 * their state in one directory, and therefore work in any shell.
 */
import { chain, HOST_DIRECTORY, on, WORKSTATION_DIRECTORY } from "../shell.ts";
import { type Action, type ProcedureInput, WORKSTATION } from "../step.ts";

export const ON_WORKSTATION = `${WORKSTATION_DIRECTORY}/lost-hosts`;
export const ON_HOST = `${HOST_DIRECTORY}/lost-hosts`;
export const AS_ADMIN = "export KUBECONFIG=/etc/kubernetes/admin.conf";
export const COPY_TITLE = "Copy everything to the new hosts";

type Place = (...commands: readonly string[]) => Action[];

/** Only a lab knows its new hosts. The runbook prints their role. */
function newHosts({ standIn }: ProcedureInput, role: string, count?: number): Place {
  const hosts = standIn?.hosts.map(({ name }) => name).slice(0, count) ?? [role];
  return (...commands) =>
    hosts.map((host) => ({ host, role, commands: chain(`cd ${ON_HOST} && . ./host`, ...commands) }));
}

export const eachNewHost = (input: ProcedureInput): Place => newHosts(input, "each new host");
export const oneNewHost = (input: ProcedureInput): Place => newHosts(input, "one new host", 1);
export const workstation: Place = (...commands) => [on(WORKSTATION, `work=${ON_WORKSTATION}`, ...commands)];
