/** Reads a user's snapshot, database or archive, however damaged. */

// Errors, progress and cancellation.
export { BackupError, isSystemError } from "./backup-error.ts";
export { checkpoint, type Task } from "./task.ts";

// An input with its open database.
export { type BackupSource, closeSource, openSource, withName } from "./source.ts";
export {
  type BackupInput,
  type InputOptions,
  looksLikeBackup,
  openInput,
  readInput,
  withTemporaryFiles,
} from "./input/index.ts";
export { removeAbandonedCopies, TemporaryFiles } from "./input/temporary-files.ts";
export { explain, listNames, type Obstacle } from "./input/explanations.ts";
export { staticResourcesPath } from "./input/static-resources.ts";

// Finding the members' files in a directory or an archive.
export { joinWalDirectories, layoutOf, type MemberFiles } from "./member-files.ts";
export { dataDirectoryAt, DEPTH_MAX, ENTRIES_MAX } from "./input/directory.ts";
export { checkFileCount, FILES_MAX, groupMembers, isMemberFile, membersInDirectory } from "./input/members.ts";
export { Search, type SearchOptions } from "./input/search.ts";

// Streams and containers, in which logs come too.
export { type ArchiveEntry, type Chunks, PeekableChunks, readRange, type RegularFile } from "./input/chunks.ts";
export { type Format, formatOf, HEAD_BYTES } from "./input/formats.ts";
export { inflate } from "./input/inflate.ts";
export { readPipe } from "./input/pipe.ts";
export { tarEntries } from "./input/tar.ts";
export { zipEntries } from "./input/zip.ts";
export { decompressZstd } from "./input/zstd.ts";

// A database and its records.
export { type BackupDatabase, openDatabase } from "./database/index.ts";
export { type BucketEntries, type EtcdMetadata, readMetadata, type StoredMember } from "./database/metadata.ts";
export { Names, RecordIndex, type StoredRecord } from "./database/record-index.ts";
export {
  encodingOf,
  isEncrypted,
  isKubernetesEncoding,
  isUnknown,
  keyText,
  UNKNOWN,
  UNKNOWN_OR_ABSENT,
} from "./database/read-record.ts";
export { type Digest, digestOf } from "./database/digest.ts";
export { encodePartialMark, type PartialMark, readPartialMark } from "./database/partial-mark.ts";
export { ClusterKeys } from "./cluster-keys.ts";

// Its pages and trees.
export { PageFile } from "./database/page-file.ts";
export { bucketEntries, bucketRoots, type DatabaseDamage } from "./database/scan.ts";
export { type KeyRange, type TreeRoot, treeRootOf, TreeWalk } from "./database/tree-walk.ts";
