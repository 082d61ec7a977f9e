/** First contact with a notary: is it reachable, and does its log have the pinned keys? */
import { AttestryError, emptyTrust, isAttestryError, type Trust } from "@attestry/core";
import { createNotaryClient, type NotaryClient, type NotaryStatus } from "@attestry/core/client";
import { trustEntriesForPin } from "@attestry/core/client/judge";
import { notarySource } from "@attestry/core/internal/judge";
import { changedKeysWarning, loadPinStore, type PinStore } from "./pin-store.ts";

export interface PinnedLog {
  readonly origin: string;
  readonly trust: Trust;
}

export interface NotaryConnection {
  readonly notary: NotaryClient;
  readonly status: NotaryStatus;
  readonly pins: PinStore;
  readonly log: PinnedLog;
}

export interface ContactOptions {
  /** Called before the keys are pinned. To refuse the log, throw. */
  checkLog?(status: NotaryStatus, pins: PinStore): Promise<void>;
  /** Whether to go on if a full disk has no room for the pin. */
  readonly toleratesFullDisk?: boolean;
}

/**
 * Connects to the notary, and compares its keys with the pinned ones, or pins them at first contact. The returned
 * client repeats this check when the keys change, so a long-running command accepts a key change that the pinned keys
 * signed, and stops at any other change.
 * @throws UNAVAILABLE_SERVER, UNAVAILABLE_TIMEOUT, VERIFY_UNTRUSTED when the keys are not the pinned ones
 */
export async function contactNotary(
  url: string,
  dataFolder: string,
  { checkLog, toleratesFullDisk }: ContactOptions = {},
): Promise<NotaryConnection> {
  const checkAndPinKeys = (status: NotaryStatus): PinStore => {
    const pins = loadPinStore(dataFolder);
    try {
      pins.add(status, notarySource(url));
    } catch (error) {
      if (!toleratesFullDisk || !isAttestryError(error) || error.code !== "UNAVAILABLE_STORAGE") throw error;
    }
    const pin = pins.find(status.origin);
    if (pin !== undefined && pins.matches(status) === false) {
      const message = changedKeysWarning(pin, pins.path, " and start again");
      throw new AttestryError("VERIFY_UNTRUSTED", message, { data: { origin: status.origin } });
    }
    return pins;
  };
  const notary = createNotaryClient({ url, checkKeys: checkAndPinKeys });
  const status = await fetchStatus(notary, url);
  await checkLog?.(status, loadPinStore(dataFolder));
  const pins = checkAndPinKeys(status);
  const trust = { ...emptyTrust, logs: pins.list().flatMap(trustEntriesForPin) };
  return { notary, status, pins, log: { origin: status.origin, trust } };
}

async function fetchStatus(notary: NotaryClient, url: string): Promise<NotaryStatus> {
  try {
    return await notary.status();
  } catch (error) {
    // If some server answered at that address, rethrow: the advice to run `attestry up` would not help.
    if (!isAttestryError(error) || error.code !== "UNAVAILABLE_SERVER") throw error;
    if (error.data["server"] === undefined || error.data["certificate"] !== undefined) throw error;
    const message = `The server at ${url} cannot be reached. Start one with "attestry up", or name another with --server.`;
    throw new AttestryError("UNAVAILABLE_SERVER", message, { data: error.data, cause: error });
  }
}
