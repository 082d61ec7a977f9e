/**
 * A logged-in connection to a PKCS#11 token (OASIS, v2.40 §5.5 and §5.6). A session does one operation at a time, so
 * callers are serialized; after an error its state is unknown, so the next caller gets a new session.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { type Pkcs11Handle, type Pkcs11Library, returnValueOf } from "./pkcs11-binding.ts";

export interface Pkcs11Session {
  readonly handle: Pkcs11Handle;
  /** Handles of keys that were found, by id. */
  readonly keys: Map<string, Pkcs11Handle>;
}

export interface Pkcs11Token {
  /**
   * Runs an operation, which must be safe to repeat: if it fails, it is tried once more in a new session.
   * @throws UNAVAILABLE_KEYS, USAGE_PASSPHRASE (the PIN), and our own errors from `operation`
   */
  withSession<T>(operation: (session: Pkcs11Session) => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

/**
 * @param label the token's label
 * @param isWritable whether keys will be created, which needs a read-write session; a smart card may refuse one
 */
export function openToken(
  { cryptoki, constants }: Pkcs11Library,
  label: string,
  pin: string,
  isWritable = true,
): Pkcs11Token {
  let session: Pkcs11Session | undefined;
  const lock = createLock();
  let pinError: AttestryError | undefined;

  function findSlot(): Pkcs11Handle {
    const slots = cryptoki.C_GetSlotList(true);
    const slot = slots.find((candidate) => cryptoki.C_GetTokenInfo(candidate).label.trimEnd() === label);
    if (slot !== undefined) return slot;
    throw new AttestryError("UNAVAILABLE_KEYS", `The hardware module has no token with the label "${label}".`);
  }

  function logIn(): Pkcs11Session {
    if (pinError !== undefined) throw pinError;
    ignoreReturnValue("CKR_CRYPTOKI_ALREADY_INITIALIZED", () =>
      cryptoki.C_Initialize({ flags: constants.CKF_OS_LOCKING_OK }),
    );
    const handle = cryptoki.C_OpenSession(
      findSlot(),
      constants.CKF_SERIAL_SESSION | (isWritable ? constants.CKF_RW_SESSION : 0),
    );
    try {
      ignoreReturnValue("CKR_USER_ALREADY_LOGGED_IN", () => cryptoki.C_Login(handle, constants.CKU_USER, pin));
    } catch (error) {
      closeSession(handle);
      if (!returnValueOf(error)?.startsWith("CKR_PIN_")) throw error;
      // Remembered, because tokens lock themselves after a few wrong PINs.
      pinError = new AttestryError(
        "USAGE_PASSPHRASE",
        `The token "${label}" refuses the PIN (${returnValueOf(error)}).`,
      );
      throw pinError;
    }
    return { handle, keys: new Map() };
  }

  function closeSession(handle: Pkcs11Handle): void {
    try {
      cryptoki.C_CloseSession(handle);
    } catch {
      // harmless: clean-up; the session is already closed.
    }
  }

  function dropSession(): void {
    if (session !== undefined) closeSession(session.handle);
    session = undefined;
  }

  async function attempt<T>(operation: (session: Pkcs11Session) => Promise<T>): Promise<T> {
    try {
      session ??= logIn();
      return await operation(session);
    } catch (error) {
      if (!isAttestryError(error)) dropSession();
      throw error;
    }
  }

  return {
    withSession: (operation) =>
      lock.run(() =>
        attempt(operation)
          .catch((error: unknown) => {
            if (isAttestryError(error)) throw error;
            return attempt(operation);
          })
          .catch((error: unknown) => {
            throw isAttestryError(error) ? error : unavailableError(error);
          }),
      ),
    close: () => lock.run(async () => dropSession()),
  };
}

function ignoreReturnValue(expected: string, operation: () => void): void {
  try {
    operation();
  } catch (error) {
    if (returnValueOf(error) !== expected) throw error;
  }
}

function unavailableError(cause: unknown): AttestryError {
  const reason = returnValueOf(cause) ?? "no return value";
  return new AttestryError("UNAVAILABLE_KEYS", `The hardware module failed (${reason}).`, {
    data: { reason },
    cause,
  });
}
