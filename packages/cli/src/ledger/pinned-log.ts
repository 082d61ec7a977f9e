/** The log of `--notary`. A vote gives its key power on the ledger, so it is compared with the pinned one. */
import { AttestryError, keyThumbprint, type PublicKey, thumbprintUri } from "@attestry/core";
import type { ConnectedNotary } from "@attestry/core/client/judge";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";

export interface PinnedLog {
  readonly origin: string;
  readonly publicKey: PublicKey;
  readonly connection: ConnectedNotary;
}

/** Pins the keys at first contact, if the folder can be written. @throws VERIFY_UNTRUSTED, UNAVAILABLE_* */
export async function readPinnedLog(
  options: { readonly notary?: string; readonly data?: string },
  output: Output,
): Promise<PinnedLog> {
  const { checkNotary, reachNotary } = await import("@attestry/core/client/judge");
  const { changedKeysWarning, loadPinStore } = await import("../settings/pin-store.ts");
  const connection = await reachNotary({ url: serverUrl(options.notary) });
  if ("error" in connection) throw connection.error;
  const { origin, receiptKey } = connection.status;
  const pins = loadPinStore(dataFolder(options.data));
  for (const warning of checkNotary(connection, pins, undefined).warnings) {
    if (warning.kind === "keys_changed")
      throw new AttestryError("VERIFY_UNTRUSTED", changedKeysWarning(warning.pin, pins.path, " and start again"));
    if (warning.kind === "log_changed")
      output.note(sanitize(`WARNING: ${warning.url} had the log ${warning.pin.origin}, and now shows ${origin}.`));
    if (warning.kind === "not_noted") output.note(sanitize(`The log's keys were not pinned. ${warning.detail}`));
  }
  const publicKey = await connection.notary.receiptKey();
  if (thumbprintUri(keyThumbprint(publicKey)) !== receiptKey)
    throw new AttestryError("VERIFY_UNTRUSTED", "The notary has just shown two different keys. Try again.");
  return { origin, publicKey, connection };
}
