/**
 * Writes the shell script that puts keys into etcd. It uses `etcdctl txn`, which reads Go string literals from standard
 * input: unlike an argument, they can hold any bytes of any length, and do not appear in the list of processes.
 */
import { plural } from "../../../base/text/numbers.ts";

/** Well below etcd's defaults of 128 operations and 1.5 MiB for a request. */
const BATCH_KEYS_MAX = 100;
const BATCH_BYTES_MAX = 512 * 1024;

const ESCAPES = new Map([
  ['"', '\\"'],
  ["\\", "\\\\"],
  ["\n", "\\n"],
]);

export interface Put {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** @param count the number of `puts`, which are read only as the script is consumed */
export function* scriptOf(puts: Iterable<Put>, count: number): Generator<string> {
  const keys = plural(count, "key");
  yield `#!/bin/sh
# Puts ${keys} from a backup into etcd. It overwrites keys of the same name, and deletes nothing.
# Its arguments go to etcdctl, such as --endpoints and --cacert. The ETCDCTL_ variables work too.
stop() {
  echo "Stopped after $1 of ${keys}. The script can be run again." >&2
  echo "It cannot prompt for a password. If etcd needs one, set ETCDCTL_USER=NAME:PASSWORD." >&2
  exit 1
}
`;
  let done = 0;
  for (const batch of batches(puts, ({ key, value }) => key.length + value.length)) {
    const lines = batch.map(({ key, value }) => `put -- ${literal(key)} ${literal(value)}\n`);
    // The empty lines end the comparisons, the requests, and the requests for a failed comparison.
    yield `\netcdctl "$@" txn >/dev/null <<'END' || stop ${done}\n\n${lines.join("")}\n\nEND\n`;
    done += batch.length;
  }
  yield `\necho "Put ${keys}."\n`;
}

/** As many as fit in one transaction. */
export function* batches<T>(puts: Iterable<T>, bytesOf: (put: T) => number): Generator<readonly T[]> {
  let batch: T[] = [];
  let total = 0;
  for (const put of puts) {
    const bytes = bytesOf(put);
    if (batch.length === BATCH_KEYS_MAX || (batch.length > 0 && total + bytes > BATCH_BYTES_MAX)) {
      yield batch;
      [batch, total] = [[], 0];
    }
    batch.push(put);
    total += bytes;
  }
  if (batch.length > 0) yield batch;
}

/** Only printable ASCII, which no terminal, editor or locale changes. */
export function literal(bytes: Buffer): string {
  const escape = (byte: string): string =>
    ESCAPES.get(byte) ?? `\\x${byte.charCodeAt(0).toString(16).padStart(2, "0")}`;
  return `"${bytes.toString("latin1").replace(/[^ -~]|["\\]/g, escape)}"`;
}
