/** Why a request with a kubeconfig failed. */
import type { ChainLink } from "../../../../contract/diagnosis/chain.ts";
import { step } from "../../../procedures/index.ts";
import { addressOf, type Answer, kubectlAnswer, works } from "../model/answers.ts";
import type { Component } from "../model/component.ts";
import {
  ADMIN_CONF,
  type ExaminedHost,
  type Finding,
  LINK_OF,
  type Outcome,
  waitingFor,
} from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { blockingRule } from "./firewall.ts";
import { edit, restart } from "./fixes.ts";

/** the exit code of getent */
const NOT_FOUND = 2;

/** The kubeconfig with which clients on this host reach the cluster's endpoint. */
export function endpointKubeconfig(host: ExaminedHost): Kubeconfig | undefined {
  return Kubeconfig.at(host.facts, ADMIN_CONF) ?? Kubeconfig.at(host.facts, host.get("kubelet")?.pathOf("kubeconfig"));
}

/** What each API server answered to a client of the endpoint. */
export const serverAnswers = ({ facts }: ExaminedHost, title = "server"): Answer[] =>
  facts.seen.all(title).map((section) => kubectlAnswer(section, `the API server ${section.title[1]!}`));

export const isOwnServer = ({ facts }: ExaminedHost, { target }: Answer): boolean =>
  facts.isOwnAddress(addressOf(target).host);

export const apiPortOf = (server: Component): number => Number(server.setting("secure-port") ?? 6443);

/**
 * Reports the fault if it is in this kubeconfig.
 * @param owner the component that uses it; none for an administrator's
 * @returns what it waits for; undefined if the endpoint's own check must decide
 */
export function explainClient(host: ExaminedHost, kubeconfig: Kubeconfig, owner?: Component): Outcome | undefined {
  const { facts } = host;
  const { file, server, answer } = kubeconfig;
  const { failure, evidence: seen } = answer!;
  const address = addressOf(server);
  const line = kubeconfig.lineOf("server");
  const restarts = restart(...(owner ? [owner] : []));
  const report = (link: ChainLink, finding: Omit<Finding, "link">): Outcome => {
    host.report({ link, ...finding, ...(owner && { affects: [owner.name] }) });
    return waitingFor(link);
  };
  if (
    failure === "name" ||
    (failure === "connection" && facts.seen.first("resolve", address.host)?.status === NOT_FOUND)
  )
    return report("host", {
      id: "name-unresolved",
      summary: `This host cannot resolve ${address.host}, which is the API server's name in ${file}.`,
      place: placeOf(line),
      evidence: [line, seen],
      fix: [
        step(
          `If the name is right, add ${address.host} to /etc/hosts, or repair this host's DNS. Otherwise correct it in ${file}.`,
        ),
        ...restarts,
      ],
    });
  const apiServer = host.get("kube-apiserver");
  const isOwn = apiServer !== undefined && facts.isOwnAddress(address.host) && address.port === apiPortOf(apiServer);
  const isEndpoint = server === endpointKubeconfig(host)?.server;
  if (failure === "certificate" || failure === "unauthorized") {
    if (host.findings.some(({ link, id }) => link === "certificates" || id === "clock-drift"))
      return waitingFor("certificates");
    const others = serverAnswers(host).filter((one) => !isOwnServer(host, one));
    if (!isOwn && others.some((one) => one.failure === failure) && serverAnswers(host).some(works)) return undefined;
    const expired = /has expired/.test(seen.text);
    const key =
      failure === "certificate" && /unknown authority/.test(seen.text)
        ? "certificate-authority"
        : failure === "certificate" && /x509/.test(seen.text)
          ? "server"
          : "client-certificate";
    const wrong = kubeconfig.lineOf(key);
    return report("certificates", {
      id: expired ? "api-certificate-expired" : "certificate-rejected",
      summary:
        key === "client-certificate"
          ? `The API server at ${server} rejects the credentials in ${file}.`
          : `${file} does not accept the certificate of the API server at ${server}.`,
      place: placeOf(wrong),
      evidence: [wrong, seen],
      fix: [
        step(
          expired
            ? "Run `sudo quorum-lab diagnose` on each control-plane host, to find the certificate that has expired."
            : `Compare ${file} with the same file on a host that works. It must have this cluster's address and CA, and a certificate from that CA.`,
        ),
        ...restarts,
      ],
    });
  }
  if (failure === "forbidden" && owner !== undefined)
    return report(LINK_OF[owner.name], {
      id: "client-forbidden",
      summary: `The user in ${file} lacks the permissions that it needs.`,
      place: file,
      evidence: [facts.about(file, "The request used this kubeconfig."), seen],
      fix: [
        step(
          `If the error names another component's user, put the right ${file} back. Otherwise restore the user's ClusterRole and ClusterRoleBinding.`,
        ),
        ...restarts,
      ],
    });
  if (isOwn && apiServer.state !== "working") return waitingFor("api-server");
  if (isEndpoint || failure === "other") return undefined;
  // The API server may have lost its manifest, or have the wrong port.
  if (facts.isOwnAddress(address.host) && host.waiting("kube-apiserver") !== undefined) return waitingFor("api-server");
  const link = owner === undefined ? "certificates" : LINK_OF[owner.name];
  const rule = blockingRule(facts, address);
  if (rule !== undefined) return report(link, rule);
  return report(link, {
    id: "server-address-wrong",
    summary: `No API server answers at ${server}, which is the server in ${file}.`,
    place: placeOf(line),
    evidence: [line, seen],
    fix: [
      edit(line, `correct its server. ${ADMIN_CONF} has ${endpointKubeconfig(host)?.server ?? "the endpoint"}.`),
      ...restarts,
    ],
  });
}
