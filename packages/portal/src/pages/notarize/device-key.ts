/**
 * The user's signing key: P-256, created by the browser (Web Cryptography API) so that no script can read its private
 * half, and stored on this device. Each person has their own, so the next one at a desk does not sign under their name.
 *
 * A compromised page can misuse the key while the page is open, but cannot export it. The price is that a clerk who
 * loses the device must enroll a new key.
 */

import { keyThumbprint, type PublicKey, publicKey, type Signer } from "@attestry/core";
import type { Session } from "../../session-type.ts";
import type { DeviceDatabase } from "./device-database.ts";

const algorithm = { name: "ECDSA", namedCurve: "P-256" } as const;
/** A browser may have one key that is stored without its owner. */
const unclaimedId = "own";

/** A client certificate has a name, but no account. */
const keyIdOf = ({ account, name }: Session): string =>
  account === undefined ? `certificate ${name}` : `account ${account}`;

interface StoredKey {
  readonly id: string;
  readonly privateKey: CryptoKey;
  /** Uncompressed point, 65 bytes. */
  readonly publicKey: Uint8Array;
}

export interface DeviceKey extends Signer {
  readonly publicKey: PublicKey;
  /** RFC 9679, 32 bytes. */
  readonly thumbprint: Uint8Array;
}

/** Creates the key if the user has none here. @throws DOMException if the browser's storage is unavailable */
export async function loadDeviceKey(database: DeviceDatabase, session: Session): Promise<DeviceKey> {
  return (await findDeviceKey(database, session)) ?? toDeviceKey(await generateKey(database, keyIdOf(session)));
}

export async function findDeviceKey(database: DeviceDatabase, session: Session): Promise<DeviceKey | undefined> {
  const stored = await database.get<StoredKey>("keys", keyIdOf(session));
  return stored && toDeviceKey(stored);
}

/** The key without an owner, until somebody says that it is theirs. */
export async function findUnclaimedKey(database: DeviceDatabase): Promise<DeviceKey | undefined> {
  const stored = await database.get<StoredKey>("keys", unclaimedId);
  return stored && toDeviceKey(stored);
}

export async function claimKey(database: DeviceDatabase, session: Session): Promise<void> {
  const stored = await database.get<StoredKey>("keys", unclaimedId);
  if (stored === undefined) return;
  await database.put("keys", { ...stored, id: keyIdOf(session) });
  await database.remove("keys", [unclaimedId]);
}

function toDeviceKey(stored: StoredKey): DeviceKey {
  const parsedKey = publicKey("ES256", stored.publicKey);
  return {
    publicKey: parsedKey,
    thumbprint: keyThumbprint(parsedKey),
    // RFC 9053 §2.1 requires r and s concatenated, which is what Web Cryptography returns.
    sign: async (data) =>
      new Uint8Array(
        await crypto.subtle.sign({ name: "ECDSA", hash: "SHA-256" }, stored.privateKey, data as BufferSource),
      ),
  };
}

async function generateKey(database: DeviceDatabase, id: string): Promise<StoredKey> {
  const pair = await crypto.subtle.generateKey(algorithm, false, ["sign", "verify"]);
  const raw = new Uint8Array(await crypto.subtle.exportKey("raw", pair.publicKey));
  const storedKey: StoredKey = { id, privateKey: pair.privateKey, publicKey: raw };
  await database.put("keys", storedKey);
  await navigator.storage?.persist?.(); // asks the browser not to delete it; it may refuse
  return storedKey;
}
