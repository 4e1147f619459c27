/**
 * Certificates of a lab that is opened again. What has ended, or will within a month, is made anew: by the same authority, with the same
 * names and the same key. Each file is replaced in one step, and the old one lies beside it by then: a program that is killed in the midst
 * leaves files that fit together, and the next opening does the rest.
 */
import { createPrivateKey, randomBytes, X509Certificate } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { replaceFile } from "../base/platform/node/replace-file.ts";
import { unlessInTheWay } from "../base/platform/node/in-the-way.ts";
import { Authority, validity } from "../base/tls/authority.ts";
import { datedCopy } from "../base/tls/dated-copy.ts";
import { signerOf } from "../base/tls/signed.ts";
import { AUTHORITY_DAYS, HOST_DAYS } from "./member/lab-pki.ts";
import type { HostFiles, JournalDesk } from "../userland/world.ts";

const SOON_MS = 30 * 86_400_000;
/** In the lab's folder, without .crt and .key. */
const AUTHORITIES = ["pki/ca", "pki/kubernetes/ca", "pki/kubernetes/front-proxy-ca"];
/** On hosts: those that `kubeadm init` makes. */
const KUBEADM_AUTHORITIES = [
  "/etc/kubernetes/pki/ca",
  "/etc/kubernetes/pki/etcd/ca",
  "/etc/kubernetes/pki/front-proxy-ca",
];
/** On hosts: where etcd, kubeadm and kubelets have certificates, and kubeconfigs with some in them. */
const FOLDERS = [
  "/etc/etcd/pki",
  "/etc/kubernetes/pki",
  "/etc/kubernetes/pki/etcd",
  "/etc/kubernetes",
  "/root/.kube",
  "/var/lib/kubelet/pki",
];
const FILES = /^(?:.+\.(?:crt|conf)|config|kubelet-(?:client|server)-current\.pem)$/;

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g;
/** in a kubeconfig, as base64 */
const EMBEDDED = /(?<=^\s*(?:client-certificate|certificate-authority)-data:\s*)[\w+/=]+/gm;

interface Renewed {
  readonly files: HostFiles;
  readonly journal: Pick<JournalDesk, "add">;
}

/** @param now wall ms */
export function renewCertificates(labFolder: string, hosts: readonly Renewed[], now: number): void {
  const authorities: Authority[] = [];
  const places = [
    ...AUTHORITIES.map((name) => join(labFolder, name)),
    ...hosts.flatMap(({ files }) =>
      KUBEADM_AUTHORITIES.flatMap((path) => unlessInTheWay(() => files.real(path)) ?? []),
    ),
  ];
  for (const path of places) authorities.push(...renewAuthority(path, authorities, now));
  // who has a copy of a certificate has one of the new one, too
  const known = new Map<string, string>();
  const certificate = (pem: string): string => {
    const made = known.get(pem) ?? renewedCertificate(pem, authorities, now);
    known.set(pem, made);
    return made;
  };
  const renewed = (text: string): string => text.replace(PEM, certificate).replace(EMBEDDED, embedded);
  const embedded = (data: string): string => {
    const before = Buffer.from(data, "base64").toString("latin1");
    const after = renewed(before);
    return after === before ? data : Buffer.from(after, "latin1").toString("base64");
  };
  for (const { files, journal } of hosts) {
    const changed = FOLDERS.flatMap((folder) => {
      const names = unlessInTheWay(() => filesIn(files.real(folder))) ?? [];
      return names.flatMap((name) =>
        replace(join(files.real(folder), name), renewed, now) ? [`${folder}/${name}`] : [],
      );
    });
    if (changed.length > 0)
      journal.add(
        "syslog",
        1,
        `certificates had ended, or were about to, and were renewed: ${changed.join(", ")}`,
        "quorum-lab",
      );
  }
}

/**
 * With its key, so that all it has signed stays good. None where there is none, where what is there does not fit together, or is a copy of one
 * that is `known`. One that another has signed, as a company's is, stays its business.
 */
function renewAuthority(path: string, known: readonly Authority[], now: number): Authority[] {
  const [file, keyFile] = [`${path}.crt`, `${path}.key`];
  // a host's link may lead anywhere
  if (![file, keyFile].every((name) => existsSync(name) && lstatSync(name).isFile())) return [];
  const key = readFileSync(keyFile, "latin1");
  try {
    const certificate = new X509Certificate(readFileSync(file));
    if (known.some((one) => one.issued(certificate))) return [];
    if (!certificate.checkPrivateKey(createPrivateKey(key)) || !certificate.verify(certificate.publicKey)) return [];
    signerOf(createPrivateKey(key));
  } catch {
    // no certificate, no key, or one of a kind that signs nothing here: whoever needs it says so
    return [];
  }
  replace(
    file,
    (text) => (endsSoon(new X509Certificate(text), now) ? again(text, text, key, AUTHORITY_DAYS, now) : text),
    now,
  );
  return [Authority.of(readFileSync(file, "latin1"), key)];
}

/** Links lead to a file that is found where it lies, or to one that is no matter of the lab. */
function filesIn(folder: string): string[] {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true }).filter(
    (entry) => entry.isFile() && FILES.test(entry.name),
  );
  return entries.map(({ name }) => name).sort();
}

/** @returns whether there was anything to change */
function replace(path: string, change: (text: string) => string, now: number): boolean {
  const before = readFileSync(path, "latin1");
  const after = change(before);
  if (after === before) return false;
  const beside = `${path}.before-${new Date(now).toISOString().slice(0, 10)}`;
  if (!existsSync(beside)) replaceFile(beside, Buffer.from(before, "latin1"), statSync(path).mode & 0o777);
  replaceFile(path, Buffer.from(after, "latin1"));
  return true;
}

function renewedCertificate(pem: string, authorities: readonly Authority[], now: number): string {
  let known: X509Certificate;
  try {
    known = new X509Certificate(pem);
  } catch {
    return pem;
  }
  const authority = endsSoon(known, now) ? authorities.find((one) => one.issued(known)) : undefined;
  // good for a while, or somebody else's, who may have a reason
  if (authority === undefined) return pem;
  // a host's copy of the authority itself
  if (known.subject === known.issuer) return authority.certificate;
  return again(pem, authority.certificate, authority.keyPem, HOST_DAYS, now);
}

function endsSoon(certificate: X509Certificate, now: number): boolean {
  return new Date(certificate.validTo).getTime() < now + SOON_MS;
}

/** All PEM. */
function again(certificate: string, authority: string, key: string, days: number, now: number): string {
  const [old, ca, caKey] = [certificate, authority, key].map((text) => Buffer.from(text, "latin1")) as [
    Buffer,
    Buffer,
    Buffer,
  ];
  return datedCopy(old, ca, caKey, validity(new Date(now), days), randomBytes(16)).toString("latin1");
}
