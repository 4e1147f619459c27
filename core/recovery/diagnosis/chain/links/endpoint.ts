/** The address that clients use, and the load balancer and the virtual IP behind it. */
import { step } from "../../../procedures/index.ts";
import { addressOf, works } from "../model/answers.ts";
import {
  ADMIN_CONF,
  type ExaminedHost,
  type LinkCheck,
  notChecked,
  type Outcome,
  waitingFor,
  working,
} from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { apiPortOf, endpointKubeconfig, explainClient, isOwnServer, serverAnswers } from "./clients.ts";
import { reportFailure, startProblem } from "./failure.ts";
import { blockingRule } from "./firewall.ts";
import { edit } from "./fixes.ts";
import { checkHaproxy } from "./haproxy.ts";
import { checkKeepalived } from "./keepalived.ts";

export const checkEndpoint: LinkCheck = (host) => {
  const kubeconfig = endpointKubeconfig(host);
  const balancer = checkHaproxy(host, kubeconfig);
  checkKeepalived(host, kubeconfig);
  const vip = host.get("kube-vip");
  if (vip?.state === "failing" && startProblem(host, vip) === undefined) reportFailure(host, vip);
  const isOnlyEtcd = host.all("kubelet", "kube-apiserver").length === 0;
  if (kubeconfig === undefined || isOnlyEtcd) return balancer;
  const { answer, server } = kubeconfig;
  if (answer === undefined)
    return host.facts.isOffline ? host.unknown() : notChecked("no kubectl, or a credential plugin");
  // The endpoint has passed on the request. Other links judge the API server's answer.
  if (works(answer) || answer.failure === "forbidden" || /^Error from server \(NotFound/.test(answer.evidence.text)) {
    const own = Kubeconfig.at(host.facts, "/root/.kube/config");
    if (works(answer) && own?.answer?.failure !== undefined && own.answer.failure !== "forbidden")
      explainClient(host, own);
    return working(server.replace("https://", ""));
  }
  return explain(host, kubeconfig) ?? balancer ?? working("");
};

function explain(host: ExaminedHost, kubeconfig: Kubeconfig): Outcome | undefined {
  const { facts } = host;
  const { file, server, answer } = kubeconfig;
  const cause = host.findings.find(
    ({ place, evidence }) => place === file || evidence.some((one) => one.file === file),
  );
  if (cause !== undefined) return waitingFor(cause.link);
  if (host.findings.some(({ link, isElsewhere }) => link === "endpoint" && !isElsewhere)) return undefined;
  const outcome = explainClient(host, kubeconfig, file === ADMIN_CONF ? undefined : host.get("kubelet"));
  if (outcome !== undefined) return outcome;
  const apiServer = host.get("kube-apiserver");
  const isOwnDown =
    apiServer === undefined ? host.waiting("kube-apiserver") !== undefined : apiServer.state === "failing";
  const others = serverAnswers(host).filter((one) => !isOwnServer(host, one));
  // A balancer needs some seconds to notice, and a request can fail at an API server without a quorum.
  if (
    isOwnDown &&
    (!others.some(works) || answer!.failure === "other" || /EOF|deadline|imeout|reset/.test(answer!.evidence.text))
  )
    return waitingFor("api-server");
  if (host.findings.some(({ link }) => link === "endpoint")) return undefined;
  const address = addressOf(server);
  const rule = blockingRule(facts, address);
  if (rule !== undefined) return void host.report({ link: "endpoint", ...rule });
  const line = kubeconfig.lineOf("server");
  const isDirect =
    apiServer !== undefined &&
    host.get("haproxy")?.runs !== true &&
    facts.isOwnAddress(address.host) &&
    address.port !== apiPortOf(apiServer);
  const why = apiServer?.state === "working" ? "This host's API server works, but" : "From this host,";
  host.report({
    link: "endpoint",
    id: "endpoint-unreachable",
    summary: `${why} no API server answers at ${server}, which is the server in ${file}.`,
    place: placeOf(line),
    evidence: [line, answer!.evidence],
    ...(!isDirect && { isElsewhere: true }),
    fix: [
      edit(
        line,
        isDirect
          ? `give its server the port ${apiPortOf(apiServer)}.`
          : "compare its server with that of a node that works.",
      ),
      ...(isDirect
        ? []
        : [
            step(
              "If the address is right, run `sudo quorum-lab diagnose` on the host of the load balancer, and on each control-plane host.",
            ),
          ]),
    ],
  });
  return undefined;
}
