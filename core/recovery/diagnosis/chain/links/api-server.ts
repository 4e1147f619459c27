/** The API server: whether it is ready, reaches etcd, agrees with the other API servers, and admits requests. */
import { listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { quote } from "../../../../base/text/shell-quote.ts";
import { step } from "../../../procedures/index.ts";
import { adviceWithoutLog } from "../../advice/index.ts";
import { addressOf, type Answer, jsonOf, webAnswer, works } from "../model/answers.ts";
import type { Component } from "../model/component.ts";
import {
  ADMIN_CONF,
  type ExaminedHost,
  type LinkCheck,
  type Outcome,
  waitingFor,
  working,
} from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { fatalLine, quoted, reasonIn } from "../model/log-lines.ts";
import { apiPortOf, isOwnServer, serverAnswers } from "./clients.ts";
import { reportFailure, startProblem } from "./failure.ts";
import { blockingRule, closedPort } from "./firewall.ts";
import { asideOf, edit, editAndApply, examineOther, restart } from "./fixes.ts";
import { checkNamedFiles } from "./named-files.ts";

const ENCRYPTION = "encryption-provider-config";
/** How it gives up when etcd does not answer. */
const WITHOUT_ETCD =
  /deadline exceeded|creating (?:leases|storage)|etcd ?(?:server|connection)|PostStartHook|timed out/;
const UNDECRYPTABLE =
  /no matching (?:prefix|key)|tried to read encrypted|failed to decrypt|invalid padding|unable to transform|not transformable/;

export const checkApiServer: LinkCheck = (host) => {
  const server = host.get("kube-apiserver");
  if (server === undefined) return host.waiting("kube-apiserver");
  checkNamedFiles(host, server);
  if (server.state === "failing") return explain(host, server) ?? working("");
  if (server.state === "unknown") return host.waiting("kube-apiserver") ?? host.unknown();
  const closed = closedPort(host.facts, server.setting("advertise-address"), apiPortOf(server));
  if (closed !== undefined) host.report({ link: "api-server", ...closed });
  checkTokenKeys(host, server);
  checkSecrets(host, server);
  checkAdmin(host);
  checkWebhooks(host);
  checkWayToKubelet(host, server);
  return working("ready");
};

function explain(host: ExaminedHost, server: Component): Outcome | undefined {
  const { facts } = host;
  const outcome = startProblem(host, server);
  if (outcome !== undefined) return outcome;
  const fatal = fatalLine(server.log);
  const file = server.pathOf(ENCRYPTION);
  if (fatal !== undefined && file !== undefined && /providers\[|ncryption/.test(fatal.text)) {
    const changed = facts.about(file, "This is the encryption configuration.");
    const fix = [
      edit(changed, "correct what the error names. Keep every key that has encrypted data."),
      ...restart(server),
    ];
    return void host.report({
      link: "api-server",
      id: "api-server-fails",
      summary: `The API server rejects ${file}: ${reasonIn(fatal)}`,
      place: file,
      evidence: [quoted(facts, fatal), changed, server.lineOf(ENCRYPTION)],
      affects: [server.name],
      fix,
    });
  }
  if (fatal !== undefined && !WITHOUT_ETCD.test(fatal.text)) return void reportFailure(host, server);
  const stores = facts.seen.all("store").map(webAnswer);
  const isEtcdDown = host.waiting("etcd") !== undefined || host.get("etcd")?.state === "failing";
  if (isEtcdDown) return waitingFor("etcd");
  if (stores.length > 0 && !stores.some(works)) return void reportStore(host, server, stores[0]!);
  const error = server.log.findLast(({ text }) => UNDECRYPTABLE.test(text));
  if (error === undefined) reportFailure(host, server);
  else
    reportSecrets(host, server, "The API server is not ready, because it cannot decrypt the stored Secrets.", {
      evidence: quoted(facts, error),
    });
  return undefined;
}

function reportStore(host: ExaminedHost, server: Component, { target, failure, evidence }: Answer): void {
  const url = target.replace(/\/health$/, "");
  const rule = failure === "connection" ? blockingRule(host.facts, addressOf(url)) : undefined;
  if (rule !== undefined) return host.report({ link: "etcd", affects: [server.name], ...rule });
  const etcd = host.get("etcd");
  const isTls = failure === "certificate" || (url.startsWith("https:") && !server.flags.has("etcd-certfile"));
  const line = server.lineOf(isTls ? "etcd-certfile" : "etcd-servers");
  const listening = etcd === undefined || isTls ? [] : [etcd.lineOf("listen-client-urls")];
  // If only etcd's manifest has changed, the API server's address is still the usual address.
  const blamesEtcd =
    listening[0] !== undefined &&
    listening[0].ageSeconds! < line.ageSeconds! &&
    /^https:\/\/127\.0\.0\.1:2379$/.test(url);
  const wrong = blamesEtcd ? listening[0]! : line;
  host.report({
    link: isTls ? "certificates" : blamesEtcd ? "etcd" : "api-server",
    id: isTls ? "certificate-rejected" : "etcd-unreachable",
    summary: isTls
      ? `The API server's TLS connection to etcd at ${url} fails.`
      : `etcd works, but not at ${url}, which is the API server's --etcd-servers.`,
    place: placeOf(wrong),
    evidence: [line, ...listening, evidence],
    affects: [server.name],
    fix: editAndApply(
      blamesEtcd ? etcd! : server,
      wrong,
      isTls
        ? "give --etcd-cafile, --etcd-certfile and --etcd-keyfile the files of etcd's CA."
        : "make --etcd-servers one of etcd's --listen-client-urls.",
    ),
  });
}

function checkTokenKeys(host: ExaminedHost, server: Component): void {
  const answers = serverAnswers(host, "token-keys").filter(works);
  const idsOf = (answer: Answer): string[] => listAt(jsonOf(answer), "keys").map((key) => textAt(key, "kid"));
  const own = answers.find((one) => isOwnServer(host, one));
  const others = answers.filter((one) => !isOwnServer(host, one));
  const differing = others.filter((other) => own !== undefined && !idsOf(other).some((id) => idsOf(own).includes(id)));
  if (differing.length === 0) return;
  const file = server.pathOf("service-account-key-file") ?? "its key";
  const isElsewhere = differing.length < others.length;
  const hosts = differing.map(({ target }) => addressOf(target).host).join(", ");
  host.report({
    link: "certificates",
    id: "service-account-key-differs",
    summary: `This API server and that of ${hosts} have different service account keys, so each rejects the other's tokens.`,
    place: isElsewhere ? `${file} on ${hosts}` : file,
    evidence: [
      host.facts.about(file, "This is the key of this host."),
      ...[own!, ...differing].map((one) => ({ ...one.evidence, text: `Its keys are ${idsOf(one).join(", ")}.` })),
    ],
    ...(isElsewhere && { isElsewhere }),
    fix: isElsewhere
      ? [examineOther(hosts)]
      : [
          step(
            `Keep a copy of ${file} and its private key, and replace both with the files that the other control-plane hosts have.`,
          ),
          ...restart(...host.all("kube-apiserver", "kube-controller-manager")),
        ],
  });
}

function checkSecrets(host: ExaminedHost, server: Component): void {
  const failed = serverAnswers(host, "secrets").filter(({ body }) => UNDECRYPTABLE.test(body));
  const own = failed.find((one) => isOwnServer(host, one));
  const hosts = failed.map(({ target }) => addressOf(target).host).join(", ");
  if (own !== undefined) reportSecrets(host, server, "The API server cannot decrypt some of the stored Secrets.", own);
  else if (failed.length > 0)
    reportSecrets(
      host,
      server,
      `This API server reads Secrets that the API servers of ${hosts} cannot decrypt: their encryption configurations differ.`,
      failed[0]!,
    );
}

function reportSecrets(
  host: ExaminedHost,
  server: Component,
  summary: string,
  { evidence }: Pick<Answer, "evidence">,
): void {
  const line = server.lineOf(ENCRYPTION);
  const { fix, ...advice } = adviceWithoutLog("secrets-undecryptable", { platform: host.platform });
  host.report({
    link: "api-server",
    id: "secrets-undecryptable",
    summary,
    place: server.pathOf(ENCRYPTION) ?? placeOf(line),
    evidence: [line, evidence],
    affects: [server.name],
    fix,
    advice: { ...advice, members: [] },
  });
}

function checkAdmin(host: ExaminedHost): void {
  const answer = Kubeconfig.at(host.facts, ADMIN_CONF)?.answer;
  if (answer?.failure !== "forbidden" || host.findings.some(({ link }) => link === "etcd")) return;
  const server = host.get("kube-apiserver")!;
  const hasRbac = server.setting("authorization-mode")?.split(",").includes("RBAC") ?? true;
  const line = server.lineOf("authorization-mode");
  host.report({
    link: "api-server",
    id: "client-forbidden",
    summary: hasRbac
      ? `The API server forbids requests with ${ADMIN_CONF}, whose permissions come from the ClusterRoleBinding kubeadm:cluster-admins.`
      : "The API server does not use RBAC, so it forbids the requests of administrators and controllers.",
    place: hasRbac ? "clusterrolebinding kubeadm:cluster-admins" : placeOf(line),
    evidence: [...(hasRbac ? [] : [line]), answer.evidence],
    fix: hasRbac
      ? [
          step(
            "On the host that ran `kubeadm init`, create the binding again. Its super-admin.conf needs no binding.",
            "kubectl --kubeconfig /etc/kubernetes/super-admin.conf create clusterrolebinding kubeadm:cluster-admins --clusterrole cluster-admin --group kubeadm:cluster-admins",
          ),
        ]
      : editAndApply(server, line, "set it to Node,RBAC."),
  });
}

function checkWebhooks(host: ExaminedHost): void {
  const { facts } = host;
  if (facts.seen.first("endpoints")?.status !== 0) return;
  const ready = facts.rows("endpoints").flatMap(([service, states = ""]) => (states.includes("true") ? service! : []));
  for (const [kind = "", name = "", hooks = ""] of facts.rows("webhooks")) {
    const services = hooks.split(" ").flatMap((hook) => /^Fail:(.+\/.+)$/.exec(hook)?.[1] ?? []);
    const service = services.find((one) => !ready.includes(one));
    if (service === undefined) continue;
    const object = `${quote(kind.toLowerCase())} ${quote(name)}`;
    host.report({
      link: "api-server",
      id: "webhook-unavailable",
      summary: `The API server refuses the requests that the webhook ${name} must admit, because its Service ${service} has no ready endpoint.`,
      place: object,
      evidence: [{ file: object, text: `Its failurePolicy is Fail, and its Service is ${service}.` }],
      fix: [
        step(
          "Repair the pods of that Service. If the webhook blocks its own pods, exempt their namespace in its namespaceSelector.",
        ),
        step(
          "Only if the add-on was removed for good, keep a copy of the configuration, and delete it.",
          `kubectl get ${object} -o yaml > ${asideOf(`${name}.yaml`)} && kubectl delete ${object}`,
        ),
      ],
    });
  }
}

/** `kubectl logs` and `kubectl exec` need this connection. */
function checkWayToKubelet(host: ExaminedHost, server: Component): void {
  const [answer] = serverAnswers(host, "to-kubelet");
  const kubelet = host.get("kubelet");
  const text = answer?.evidence.text ?? "";
  const isRefused = answer?.failure === "unauthorized" || (answer?.failure === "forbidden" && text.includes("user="));
  if (kubelet?.state !== "working" || host.findings.length > 0 || !(isRefused || /dial tcp|x509|tls: /.test(text)))
    return;
  const ofServer = /lookup|no preferred/.test(text)
    ? "kubelet-preferred-address-types"
    : /x509/.test(text)
      ? "kubelet-certificate-authority"
      : isRefused && !server.flags.has("kubelet-client-certificate")
        ? "kubelet-client-certificate"
        : undefined;
  const line = ofServer
    ? server.lineOf(ofServer)
    : isRefused
      ? kubelet.lineOf("client-ca-file", "authentication.x509.clientCAFile")
      : kubelet.lineOf("address", "address");
  host.report({
    link: ofServer ? "api-server" : "kubelet",
    id: "kubelet-unreachable",
    summary: `The API server's requests to this host's kubelet ${isRefused ? "are refused" : "fail"}, and so do \`kubectl logs\` and \`kubectl exec\`.`,
    place: placeOf(line),
    evidence: [answer!.evidence, line],
    fix: editAndApply(ofServer ? server : kubelet, line, "compare it with the same file on a host that works."),
  });
}
