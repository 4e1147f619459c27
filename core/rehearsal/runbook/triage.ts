/** The first screen: one read-only command, and a table from what it shows to the procedure to follow. */
import { codeBlock } from "../../base/text/markdown.ts";
import type { ClusterProfile, Scenario, TlsFiles } from "../../contract/rehearsal.ts";
import { continued, quote } from "../procedure/shell.ts";

/** In the order in which to read them: a row applies only if none above it does. */
export const SYMPTOMS: readonly (readonly [Scenario, string])[] = [
  ["expired-certificates", "`certificate has expired`"],
  [
    "replace-member",
    "`alarm:CORRUPT`; or a minority does not answer and cannot be started, while the others have a leader",
  ],
  ["nospace", "`alarm:NOSPACE`"],
  ["lost-quorum", "`no leader` or no answer, and a majority cannot be started, but one member still has its data"],
  ["total-loss", "No answer and no usable data, or the members run with an empty database"],
  ["deleted-namespace", "No error, but a namespace was deleted"],
];

/** Where the members' files have different names, the shell finds those of its own host. */
function tlsVariables({ members }: ClusterProfile): string[] {
  const all = members.flatMap(({ tls }) => tls ?? []);
  const variable = (name: string, file: keyof TlsFiles): string => {
    const paths = [...new Set(all.map((tls) => quote(tls[file])))];
    return `ETCDCTL_${name}=${paths.length === 1 ? paths[0]! : `$(ls -U ${paths.join(" ")} 2> /dev/null | head -1)`}`;
  };
  return all.length === 0 ? [] : [variable("CACERT", "ca"), variable("CERT", "cert"), variable("KEY", "key")];
}

/** Variables instead of flags, because etcdctl refuses a flag whose variable is set, as it is on many hosts. */
export function triageCommand(profile: ClusterProfile, hasAuthentication: boolean): string[] {
  const endpoints = quote(profile.members.map(({ clientUrl }) => clientUrl).join(","));
  const login = hasAuthentication ? ", after you have [logged in](#preflight)" : "";
  return [
    `Run this as root on any member's host${login}. It changes nothing, and waits 5 s for each member that does not answer.`,
    codeBlock(continued(...tlsVariables(profile), `ETCDCTL_ENDPOINTS=${endpoints} etcdctl endpoint status -w table`)),
  ];
}
