/**
 * The account that sends anchors: a secp256k1 key in a file of 64 hexadecimal digits that only its owner can read. The
 * key never leaves this module, and appears in no error or log.
 */

import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { AttestryError, decodeHex } from "@attestry/core";
import { checkPrivate, writeAtomically } from "@attestry/files";
import { type PrivateKeyAccount, privateKeyToAccount } from "viem/accounts";

/** Signs transactions; exposes its `address`, but not its key. */
export type EvmAccount = PrivateKeyAccount & {
  /** The most that it pays for a unit of gas, if not the default. `withMaxGasPrice` sets it. */
  readonly maxGasPriceWei?: bigint | undefined;
  readonly onFeeWait?: ((reason: AttestryError) => void) | undefined;
};

/**
 * @param key 32 bytes.
 * @throws MALFORMED_KEY when it is not a valid secp256k1 private key
 */
export function createAccount(key: Uint8Array): EvmAccount {
  try {
    return privateKeyToAccount(`0x${Buffer.from(key).toString("hex")}`);
  } catch {
    throw new AttestryError("MALFORMED_KEY", "The account's key is not a secp256k1 private key of 32 bytes.");
  }
}

/** Creates a key in a new file, mode 0600. @throws CONFLICT_EXISTS, USAGE_FILE */
export async function createAccountFile(path: string): Promise<EvmAccount> {
  // A random key exceeds the curve's order with probability 2^-128; createAccount would refuse it.
  const key = randomBytes(32);
  const account = createAccount(key);
  try {
    await writeAtomically(path, `${key.toString("hex")}\n`, { mode: 0o600, sync: "content", exclusive: true });
  } catch (error) {
    throw toKeyFileError(error, path);
  }
  return account;
}

/** @throws NOT_FOUND, USAGE_FILE when it cannot be read or when others can read or change it, MALFORMED_KEY */
export async function openAccountFile(path: string): Promise<EvmAccount> {
  let text: string;
  try {
    checkPrivate(path);
    text = (await readFile(path, "utf8")).trim();
  } catch (error) {
    throw toKeyFileError(error, path);
  }
  if (!/^(?:0x)?[0-9a-fA-F]{64}$/.test(text)) {
    throw new AttestryError(
      "MALFORMED_KEY",
      `${path} is not a key file: it must have one key of 64 hexadecimal digits.`,
    );
  }
  return createAccount(decodeHex(text.slice(-64).toLowerCase()));
}

function toKeyFileError(error: unknown, path: string): AttestryError {
  if (error instanceof AttestryError) return error;
  const code = (error as NodeJS.ErrnoException).code;
  if (code === "ENOENT") return new AttestryError("NOT_FOUND", `${path} does not exist.`, { cause: error });
  if (code === "EEXIST") return new AttestryError("CONFLICT_EXISTS", `${path} exists already.`, { cause: error });
  return new AttestryError("USAGE_FILE", `${path} cannot be used (${code ?? "unknown reason"}).`, { cause: error });
}
