/** Advice for the tokens and the bootstrap data of K3s and RKE2. See rancher/rke2-docs, docs/security/token.md. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import {
  configFile,
  defaultDataDir,
  proceduresFor,
  type Program,
  PRODUCTS,
  type Situation,
} from "../../procedures/index.ts";
import { type Adviser, copyFirst, harmless, isServer, step } from "./common.ts";

const KEEP_BOOTSTRAP =
  "Do not delete the key /bootstrap from the datastore, or reset the cluster: that key has the cluster's CAs and encryption keys.";

/** The commands differ between the two, so a log that does not show its program gets none. */
function onServer({ platform }: Situation, text: string, command: (program: Program) => string): FixStep {
  return step(text, isServer(platform) ? command(platform) : "");
}

const settings = (program: Program): string => `systemctl cat ${PRODUCTS[program].unit}; cat ${configFile(program)}`;
const showToken = (program: Program): string => `cat ${defaultDataDir(program)}/server/token`;
const WHERE = "It can be in config.yaml, in config.yaml.d, or in the unit's flags or environment file.";

/** The server has exited, so this stops nothing. */
function start(situation: Situation): FixStep {
  return isServer(situation.platform) ? proceduresFor(situation).start(situation) : step("Start the server again.");
}

export const SERVER_ADVICE = {
  "token-mismatch": ({ situation }) =>
    harmless(
      "",
      [
        onServer(
          situation,
          "Read the token on a server that works, or in a backup of this file. After a restore, you need the token from the time of the snapshot. After a rotation, you need the new token.",
          showToken,
        ),
        onServer(
          situation,
          `Set \`token:\` to that value on every server, and replace any other value. ${WHERE}`,
          settings,
        ),
        start(situation),
      ],
      KEEP_BOOTSTRAP,
    ),
  // Without a configured token, K3s writes a new one when the files are gone: https://github.com/k3s-io/k3s/issues/11014
  "bootstrap-files-newer": ({ situation }) =>
    harmless(
      "",
      [
        onServer(
          situation,
          `Check that this server sets \`token:\`, and has the same \`token:\` and \`agent-token:\` as the others. A changed token makes cred/passwd differ again. ${WHERE}`,
          settings,
        ),
        ...copyFirst(situation),
        onServer(
          situation,
          "Copy the server's token, credentials and certificates. Then move each FILE that the error names aside. The server writes it again from the datastore.",
          (program) =>
            `cd ${defaultDataDir(program)}/server && old=$(mktemp -d "$PWD/../server.old.XXXXXX") &&\ncp -a token cred tls "$old" && diff -r cred "$old/cred" && mv FILE "$old"`,
        ),
        start(situation),
      ],
      KEEP_BOOTSTRAP,
    ),
  // rancher/rke2-docs, docs/reference/server_config.md, and https://github.com/k3s-io/k3s/issues/12745
  "server-settings-differ": ({ situation }) =>
    harmless("", [
      onServer(
        situation,
        'Compare the settings of this server with those of a server that works. Lines with "configuration mismatched" name those that differ, such as cluster-cidr.',
        settings,
      ),
      step("Give this server the values of the others."),
      start(situation),
    ]),
  "join-token-rejected": ({ situation }) =>
    harmless("", [
      onServer(
        situation,
        "Read the token on the server that this node joins. An agent's token cannot add a server.",
        showToken,
      ),
      ...copyFirst(situation),
      step(
        `Set \`token:\` on this node to the whole value, check that \`server:\` names that cluster, and restart the node's service. ${WHERE}`,
      ),
      // https://github.com/k3s-io/k3s/issues/2463
      step(
        "If the token was right, check that the first server uses etcd: a server with SQLite accepts no other server.",
      ),
    ]),
  // https://github.com/k3s-io/k3s/issues/802
  "node-password-rejected": ({ situation }) =>
    harmless(
      "",
      [
        step("See whether the cluster already has a node with this host's name.", "kubectl get nodes -o wide"),
        ...copyFirst(situation),
        step(
          "If that is another host, give this host its own `node-name:`. If this host was installed again, put its earlier /etc/rancher/node/password back, or give it a new `node-name:`. Then restart its service.",
        ),
      ],
      "Do not delete the node of a server to free its name before you have checked the quorum: that also removes its etcd member.",
    ),
} satisfies Record<string, Adviser>;
