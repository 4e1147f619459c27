/** What a lab is opened with. */
import type { Clock } from "../../base/platform/clock.ts";
import type { SpawnMember } from "../../hosts/member/member-process.ts";
import type { Program } from "../../programs/program.ts";
import type { LabShape } from "../../contract/labs.ts";
import type { PublishedPort } from "../published-ports.ts";

export interface LabOptions {
  readonly folder: string;
  readonly name: string;
  /** the lab's id in the library; absent: it belongs to none */
  readonly id?: string;
  /** hosts of a new lab; a lab that exists has as many as it has */
  readonly members: number;
  /** of a new lab; absent: all hosts vote, in plaintext */
  readonly shape?: LabShape;
  /**
   * of a new lab: how many of its hosts form the cluster, those that come first. The others are spare: etcd is there, but belongs to no cluster and
   * is not enabled. Absent: all
   */
  readonly founders?: number;
  /** blocks of addresses (127.0.L.x) that other labs have, which may not run just now */
  readonly otherBlocks?: ReadonlySet<number>;
  /** its URLs have to work as they are written: they are for programs that ask no address book */
  readonly literalAddresses?: boolean;
  /** ports of this machine that are to lead to its hosts, while it is open */
  readonly published?: readonly PublishedPort[];
  /** told of every command line of every shell of the lab */
  readonly onCommand?: (host: string, line: string, status: number, tookMs: number) => void;
  readonly version: string;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  /** dist/bin/etcd, or any etcd */
  readonly etcdProgram: string;
  /** absent: the one that lies beside etcdProgram */
  readonly kubeApiserverProgram?: string;
  /** etcdctl and etcdutl for the shell */
  readonly programs: Readonly<Record<string, Program>>;
}
