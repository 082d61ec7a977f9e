/**
 * Lets the notary act as an issuer. With its own key (`DIR/keys/custody.pem`) it signs statements about its own events,
 * such as custody of records and administrative actions. A statement is a hash envelope (RFC 9995): the log has only
 * the event's SHA-256.
 */
import { dirname } from "node:path";
import {
  AttestryError,
  keyThumbprint,
  type PublicKey,
  type Signer,
  type StatementClaims,
  sha256,
  signStatement,
  thumbprintUri,
} from "@attestry/core";
import {
  createSealer,
  deriveSecret,
  openOrCreateSigner,
  readNotaryKeys,
  type SealCheck,
  type SealedContent,
  withSigningThread,
} from "@attestry/platform/internal/keys";
import type { NotaryState } from "../log/map/notary-state.ts";
import type { Notary } from "../notary/notary.ts";
import type { RegistrationOutcome } from "../notary/register-statements.ts";

export interface NotaryIssuer {
  /** The statements' `iss`: the key's thumbprint URI. */
  readonly name: string;
  readonly publicKey: PublicKey;
  /** Signs data other than statements, namely the notary's own approvals. */
  readonly signer: Signer;
  /** The events and facts that this key and the notary's earlier keys have put into the log. */
  readonly notaryState: NotaryState;
  /** Returns a seal (the notary's signature) for a database row that has no entry in the log. */
  seal(content: SealedContent): Promise<string>;
  readonly isSealed: SealCheck;
  /** As `deriveSecret`. The secrets change when the key is replaced. */
  deriveSecret(purpose: string): Uint8Array;
  /** Reloads the list of the notary's earlier keys. */
  reloadKeys(): Promise<void>;
  /**
   * Signs a statement about an event and registers it; durable in the log when it resolves. Repeated for the same
   * event, it creates another entry.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*, POLICY_ISSUER_REVOKED, MALFORMED_STATEMENT (subject or content type)
   */
  register(event: Uint8Array, kind: EventKind): Promise<RegisteredEvent>;
  /**
   * Signs the statement without registering it, for callers that store it first and then call `submit`.
   * @throws MALFORMED_STATEMENT
   */
  sign(event: Uint8Array, kind: EventKind): Promise<Uint8Array>;
  /**
   * Registers a statement from `sign`. Repeated with the same statement, it returns the same entry.
   * @throws as `register`
   */
  submit(statement: Uint8Array): Promise<RegisteredEvent>;
  /**
   * Registers many signed statements at once, and returns a result for each, in order.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*
   */
  submitAll(statements: readonly Uint8Array[]): Promise<readonly RegistrationOutcome[]>;
}

export interface EventKind extends Pick<StatementClaims, "relation" | "extract" | "hidden" | "facts" | "also"> {
  /** Media type of the event's bytes. */
  readonly contentType: string;
  /** The statement's `sub`: an opaque record number. */
  readonly subject: string;
}

export interface RegisteredEvent {
  readonly index: number;
  readonly leafHash: Uint8Array;
}

export interface NotaryIssuerDeps {
  readonly notary: Pick<Notary, "issuers" | "register" | "nameOwnKeys">;
  /** The key's file, created if it does not exist. */
  readonly path: string;
  readonly passphrase?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/**
 * Opens the key, or creates it. It is enrolled with the first event, so a notary without events has no extra issuer.
 * If the key is revoked, the notary cannot register events; to get a new key, move the key's file away.
 * @throws as `openOrCreateSigner`
 */
export async function loadNotaryIssuer(deps: NotaryIssuerDeps): Promise<NotaryIssuer> {
  const { notary, path, passphrase, now } = deps;
  const fileSigner = await openOrCreateSigner(path, { passphrase });
  const signer = withSigningThread(fileSigner);
  const { publicKey } = signer;
  const readKeys = (): Promise<PublicKey[]> => readNotaryKeys({ keys: dirname(path) });
  const keys = await readKeys();
  let state = await notary.nameOwnKeys(keys, publicKey);
  const name = thumbprintUri(keyThumbprint(publicKey));
  /**
   * The arrays that `sign` returned, whose signatures need no check. They are compared by identity, so the same bytes
   * read back from a database are not in this set, and are checked.
   */
  const signedHere = new WeakSet<Uint8Array>();

  async function sign(event: Uint8Array, kind: EventKind): Promise<Uint8Array> {
    const statement = await signStatement({ issuer: name, issuedAt: now(), digest: sha256(event), ...kind }, signer);
    signedHere.add(statement);
    return statement;
  }

  async function submitAll(statements: readonly Uint8Array[]): Promise<readonly RegistrationOutcome[]> {
    // Enroll the key at its first use. A revoked key is still found, so it stays revoked and the log refuses it.
    if (notary.issuers.findKey(keyThumbprint(publicKey)) === undefined) await notary.issuers.addKey(publicKey, name);
    const isSignedHere = statements.every((statement) => signedHere.has(statement));
    return (await notary.register(statements, { isSignedHere, isOwnEvent: true })).outcomes;
  }

  async function submit(statement: Uint8Array): Promise<RegisteredEvent> {
    const [outcome] = await submitAll([statement]);
    if (outcome === undefined) throw new AttestryError("FATAL_INTERNAL");
    if ("error" in outcome) throw outcome.error;
    return { index: outcome.index, leafHash: outcome.leafHash };
  }

  const register = async (event: Uint8Array, kind: EventKind): Promise<RegisteredEvent> =>
    submit(await sign(event, kind));
  return {
    name,
    publicKey,
    signer,
    get notaryState() {
      return state;
    },
    async reloadKeys() {
      state = await notary.nameOwnKeys(await readKeys(), publicKey);
    },
    ...createSealer(signer, state.keys),
    deriveSecret: (purpose) => deriveSecret(fileSigner, purpose),
    sign,
    submit,
    submitAll,
    register,
  };
}
