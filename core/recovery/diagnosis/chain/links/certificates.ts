/** Certificates and kubeconfigs: their form, dates, keys, CAs and names. */
import type { X509Certificate } from "node:crypto";
import { hostnameProblem, namesOf } from "../../../../base/tls/certificate-names.ts";
import { pathToAuthority } from "../../../../base/tls/chain-problem.ts";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { step } from "../../../procedures/index.ts";
import { addressOf, webAnswer } from "../model/answers.ts";
import type { Component, ComponentName } from "../model/component.ts";
import {
  type ExaminedHost,
  type Finding,
  type LinkCheck,
  notChecked,
  waitingFor,
  working,
} from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { certificatesAt, publicKeysAt } from "../model/pem.ts";
import { endpointKubeconfig, isOwnServer, serverAnswers } from "./clients.ts";
import { type Credential, credentialsOf, kubeconfigsOf, type Use } from "./credentials.ts";
import { edit, editAndApply, restart, restartOf } from "./fixes.ts";
import { renewal } from "./renewal.ts";

const WARNING_DAYS = 14;
const DAY_MS = 86_400_000;

export const checkCertificates: LinkCheck = (host) => {
  const { credentials, authorities } = credentialsOf(host);
  const kubeconfigs = kubeconfigsOf(host);
  if (credentials.length + authorities.length + kubeconfigs.length === 0) return undefined;
  // Every certificate can look expired then.
  if (host.findings.some(({ id }) => id === "clock-drift")) return waitingFor("host");
  for (const { kubeconfig, owner } of kubeconfigs) {
    const { file, parsed, server } = kubeconfig;
    if (server !== "" && kubeconfig.user !== undefined) continue;
    const reason = parsed.error || "its current context does not name a cluster and a user of that file";
    const line = kubeconfig.lineOf("current-context");
    report(host, [owner], {
      id: "kubeconfig-invalid",
      summary: `${file} is not a valid kubeconfig: ${reason}`,
      place: parsed.error ? file : placeOf(line),
      evidence: [line],
      fix: [edit(line, "correct it, or put it back from a backup."), ...restartOf(owner)],
    });
  }
  for (const use of authorities) checkDates(host, use, true);
  for (const credential of credentials) {
    checkDates(host, credential, false);
    checkKey(host, credential);
  }
  checkSigners(host, credentials);
  checkNames(host, credentials);
  checkPeerName(host, credentials);
  checkTokenKey(host);
  const isUnread = credentials.some(({ key }) => key !== undefined && host.facts.seen.all("public-key").length === 0);
  return isUnread ? notChecked("no openssl for the keys") : working("");
};

const unreadableId = (owner: Component | undefined): string =>
  owner?.name === "etcd" ? "certificate-unreadable" : "component-certificate-unreadable";
const day = (time: Date): string => `${time.toISOString().slice(0, 16).replace("T", " ")} UTC`;

function report(host: ExaminedHost, owners: readonly (Component | undefined)[], finding: Omit<Finding, "link">): void {
  const affects: ComponentName[] = owners.flatMap((owner) => owner?.name ?? []);
  host.report({ link: "certificates", affects, ...finding });
}

function described(host: ExaminedHost, file: string, certificate: X509Certificate): Evidence {
  const [subject, issuer] = [certificate.subject, certificate.issuer].map((name) =>
    (name ?? "").replaceAll("\n", ", "),
  );
  return host.facts.about(
    file,
    `${subject}, issued by ${issuer}, valid from ${day(certificate.validFromDate)} to ${day(certificate.validToDate)}`,
  );
}

function checkDates(host: ExaminedHost, use: Use, isAuthority: boolean): void {
  const { file, line, certificates, owner } = use;
  const { now } = host.facts;
  // A bundle can keep a CA that has expired beside its successor.
  const certificate = isAuthority
    ? certificates.toSorted((a, b) => +b.validToDate - +a.validToDate)[0]
    : certificates[0];
  if (certificate === undefined)
    return report(host, [owner], {
      id: unreadableId(owner),
      summary: `${file} has no valid certificate.`,
      place: file,
      evidence: [line, host.facts.about(file, `It has ${host.facts.paths.get(file)?.bytes ?? 0} bytes.`)],
      ...(owner && { atStart: true }),
      fix: [
        step(
          `If the setting names the right file, put ${file} back from a backup, or issue it again. A CA is the same on every control-plane host.`,
        ),
        ...restartOf(owner),
      ],
    });
  const [from, to] = [+certificate.validFromDate, +certificate.validToDate];
  const what =
    file.endsWith(".crt") || file.endsWith(".pem")
      ? `The certificate ${file}`
      : `The ${isAuthority ? "CA" : "client certificate"} in ${file}`;
  const common = { place: file, evidence: [described(host, file, certificate), line] };
  if (from > now + 60_000)
    report(host, [owner], {
      ...common,
      id: "certificate-not-yet-valid",
      summary: `${what} is valid only from ${day(certificate.validFromDate)}, so a clock is or was wrong.`,
      fix: [step("Check this host's clock. If it is right, issue the certificate again.", "date -u")],
    });
  else if (to < now) {
    const id =
      owner?.name === "kubelet"
        ? "kubelet-certificate-expired"
        : owner?.name === "etcd" || /etcd/.test(file)
          ? "certificate-expired"
          : owner?.name === "kube-apiserver"
            ? "api-certificate-expired"
            : "client-certificate-expired";
    const check = step("Check that this host's clock is right.", "date -u");
    const fix = isAuthority
      ? [
          check,
          step(
            "A CA cannot be renewed by kubeadm. Follow https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/",
          ),
        ]
      : [check, ...renewal(host, use)];
    report(host, [owner], { ...common, id, summary: `${what} expired on ${day(certificate.validToDate)}.`, fix });
  } else if (to - now < WARNING_DAYS * DAY_MS && owner?.name !== "kubelet")
    host.warn(`${what} expires on ${day(certificate.validToDate)}.`);
}

function checkKey(host: ExaminedHost, credential: Credential): void {
  const {
    file,
    line,
    key,
    owner,
    certificates: [certificate],
  } = credential;
  if (key === undefined || certificate === undefined || host.facts.seen.all("public-key").length === 0) return;
  if (key.half?.equals(certificate.publicKey) === true) return;
  report(host, [owner], {
    id: unreadableId(owner),
    summary:
      key.half === undefined
        ? `${key.file} has no valid private key.`
        : `The key in ${key.file} does not belong to the certificate in ${file}.`,
    place: key.file,
    evidence: [host.facts.about(key.file, "This is the key."), described(host, file, certificate), line],
    ...(owner && { atStart: true }),
    fix: certificate.ca
      ? [step(`Copy ${file} and ${key.file} from another control-plane host, or from a backup.`), ...restartOf(owner)]
      : renewal(host, credential),
  });
}

const isSigned = ({ certificates }: Use, authorities: readonly X509Certificate[] = []): boolean =>
  pathToAuthority(certificates, authorities) !== undefined;

/** The certificate, the setting that names the CA, or the CA's file can be wrong. The host's other files show which. */
function checkSigners(host: ExaminedHost, credentials: readonly Credential[]): void {
  const { facts } = host;
  const readable = credentials.filter(({ certificates }) => certificates.length > 0);
  const checkers = new Set(
    readable.flatMap((one) => one.checkers).filter(({ certificates }) => certificates.length > 0),
  );
  const changedAt = (file: string): number => facts.paths.get(file)?.changedAt ?? 0;
  for (const checker of checkers) {
    const checked = readable.filter((one) => one.checkers.includes(checker));
    const refused = checked.filter((one) => !isSigned(one, checker.certificates));
    const [first] = refused;
    if (first === undefined) continue;
    const evidenceOf = ({ file, certificates }: Use): Evidence[] => [
      checker.line,
      described(host, checker.file, checker.certificates[0]!),
      described(host, file, certificates[0]!),
    ];
    const isNewest = changedAt(first.file) > Math.max(changedAt(checker.file), changedAt(checker.line.file));
    if (refused.length < checked.length || (refused.length === 1 && isNewest)) {
      for (const one of refused)
        report(
          host,
          [one.owner, checker.owner].filter((owner) => owner?.state !== "working" || owner === one.owner),
          {
            id: "certificate-rejected",
            summary: `The certificate in ${one.file} is not signed by the CA in use, which is in ${checker.file}.`,
            place: one.file,
            evidence: evidenceOf(one).toReversed(),
            fix: one.certificates[0]!.ca
              ? [
                  edit(facts.about(one.file, ""), "replace it and its key with those of another control-plane host."),
                  ...restartOf(one.owner),
                ]
              : renewal(host, one),
          },
        );
      continue;
    }
    const files = facts.seen.all("pem").map(({ title }) => title[1]!);
    const signer = files.find((path) =>
      refused.every((one) =>
        isSigned(
          one,
          certificatesAt(facts, path)?.filter(({ ca }) => ca),
        ),
      ),
    );
    const owners = [checker.owner, ...refused.map(({ owner }) => owner)];
    const common = { id: "certificate-rejected", evidence: evidenceOf(first) };
    if (signer !== undefined && checker.owner !== undefined && checker.file !== checker.line.file)
      report(host, owners, {
        ...common,
        summary: `${checker.owner.title} trusts ${checker.file}, but the CA of the certificates that it must accept is ${signer}.`,
        place: placeOf(checker.line),
        fix: editAndApply(checker.owner, checker.line, `name ${signer} in that setting.`),
      });
    else {
      const readers = [...checkers].filter(({ file }) => file === checker.file).map(({ owner }) => owner);
      const source = signer ?? "another control-plane host or a backup";
      report(host, owners, {
        ...common,
        summary: `${checker.file} has the wrong CA: it did not sign ${first.file}.`,
        place: checker.file,
        fix: [edit(facts.about(checker.file, ""), `give it the right CA, from ${source}.`), ...restartOf(...readers)],
      });
    }
  }
}

/** Only if a client has rejected the name, because a proxy can show clients another certificate. */
function checkNames(host: ExaminedHost, credentials: readonly Credential[]): void {
  const kubeconfigs = kubeconfigsOf(host).map(({ kubeconfig }) => kubeconfig);
  const attempts = [
    ...serverAnswers(host)
      .filter((one) => isOwnServer(host, one))
      .map((answer) => ({ answer, url: endpointKubeconfig(host)?.server ?? "", flag: "tls-cert-file" })),
    ...kubeconfigs
      .filter(({ server }) => host.facts.isOwnAddress(addressOf(server).host))
      .map(({ answer, server }) => ({ answer, url: server, flag: "tls-cert-file" })),
    ...host.facts.seen
      .all("store")
      .map(webAnswer)
      .map((answer) => ({ answer, url: answer.target, flag: "cert-file" })),
  ];
  for (const { answer, url, flag } of attempts) {
    const name = addressOf(url).host;
    const owner = host.get(flag === "cert-file" ? "etcd" : "kube-apiserver");
    const credential = credentials.find(({ file }) => file === owner?.pathOf(flag));
    const problem = credential?.certificates[0] && hostnameProblem(namesOf(credential.certificates[0]), name);
    if (
      problem === undefined ||
      answer?.failure !== "certificate" ||
      !/is valid for|not valid for|IP SANs|subject name/.test(answer.evidence.text)
    )
      continue;
    const { file, line } = credential!;
    const how =
      host.isKubeadm && flag === "tls-cert-file"
        ? " With kubeadm, move the certificate and its key aside, and run `kubeadm init phase certs apiserver` with this host's --apiserver-advertise-address, and the cluster's --control-plane-endpoint, --service-cidr and --apiserver-cert-extra-sans. A renewal keeps the old names."
        : "";
    report(host, flag === "cert-file" ? [host.get("kube-apiserver")] : [], {
      id: "certificate-name-mismatch",
      summary: `The certificate ${file} is not valid for ${name}, the address that its clients use.`,
      place: file,
      evidence: [host.facts.about(file, problem), line, answer.evidence],
      fix: [step(`Issue the certificate again, with ${name} among its names.${how}`), ...restartOf(owner)],
    });
  }
}

/** Only the other members see that certificate, so this host has no request that shows a wrong name. */
function checkPeerName(host: ExaminedHost, credentials: readonly Credential[]): void {
  const etcd = host.get("etcd");
  const url = etcd?.setting("initial-advertise-peer-urls") ?? "";
  const credential = credentials.find(({ file }) => file === etcd?.pathOf("peer-cert-file"));
  const { host: name } = addressOf(url);
  const problem = credential?.certificates[0] && hostnameProblem(namesOf(credential.certificates[0]), name);
  if (problem === undefined || !url.startsWith("https:") || !host.facts.isOwnAddress(name)) return;
  const { file, line } = credential!;
  report(host, [etcd], {
    id: "certificate-name-mismatch",
    summary: `The certificate ${file} is not valid for ${name}, the address that the other members use.`,
    place: file,
    evidence: [host.facts.about(file, problem), line],
    atStart: true,
    fix: [
      step(`Issue the certificate again, with ${name} among its names. A renewal keeps the old names.`),
      ...restartOf(etcd),
    ],
  });
}

function checkTokenKey(host: ExaminedHost): void {
  const server = host.get("kube-apiserver");
  const [signing, checking] = ["service-account-signing-key-file", "service-account-key-file"].map((flag) =>
    server?.pathOf(flag),
  );
  if (
    signing === undefined ||
    checking === undefined ||
    host.facts.linesWith(server!.files, /--service-account-key-file/).length > 1
  )
    return;
  const [[half], keys] = [publicKeysAt(host.facts, signing), publicKeysAt(host.facts, checking)];
  if (half === undefined || keys.length === 0 || keys.some((key) => key.equals(half))) return;
  report(host, [], {
    id: "service-account-key-differs",
    summary: `The API server signs tokens with ${signing}, but ${checking} does not have the public half of that key.`,
    place: signing,
    evidence: [host.facts.about(signing, "This key signs."), host.facts.about(checking, "This key verifies.")],
    fix: [
      step("Keep a copy of both files, and replace them with those of another control-plane host, or of a backup."),
      ...restart(...host.all("kube-apiserver", "kube-controller-manager")),
    ],
  });
}
