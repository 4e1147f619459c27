/** Adds members to a running cluster, as in https://etcd.io/docs/v3.6/op-guide/runtime-configuration/. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import type { Situation } from "../situation.ts";
import { chain, sentences, step } from "../steps.ts";
import { moveAside, type Service, startAndCheck, whichDirectory } from "./service.ts";

/** Adds a stopped member that the cluster does not list. */
export function join(service: Service, situation: Situation, who: string): FixStep[] {
  const { name, peerUrls, isLearner } = situation;
  const { program, note } = service.client(situation, "others");
  const flags = `--peer-urls=${quote(peerUrls?.join(",") || "PEER_URL")}${isLearner ? " --learner" : ""}`;
  return [
    step(
      sentences(`On the host of ${who}, move its files aside.`, whichDirectory(service, situation)),
      chain(...moveAside(service, situation)),
    ),
    step(
      sentences(
        "Add it as a new member.",
        name ? "" : "NAME is its --name.",
        peerUrls?.length ? "" : "PEER_URL is its --initial-advertise-peer-urls.",
        "Check the URL: a cluster of one has no quorum until the member runs.",
        'After "unhealthy cluster", start or remove any member that is down, wait 5 seconds, and repeat.',
        note,
      ),
      `${program} member add ${argument(name || "NAME")} ${flags}`,
    ),
    service.configure(
      `Give ${who} --initial-cluster-state=existing, and the --initial-cluster that \`member add\` printed.`,
      { "initial-cluster": "INITIAL_CLUSTER", "initial-cluster-state": "existing" },
    ),
    startAndCheck(service, { ...situation, name: who }, service.start(`Start ${who}, and check it.`)),
  ];
}

/** Grows a cluster of one whose former members are not known by name. */
export function joinOthers(service: Service, { platform, dataDirectory, connect }: Situation): FixStep[] {
  return [
    step("If the cluster had other members, do the next four steps for each, one at a time."),
    ...join(service, { platform, dataDirectory, connect, others: [] }, "the other member"),
  ];
}
