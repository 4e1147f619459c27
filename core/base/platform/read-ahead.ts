/** Yields the same items, but requests the next one before the current one is processed, so that disk reads overlap. */
export async function* readAhead<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
  const source = items[Symbol.asyncIterator]();
  let next = source.next();
  try {
    for (;;) {
      const { done, value } = await next;
      if (done === true) return;
      next = source.next();
      // a rejection is handled where it is awaited, which may never happen
      next.catch(() => undefined);
      yield value;
    }
  } finally {
    await source.return?.();
  }
}
