/**
 * Handles Ctrl-C and SIGTERM. If a command is waiting for one, the first signal lets it end gracefully. Otherwise, and
 * at a later signal, the process exits.
 */
let onInterrupt: (() => void) | undefined;
let interruptedAt = 0;

/** Resolves at the first Ctrl-C or SIGTERM, or when the parent process has ended. */
export function untilInterrupted(): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  onInterrupt = resolve;
  interruptedAt = 0;
  // the IPC channel to the parent process closes when that ends, for whatever reason
  if (process.channel !== undefined) process.once("disconnect", resolve);
  return promise;
}

/** Tells a command that waits in `untilInterrupted` to end. If no command waits, ends the process. */
export function interrupt(signal: "SIGINT" | "SIGTERM"): void {
  const now = performance.now();
  if (onInterrupt !== undefined && interruptedAt === 0) {
    interruptedAt = now;
    onInterrupt();
    // one Ctrl-C can arrive twice: from the terminal, and forwarded by the parent process
  } else if (now - interruptedAt > 500) process.exit(signal === "SIGINT" ? 130 : 143);
}
