/** Checks a proof that a notary has served, before a command saves it or relies on it. */
import { AttestryError, encodeHex, type Report, verify } from "@attestry/core";
import { type ConnectedNotary, checkNotary, isInLog, reachNotary } from "@attestry/core/client/judge";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import type { PinnedLog } from "../settings/contact-notary.ts";
import { changedKeysWarning, loadPinStore } from "../settings/pin-store.ts";
import { sanitize } from "../terminal/output.ts";

export type ReachedLog = PinnedLog & ConnectedNotary;

/** What a proof must be about. */
interface ExpectedEntry {
  readonly digest?: Uint8Array | undefined;
  readonly contentType?: string;
}

/**
 * The notary's log, with its pinned keys. Unlike `contactNotary`, it also works if the data folder is read-only.
 * @throws UNAVAILABLE_*; VERIFY_UNTRUSTED if the notary shows other keys
 */
export async function reachPinnedLog(
  options: {
    readonly server?: string | undefined;
    readonly data?: string | undefined;
  },
  onNotPinned?: (note: string) => void,
): Promise<ReachedLog> {
  const connection = await reachNotary({ url: serverUrl(options.server) });
  if ("error" in connection) throw connection.error;
  const pins = loadPinStore(dataFolder(options.data));
  const { trust, warnings } = checkNotary(connection, pins, undefined);
  for (const warning of warnings) {
    if (warning.kind === "keys_changed")
      throw new AttestryError("VERIFY_UNTRUSTED", changedKeysWarning(warning.pin, pins.path, " and start again"));
    if (warning.kind === "not_noted") onNotPinned?.(sanitize(`The log's keys were not pinned. ${warning.detail}`));
    if (warning.kind !== "log_changed") continue;
    const { describeWarning } = await import("@attestry/core/internal/report");
    process.stderr.write(`attestry: ${sanitize(describeWarning(warning, {}))}\n`);
  }
  return { ...connection, origin: connection.status.origin, trust };
}

/**
 * Checks that the log has the expected entry. Whether it is witnessed, and still in force, is left to `verify`.
 * @param name what the proof is of, such as "the extract"
 * @throws VERIFY_DIGEST
 */
export async function checkServedProof(
  proof: Uint8Array,
  { digest, contentType }: ExpectedEntry,
  { origin, trust }: PinnedLog,
  name: string,
): Promise<Required<Pick<Report, "statement" | "entry">>> {
  const report = await verify({ proof, trust, isOfEntry: true });
  const { statement, entry } = report;
  if (statement === undefined || entry?.origin !== origin || !isInLog(report))
    throw createRefusalError(`Its proof of ${name} is not valid for the log ${origin}.`);
  if (digest !== undefined && encodeHex(statement.digest) !== encodeHex(digest))
    throw createRefusalError(`Its proof of ${name} is about other content.`);
  if (contentType !== undefined && statement.contentType !== contentType)
    throw createRefusalError(`Its proof of ${name} is of another kind of entry.`);
  return { statement, entry };
}

/** @param problem a sentence */
export function createRefusalError(problem: string): AttestryError {
  const message = `The server's answer is refused. ${problem} Check the server's URL, and tell the agency that runs it.`;
  return new AttestryError("VERIFY_DIGEST", message);
}
