/** Advice for certificates. A rejected handshake is logged on both sides, so the log rarely shows whose certificate it is. */
import { argument } from "../../findings/index.ts";
import type { Facts } from "../logs/facts.ts";
import { proceduresFor, requestStep, type Situation } from "../../procedures/index.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { type Adviser, checkFilesAndStart, copyFirst, harmless, onHost, step } from "./common.ts";

const KEEP_TLS = "Do not turn off TLS or client certificates: anyone could then read and change all keys.";
const BOTH_SIDES = "Do that on every member, and for the certificates of clients such as the API server.";

const check = (situation: Situation, text: string): FixStep => requestStep(situation, "self", text, "cluster-health");

const restart = (situation: Situation): FixStep[] => [
  ...copyFirst(situation),
  check(situation, "Restart what uses the new certificates, one member at a time, and check the result."),
];

function show({ peerCertificate, serverCertificate }: Facts, options: string): string {
  const files = [...new Set([peerCertificate ?? [], serverCertificate ?? []].flat())];
  return (files.length > 0 ? files : ["CERTIFICATE"])
    .map((file) => `openssl x509 -in ${argument(file)} -noout -subject ${options}`)
    .join("\n");
}

export const TLS_ADVICE = {
  "certificate-expired": ({ facts, situation }) =>
    harmless(
      "expired-certificates",
      [
        onHost(
          situation,
          `Check the clock, and find the certificate that has expired. ${BOTH_SIDES} It can also be the CA's.`,
          `date -u\n${show(facts, "-dates")}`,
        ),
        ...proceduresFor(situation).renewCertificates(situation),
        check(situation, "Check the result."),
      ],
      "Do not copy one host's new certificates to the others: each must list its own addresses.",
      KEEP_TLS,
    ),
  "certificate-not-yet-valid": ({ facts, situation }) =>
    harmless(
      "expired-certificates",
      [
        onHost(
          situation,
          `Compare the clock with the certificates' dates. ${BOTH_SIDES}`,
          `date -u\n${show(facts, "-dates")}`,
        ),
        step("Correct the clock. If it was wrong when the certificate was issued, issue that again."),
      ],
      KEEP_TLS,
    ),
  "certificate-name-mismatch": ({ facts, situation }) =>
    harmless(
      "ha-with-tls",
      [
        onHost(
          situation,
          "On each member, compare the names in its certificates with the address in the error.",
          show(facts, "-ext subjectAltName"),
        ),
        step(
          "Issue each member a certificate with its own names and addresses, including the address that its connections come from.",
        ),
        ...restart(situation),
      ],
      "Do not just renew it with kubeadm, which keeps the names of the old certificate.",
      KEEP_TLS,
    ),
  "certificate-rejected": ({ facts, situation }) =>
    harmless(
      "ha-with-tls",
      [
        step(
          '"remote error" means that the other side rejected this one. Its log has the reason, so diagnose that too.',
        ),
        onHost(
          situation,
          `Check the issuer, dates, names and usages. ${BOTH_SIDES}`,
          show(facts, "-issuer -dates -ext subjectAltName,extendedKeyUsage"),
        ),
        step(
          "Give each side a valid certificate from a CA that the other trusts (--trusted-ca-file, --peer-trusted-ca-file). A member's certificates need both server and client authentication.",
        ),
        ...restart(situation),
      ],
      KEEP_TLS,
    ),
  "tls-mismatch": () =>
    harmless(
      "ha-with-tls",
      [
        step(
          "Find the client, probe or member at the address in the error, and give its URL the scheme that etcd listens with.",
        ),
        step("Peer URLs are stored in the cluster, so new flags do not change them: use etcd's `member update`."),
      ],
      KEEP_TLS,
    ),
  "certificate-unreadable": ({ situation }) =>
    harmless(
      "ha-with-tls",
      [
        step(
          "Check that the files of etcd's TLS flags exist, also inside its container, that its user can read them, and that each key belongs to its certificate.",
        ),
        ...checkFilesAndStart(situation),
      ],
      KEEP_TLS,
    ),
} satisfies Record<string, Adviser>;
