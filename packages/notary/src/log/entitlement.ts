/**
 * The last step of admission: may this signer sign this? Only the notary speaks for its registers and its own events,
 * and a guard's name belongs to the issuer that used it first (docs/format/authority.md).
 */
import { AttestryError, decodeBase64Url, parseStatement, type Statement } from "@attestry/core";
import { guardNameOf, reservedSignerOf } from "@attestry/core/internal/owners";
import { imitatesName } from "@attestry/core/internal/proofs";
import { createLock } from "@attestry/core/lock";
import { eventsKey } from "@attestry/core/map";
import { guardSubject, scanContentType } from "@attestry/core/row";
import { type EntryPage, type EntryQuery, findNewestEntry } from "./find-entries.ts";
import { agencyNameError, type Issuers } from "./issuers/issuers.ts";
import type { LogState } from "./map/log-state.ts";
import type { NotaryKeys } from "./notary-keys.ts";
import type { CheckedStatement } from "./signatures/check-statement.ts";

export interface EntitlementOptions {
  readonly issuers: Pick<Issuers, "list" | "findKey">;
  readonly logState: LogState;
  /** The agency's name. */
  readonly agencyName: string | undefined;
  notaryKeys(): NotaryKeys;
  /** Whether the notary holds that key for the program of that name. */
  holdsProgramKey(name: string, thumbprint: Uint8Array): Promise<boolean>;
  find(query: EntryQuery): Promise<EntryPage>;
}

/**
 * Checks a statement whose signature is valid. Most statements have no reserved claims; for those it returns undefined
 * at once, and not a promise.
 * @throws POLICY_AUTHORITY
 */
export type CheckEntitled = (statement: CheckedStatement) => Promise<void> | undefined;

type Signer = Pick<Statement, "issuer" | "key">;

export function createEntitlementCheck(options: EntitlementOptions): CheckEntitled {
  const { issuers, logState, agencyName, notaryKeys } = options;
  /** By guard, the signers whose scans this process has admitted. The log may not have those scans yet. */
  const admittedSigners = new Map<string, Signer[]>();
  const lock = createLock();
  let lastIssuerName: string | undefined; // statements mostly come in runs by one issuer

  /**
   * Lists the signers who have registered scans of the guard. The map lists the scans that enrolled keys signed. Scans
   * that were signed with a certificate are found by a search of the log.
   */
  async function signersOf(guard: string, issuer: string): Promise<Signer[]> {
    const subject = guardSubject(guard);
    const keySigners = issuers.list().flatMap((enrollment): Signer[] => {
      return enrollment.kind === "key"
        ? [{ issuer: enrollment.issuer, key: { kind: "kid", thumbprint: decodeBase64Url(enrollment.id) } }]
        : [];
    });
    const listedSigners = await logState.read((map) =>
      keySigners.filter(({ key }) => map.get(eventsKey(key.thumbprint, scanContentType, subject)) !== undefined),
    );
    const newestEntries = await Promise.all([
      findNewestEntry(options, { subject }),
      findNewestEntry(options, { subject, issuer }),
    ]);
    return [
      ...listedSigners,
      ...newestEntries.flatMap((entry) => (entry?.statement.contentType === scanContentType ? entry.statement : [])),
    ];
  }

  async function checkGuard({ subject, contentType, issuer, key }: Statement): Promise<void> {
    const guard = guardNameOf(subject);
    if (guard === undefined)
      throw authorityError('Subjects that begin with "guard:", and the content type of scans, are only for guards.');
    const knownSigners = admittedSigners.get(guard) ?? [];
    if (knownSigners.some((signer) => signer.issuer === issuer)) return;
    const signers = [...knownSigners, ...(await signersOf(guard, issuer))];
    const holder = signers.find((signer) => issuers.findKey(signer.key.thumbprint)?.revoked === undefined);
    if (holder !== undefined && !signers.some((signer) => signer.issuer === issuer))
      throw authorityError(
        `The guard ${guard} belongs to ${holder.issuer}. Give your guard another name, or have that issuer's key revoked.`,
      );
    if (contentType === scanContentType) admittedSigners.set(guard, [...knownSigners, { issuer, key }]);
  }

  async function checkReserved({ entry, key }: CheckedStatement): Promise<void> {
    if (notaryKeys().has(key)) {
      if (await notaryKeys().notaryState.isKeyInForce(key.thumbprint)) return;
      throw authorityError("This is a replaced key of the notary, or a key of its log. It cannot register statements.");
    }
    const statement = parseStatement(entry);
    const isProgramKeyHeld =
      statement.request === undefined || (await options.holdsProgramKey(statement.issuer, key.thumbprint));
    if (isProgramKeyHeld && reservedSignerOf(statement) === undefined) return;
    if (isProgramKeyHeld && reservedSignerOf(statement) === "guard") return lock.run(() => checkGuard(statement));
    throw authorityError(
      `Only the notary itself may sign this: its subject (${statement.subject}), its content type or one of its claims is reserved. Use another subject.`,
    );
  }

  return (statement) => {
    const { issuer, isReserved, key } = statement;
    if (agencyName !== undefined && issuer !== lastIssuerName && imitatesName(issuer, agencyName))
      throw agencyNameError(issuer);
    lastIssuerName = issuer;
    return isReserved || notaryKeys().has(key) ? checkReserved(statement) : undefined;
  };
}

function authorityError(message: string): AttestryError {
  return new AttestryError("POLICY_AUTHORITY", message);
}
