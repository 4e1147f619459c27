/** Reads the buckets other than `key`, and leaves out what etcd could not load. */
import { Role, User } from "../../../base/proto/gen/authpb.ts";
import { AlarmMember } from "../../../base/proto/gen/etcdserverpb.ts";
import { Lease } from "../../../base/proto/gen/leasepb.ts";
import type { BucketName } from "../../../etcd/backend/backend.ts";
import { leaseKey } from "../../../etcd/lease/lease.ts";
import { decodeMember } from "../../../etcd/membership/member.ts";
import { keyBytes } from "../../../etcd/mvcc/key-range.ts";
import { isRevision } from "../../../etcd/mvcc/revision.ts";
import { type BucketEntries, bucketEntries, type TreeRoot, type TreeWalk } from "../../etcd-files/index.ts";

export interface Buckets {
  readonly entries: ReadonlyMap<BucketName, BucketEntries>;
  /** those that may lack entries, or have outdated ones */
  readonly damaged: ReadonlySet<BucketName>;
  /** those with pages of their own, which can be stale while the list of buckets is not */
  readonly paged: ReadonlySet<BucketName>;
}

type Validator = (key: string, value: Buffer) => boolean;

const MEMBER_ID = /^[0-9a-f]{1,16}$/;
const VERSION = /^\d+\.\d+\.\d+/;

/** A bucket's root page may be a stale page of another bucket, so each entry must look like one of its own. */
const VALIDATORS = new Map<BucketName, Validator>([
  ["alarm", (key) => AlarmMember.decode(keyBytes(key)).alarm > 0],
  ["auth", isAuthEntry],
  ["authRoles", (key, value) => Role.decode(value).name.equals(keyBytes(key))],
  ["authUsers", (key, value) => User.decode(value).name.equals(keyBytes(key))],
  ["cluster", (key, value) => (key === "downgrade" ? isJson(value) : VERSION.test(value.toString()))],
  ["lease", (key, value) => leaseKey(Lease.decode(value).ID).equals(keyBytes(key))],
  ["members", (key, value) => decodeMember(value).id.toString(16) === key],
  ["members_removed", (key) => MEMBER_ID.test(key)],
  ["meta", isMetaEntry],
]);

/** Every release creates these when it starts, so a missing one has a damaged name. */
const ALWAYS_CREATED: readonly BucketName[] = ["auth", "authRoles", "authUsers", "lease"];

export const OTHER_BUCKETS: ReadonlySet<BucketName> = new Set(VALIDATORS.keys());
/** For a database whose list of buckets is lost. */
export const NO_BUCKETS: Buckets = { entries: new Map(), damaged: OTHER_BUCKETS, paged: new Set() };

export function readBuckets(walk: TreeWalk, roots: ReadonlyMap<string, TreeRoot>): Buckets {
  const [entries, damaged, paged] = [
    new Map<BucketName, BucketEntries>(),
    new Set<BucketName>(),
    new Set<BucketName>(),
  ];
  const isListDamaged = walk.gaps.length > 0;
  for (const [name, validator] of VALIDATORS) {
    const root = roots.get(name);
    if (root === undefined) {
      if (isListDamaged || ALWAYS_CREATED.includes(name)) damaged.add(name);
      continue;
    }
    const gaps = walk.gaps.length;
    const all = [...bucketEntries(walk, name, root)];
    const valid = all.filter(([key, value]) => accepts(validator, key, value));
    entries.set(name, new Map(valid));
    if (valid.length < all.length || walk.gaps.length > gaps) damaged.add(name);
    if ("page" in root) paged.add(name);
  }
  return { entries, damaged, paged };
}

function accepts(validator: Validator, key: string, value: Buffer): boolean {
  try {
    return validator(key, value);
  } catch {
    return false;
  }
}

function isAuthEntry(key: string, value: Buffer): boolean {
  return key === "authEnabled" ? value.length === 1 && value[0]! <= 1 : key === "authRevision" && isNumber(value);
}

const isNumber = (value: Buffer): boolean =>
  value.length === 8 && Number.isSafeInteger(Number(value.readBigUInt64BE()));

function isMetaEntry(key: string, value: Buffer): boolean {
  if (key.endsWith("CompactRev")) return isRevision(value);
  if (key === "confState") return isJson(value);
  if (key === "storageVersion") return VERSION.test(value.toString());
  return /^\w+$/.test(key) && isNumber(value);
}

/** @throws SyntaxError */
function isJson(value: Buffer): boolean {
  return typeof JSON.parse(value.toString()) === "object";
}
