/** Polls the database for changes. A listening connection would be faster, but could break unnoticed. */

/**
 * Runs `ask` repeatedly, with `interval` milliseconds between runs, until the returned function is called. Errors are
 * ignored: the next run is another attempt. Does not keep the process running.
 */
export function poll(interval: number, ask: () => Promise<void>): () => void {
  let timer: NodeJS.Timeout;
  let isStopped = false;
  const wait = (): void => {
    if (!isStopped) timer = setTimeout(run, interval).unref();
  };
  const run = (): void => void ask().then(wait, wait); // harmless: tried again
  wait();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
