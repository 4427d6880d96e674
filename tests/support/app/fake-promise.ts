/** A promise that the test settles. */
export function createDeferred() {
  let resolve = (): void => undefined;
  let reject = (_error: Error): void => undefined;
  const promise = new Promise<void>((come, fail) => {
    resolve = come;
    reject = fail;
  });
  return { promise, resolve: () => resolve(), reject: (error: Error) => reject(error) };
}

/** Waits until everything that follows from a settled promise has run. */
export const flushPromises = (): Promise<void> =>
  new Promise((resolve) => void setTimeout(resolve));
