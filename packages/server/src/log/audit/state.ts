/** The map of current state for an audit: rebuilt in a temporary file, and kept up to date if the notary is running. */
import { emptyRoot, type PublicKey } from "@attestry/core";
import type { HeadVerifier } from "../heads.ts";
import { openLogState } from "../map/log-state.ts";
import { createMismatches } from "../map/mismatches.ts";
import { createOwnState, type OwnState } from "../map/own-state.ts";
import { createLogReader } from "../reader.ts";
import type { LogStore } from "../store/log-store.ts";

/**
 * @param keys the notary's own public keys
 * @throws VERIFY_SIGNATURE for a head that the log's keys did not sign
 */
export async function openAuditedState(
  store: LogStore,
  verifier: Pick<HeadVerifier, "check">,
  keys: readonly PublicKey[],
): Promise<OwnState & AsyncDisposable> {
  let head = { size: 0, rootHash: emptyRoot };
  async function refresh(): Promise<void> {
    const stored = await store.readHead();
    if (stored === undefined || stored.size <= head.size) return;
    await verifier.check(stored);
    if (stored.size > head.size) head = stored;
  }
  await refresh();
  const logger = { error: (): void => {} }; // the audit reports its own findings
  const mismatches = createMismatches(() => 0, logger);
  const log = await openLogState({
    store,
    reader: createLogReader(store),
    head: () => head,
    refresh,
    mismatches,
    logger,
  });
  return { ...createOwnState(log, keys, undefined), [Symbol.asyncDispose]: log.close };
}
