/** The CAs that a member trusts. etcd reads its CA file only at startup, but its certificates for every connection. */
import { readFileSync } from "../../base/platform/confinement/fs.ts";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { certificatesIn, isSignedBy } from "../../base/tls/chain-problem.ts";
import type { HostTree } from "../files/host-tree.ts";

/** Users can put anything at these paths, and reading a pipe or a huge file would block the lab. */
const BYTES_MAX = 2 ** 20;

export class MemberTrust {
  /** The CA file as it was at startup; "" if it could not be read. */
  readonly pem: string;
  /** By path. The lab asks before every request, so a file is read again only after it has changed. */
  private readonly known = new Map<string, { readonly changedAt: number | undefined; readonly isAccepted: boolean }>();

  constructor(
    private readonly tree: HostTree,
    caFile: string,
  ) {
    this.pem = this.read(caFile);
  }

  /** Whether one of the CAs signed a certificate in this file, which may hold a chain. Dates are not compared. */
  accepts(certFile: string): boolean {
    if (this.pem === "") return false;
    const changedAt = statAt(this.tree, certFile)?.ctimeMs;
    const known = this.known.get(certFile);
    if (known !== undefined && known.changedAt === changedAt) return known.isAccepted;
    const [chain, authorities] = [certificatesIn(this.read(certFile)), certificatesIn(this.pem)];
    const isAccepted = chain.some((one) => authorities.some((authority) => isSignedBy(one, authority)));
    // an empty file may be in the middle of a write, whose end can get the same timestamp
    if (chain.length > 0) this.known.set(certFile, { changedAt, isAccepted });
    return isAccepted;
  }

  private read(path: string): string {
    try {
      const stats = statAt(this.tree, path);
      return stats?.isFile() === true && stats.size <= BYTES_MAX ? readFileSync(this.tree.real(path), "latin1") : "";
    } catch {
      // etcd reports a file that it cannot read
      return "";
    }
  }
}
