/**
 * Registers the guard's scans in the log. Each scan contains the hash of the previous one, and the log's newest scan
 * must also be in the guard's local state.
 */
import { type AttestryError, decodeHex, type Signer, signStatement } from "@attestry/core";
import type { NotaryClient } from "@attestry/core/client";
import { guardSubject, scanContentType } from "@attestry/core/row";
import { findScanEntry, listLoggedScans } from "./correct-entries.ts";
import { usageError } from "./guard-settings.ts";
import { type GuardState, stateMismatchError } from "./state/guard-state.ts";
import { readLastScan, readScan, type StoredScan, storeScanEntryIndex } from "./state/stored-scans.ts";

/** Who signs the guard's statements, and where they are registered. */
export interface GuardIssuer {
  readonly notary: NotaryClient;
  readonly signer: Signer;
  /** The issuer's name in the statements (the CWT claim `iss`). */
  readonly issuer: string;
  readonly chain?: readonly Uint8Array[] | undefined;
  /** Warns the user of a failure that leaves the scan valid. The next scan retries what failed. */
  warn(message: string, error: unknown): void;
  /** Adds advice for the user to the error with which the notary refused a statement. */
  explainRefusal?(error: AttestryError): AttestryError;
}

export function signScan({ signer, issuer, chain }: GuardIssuer, name: string, hash: string): Promise<Uint8Array> {
  const issuedAt = Math.floor(Date.now() / 1000);
  const claims = {
    issuer,
    subject: guardSubject(name),
    digest: decodeHex(hash),
    contentType: scanContentType,
    issuedAt,
  };
  return signStatement(claims, signer, { ...(chain && { chain }) });
}

/** The hash of the newest scan in the log by this issuer and for the guard `name`. */
export async function findNewestLoggedHash(
  { notary, issuer }: Pick<GuardIssuer, "notary" | "issuer">,
  name: string,
): Promise<string | undefined> {
  for await (const { hash } of listLoggedScans(notary, { guard: name, issuer }, 1)) return hash;
  return undefined;
}

/**
 * Checks that the state has the log's newest scan.
 * @returns the later scans, oldest first. Either a crash prevented their registration, or the log lost them
 * @throws VERIFY_AUDIT
 */
async function compareWithLog(state: GuardState, notary: NotaryClient, issuer: string): Promise<StoredScan[]> {
  const { name, follows } = state.settings();
  const newestLoggedHash = await findNewestLoggedHash({ notary, issuer }, name);
  const unregisteredScans: StoredScan[] = [];
  for (let scan = readLastScan(state); scan !== undefined;) {
    if (scan.hash === newestLoggedHash)
      return scan.entry === undefined ? [scan, ...unregisteredScans] : unregisteredScans;
    unregisteredScans.unshift(scan);
    const previousScan: StoredScan | undefined = scan.number === 1 ? undefined : readScan(state, scan.number - 1);
    if (previousScan !== undefined && previousScan.hash !== scan.previous)
      throw stateMismatchError(`scan ${previousScan.number} was replaced`);
    scan = previousScan;
  }
  if (newestLoggedHash === undefined || newestLoggedHash === (unregisteredScans[0]?.previous ?? follows))
    return unregisteredScans;
  throw stateMismatchError(
    "the log has a newer scan of this guard. The state is an older copy, or a second copy is running",
  );
}

/**
 * Registers the stored scans that the log lacks.
 * @returns the newest scan
 * @throws VERIFY_AUDIT, and the notary's refusal
 */
export async function registerScans(state: GuardState, issuer: GuardIssuer): Promise<StoredScan | undefined> {
  const unregisteredScans = await compareWithLog(state, issuer.notary, issuer.issuer);
  const previousIssuer = readLastScan(state)?.issuer ?? issuer.issuer;
  if (previousIssuer !== issuer.issuer)
    throw usageError(
      `This guard's scans are signed by ${previousIssuer}, not by ${issuer.issuer}. Use a key of that issuer.`,
    );
  // A notary that has lost a scan has lost its report too.
  if (unregisteredScans.some(({ entry }) => entry !== undefined)) state.write("delivered", undefined);
  for (const { number, statement } of unregisteredScans) {
    const [registration] = await issuer.notary.register([statement]);
    if (registration === undefined) throw new Error("The notary gave no answer for the statement.");
    if ("error" in registration) throw issuer.explainRefusal?.(registration.error) ?? registration.error;
    storeScanEntryIndex(state, number, registration.index);
  }
  return readLastScan(state);
}

/**
 * Reads a stored scan, and checks it against its entry in the log.
 * @param number default: the newest registered scan
 * @throws USAGE, VERIFY_AUDIT
 */
export async function readLoggedScan(
  state: GuardState,
  notary: NotaryClient,
  number?: number,
): Promise<StoredScan & { readonly entry: number }> {
  const lastScan = readLastScan(state);
  // A scan requested by number is checked only against its own entry, not against the log's newest scan. So an older
  // backup of the state can still prove its scans.
  const isRequestedByNumber = number !== undefined && lastScan?.entry !== undefined;
  const [firstUnregistered] =
    lastScan === undefined || isRequestedByNumber ? [] : await compareWithLog(state, notary, lastScan.issuer);
  const newestNumber = firstUnregistered === undefined ? (lastScan?.number ?? 0) : firstUnregistered.number - 1;
  const scanNumber = number ?? newestNumber;
  if (newestNumber === 0)
    throw usageError(`No scan is registered yet. Make one: attestry guard scan ${state.settings().name}`);
  if (scanNumber < 1 || scanNumber > newestNumber)
    throw usageError(`There is no scan ${scanNumber}. The newest is ${newestNumber}.`);
  const scan = readScan(state, scanNumber);
  const issuer = (lastScan ?? scan).issuer;
  const entry = await findScanEntry(notary, scan, issuer);
  if (entry !== undefined) return { ...scan, entry };
  if ((await compareWithLog(state, notary, issuer)).some((lost) => lost.number === scanNumber))
    throw usageError(
      `The log lacks scan ${scanNumber}, as after a restore. The next scan registers it again: attestry guard scan ${scan.guard}`,
    );
  throw stateMismatchError(`scan ${scanNumber} is not the log's`);
}
