/** The same items, the next one asked for before this one is worked on: the disk reads meanwhile. */
export async function* ahead<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
  const source = items[Symbol.asyncIterator]();
  let next = source.next();
  try {
    for (;;) {
      const { done, value } = await next;
      if (done === true) return;
      next = source.next();
      // a failure is taken up where it is awaited, which may be never
      next.catch(() => undefined);
      yield value;
    }
  } finally {
    await source.return?.();
  }
}
