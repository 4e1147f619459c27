import type { Platform } from "../../../contract/diagnosis/platforms.ts";

/** One etcd on a host. Paths are the host's, not those in a container. */
export interface Installation {
  /** what shows it, such as "the manifest /etc/kubernetes/manifests/etcd.yaml" */
  readonly from: string;
  /** whether something on the host is set up to run it, or runs it */
  readonly isActive: boolean;
  /** only if `from` leaves no doubt */
  readonly platform?: Platform | undefined;
  readonly data: string;
  /** only if it is not `member/wal` */
  readonly wal?: string | undefined;
  /** files, or directories of them */
  readonly logs: readonly string[];
  /** whose journal has its log */
  readonly unit?: string | undefined;
  /** for the report */
  readonly note?: string | undefined;
}
