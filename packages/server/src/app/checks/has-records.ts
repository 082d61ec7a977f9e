/** Tells a server that has started its work from one that has only been set up. */
import { handOverKind, parseStatement } from "@attestry/core";
import { actionContentType } from "@attestry/notary/internal/access";
import { openLogStore } from "@attestry/notary/internal/log-store";
import type { Storage } from "@attestry/platform/internal/db";

/** The content types of the entries that a server writes about itself, its staff and its rules. */
const setUpContentTypes: ReadonlySet<string | undefined> = new Set([
  actionContentType,
  handOverKind.contentType,
  "application/vnd.attestry-map-root",
  "application/vnd.attestry.key-change+cbor",
  "application/vnd.attestry.vault-key",
  "application/vnd.attestry.register-rules+json",
  "application/vnd.attestry.register-state",
]);

const pageSize = 256;

/** Whether the log has any other entry. It is read only as far as the first one. */
export async function hasRecords(storage: Storage): Promise<boolean> {
  await using resources = new AsyncDisposableStack();
  const log = resources.adopt(await openLogStore(storage, { readOnly: true }), (resource) => resource.close());
  const size = (await log.readHead())?.size ?? 0;
  for (let from = 0; from < size; from += pageSize) {
    const entries = await log.readEntries(from, Math.min(size, from + pageSize));
    if (entries.some((entry) => !setUpContentTypes.has(parseStatement(entry).contentType))) return true;
  }
  return false;
}
