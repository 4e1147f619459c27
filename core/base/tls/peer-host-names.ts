/** Checks a peer's address against the SANs of its certificate, resolving DNS names (listener_tls.go, checkCertSAN). */
import { type HostAddressBook, plainAddressBook } from "../platform/address-book.ts";
import { lookup, reverse } from "../platform/confinement/dns.ts";
import { type CertificateNames, hostnameProblem } from "./certificate-names.ts";

/**
 * @param among queries DNS
 * @returns undefined if the address matches; otherwise etcd's error message
 */
export async function hostProblem(
  names: CertificateNames,
  remoteAddress: string,
  book: HostAddressBook = plainAddressBook,
  among = isAmong,
): Promise<string | undefined> {
  const { dnsNames, ipAddresses } = names;
  if (ipAddresses.length === 0 && dnsNames.length === 0) return undefined;
  const address = /^::ffff:([\d.]+)$/i.exec(remoteAddress)?.[1] ?? remoteAddress;
  if (namesInLab(address, book).some((name) => hostnameProblem(names, name) === undefined)) return undefined;
  if (ipAddresses.length > 0) {
    const problem = hostnameProblem(names, address);
    if (problem === undefined) return undefined;
    if (dnsNames.length === 0) return problem;
  }
  const { found, error } = await among(address, dnsNames, book);
  if (found) return undefined;
  return `tls: ${JSON.stringify(address)} does not match any of DNSNames [${dnsNames.map((name) => JSON.stringify(name)).join(" ")}]${error === undefined ? "" : ` (${error})`}`;
}

/** All lab hosts dial from 127.0.0.1, so a connection from that address may come from any of them. */
function namesInLab(address: string, book: HostAddressBook): readonly string[] {
  return (
    book.names?.all().filter((host) => address === "127.0.0.1" || book.resolve({ host, port: 0 }).host === address) ??
    []
  );
}

async function isAmong(
  address: string,
  dnsNames: readonly string[],
  book: HostAddressBook,
): Promise<{ readonly found: boolean; readonly error: string | undefined }> {
  const wildcards = dnsNames.filter((name) => name.startsWith("*.")).map((name) => name.slice(1));
  const names = dnsNames.filter((name) => !name.startsWith("*."));
  let error: string | undefined;
  // forward lookups first: they need no reverse zone, which many systems lack
  for (const name of names) {
    try {
      if ((await lookup(name, book)).some((one) => one.address === address)) return { found: true, error: undefined };
    } catch (failure) {
      error = `lookup ${name}: ${(failure as NodeJS.ErrnoException).code === "ENOTFOUND" ? "no such host" : (failure as Error).message}`;
    }
  }
  try {
    for (const name of (await reverse(address, book)).map((one) => one.replace(/\.$/, ""))) {
      if (names.includes(name) || wildcards.some((wildcard) => name.endsWith(wildcard)))
        return { found: true, error: undefined };
    }
  } catch (failure) {
    error ??= `lookup ${address}: ${(failure as NodeJS.ErrnoException).code === "ENOTFOUND" ? "no such host" : (failure as Error).message}`;
  }
  return { found: false, error };
}
