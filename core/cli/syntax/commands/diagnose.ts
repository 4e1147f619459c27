/** `quorum-lab diagnose`. */
import type { CommandDefinition } from "../definition.ts";
import { json, platform } from "./common.ts";

export const diagnose: CommandDefinition = {
  name: "diagnose",
  synopsis: "[PATH...]",
  summary: "Find out why a control plane or etcd is down",
  description: `Without a PATH, it examines this host, which needs root. It checks each link from the host to the load balancer, and names the first broken link. It changes nothing, and connects only to the addresses in the host's own manifests, kubeconfigs and load balancer settings.
Each PATH is a file of --collect or --script, a log, a data directory, or a directory or archive of them. "-" is standard input. With a PATH, no connection is made.
Exits with 1 if a cause is found, with 2 for wrong usage or unreadable input, with 3 if a link of a host was not seen to work, and otherwise with 0.`,
  operands: {
    min: 0,
    max: Infinity,
    expected: "collected files, logs or data directories, or - for standard input",
    complete: ["files"],
  },
  options: {
    collect: { value: "FILE", complete: "files", help: "also save the observations, without keys, tokens or data" },
    script: { help: "print a shell script that collects the observations on a host without Quorum Lab" },
    offline: { help: "send no request to any address" },
    json,
    platform,
    alternatives: { help: "also print the steps for less likely cases and causes, which --json always has" },
  },
  examples: [
    "diagnose",
    "diagnose --collect cp1.txt",
    "diagnose cp1.txt cp2.txt cp3.txt",
    "diagnose etcd.log /var/lib/etcd",
    "diagnose etcd.log --platform k3s",
    "diagnose m1.tar.gz m2.tar.gz m3.tar.gz --json",
  ],
};
