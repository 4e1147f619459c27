/** The section with the preflight, to which the first step of every procedure links. */
import { codeBlock } from "../../../base/text/markdown.ts";
import { preflightScript } from "../procedure/preflight/index.ts";
import { allHosts } from "../procedure/shared-steps.ts";
import { on } from "../procedure/shell.ts";
import type { RunbookInput } from "./input.ts";
import { actionBlocks } from "./steps.ts";

const LOG_IN = [
  "etcd has authentication enabled. Unless the client certificate's common name is `root`, first run this line by itself " +
    "in each shell, and type root's password. After a restore, that is the password from the time of the backup.",
  codeBlock("read -rsp 'Password: ' ETCDCTL_PASSWORD && export ETCDCTL_USER=root ETCDCTL_PASSWORD"),
];

export function preflightSection(input: RunbookInput): string[] {
  const script = preflightScript(input);
  return [
    "## Preflight",
    "**Run this today, and again in an incident.** It compares a host with this runbook, and changes nothing. It also " +
      "defines the variables and functions that the steps use, so run it again in every new shell.",
    "Paste the block, or keep it on each host as a file and run `source preflight.sh`. To get that file, save the block, " +
      "or add `--preflight preflight.sh` to the command that writes this runbook. Each new runbook needs its own preflight.",
    "If a line says `DIFFERS`, no step runs in that shell. Correct the host, or write the runbook again with the " +
      "command that it prints. If you are sure that a difference is harmless, name it and check again: `ACCEPT=space preflight`. " +
      "A line that says `not checked` is no proof: today, there should be none.",
    ...(input.backup.authEnabled ? LOG_IN : []),
    ...actionBlocks(allHosts(input).map((host) => on(host, script))),
  ];
}
