/** Cancellation and progress of a long operation on a lab's files. */

export interface Progress {
  readonly signal?: AbortSignal;
  /** reports the bytes done so far; an import first calls it after the free-space check */
  readonly onProgress?: (done: number, total: number) => void;
}

/** @returns a function that reports further bytes of these files, and throws once the signal has aborted */
export function byteCounter(
  files: readonly { readonly size: number }[],
  { signal, onProgress }: Progress,
): (bytes: number) => void {
  const total = files.reduce((sum, { size }) => sum + size, 0);
  let done = 0;
  return (bytes) => {
    done += bytes;
    onProgress?.(done, total);
    signal?.throwIfAborted();
  };
}
