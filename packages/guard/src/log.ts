/**
 * Registers the guard's scans in the log. Each scan contains the hash of the previous one, and the log's newest scan
 * must also be in the guard's local state.
 */
import { type AttestryError, decodeHex, type Signer, signStatement } from "@attestry/core";
import type { NotaryClient, VaultClient } from "@attestry/core/client";
import { guardSubject, scanContentType } from "@attestry/core/row";
import { usage } from "./settings.ts";
import { readLastScan, readScan, type StoredScan, storeEntry } from "./state/scans.ts";
import { damaged, type State } from "./state/state.ts";

/** Who signs the guard's statements, and where they are registered. */
export interface Issuer {
  readonly notary: NotaryClient;
  readonly signer: Signer;
  /** The issuer's name in the statements (the CWT claim `iss`). */
  readonly issuer: string;
  readonly chain?: readonly Uint8Array[] | undefined;
  /** Opens the notary's vault. This needs a token, so it is called only when there are values to store. */
  vault(): VaultClient;
  /** Warns the user of a failure that leaves the scan valid. The next scan retries what failed. */
  warn(what: string, error: unknown): void;
  /** Adds advice for the user to the error with which the notary refused a statement. */
  explainRefusal?(error: AttestryError): AttestryError;
}

export function signScan({ signer, issuer, chain }: Issuer, name: string, hash: string): Promise<Uint8Array> {
  const claims = { issuer, subject: guardSubject(name), digest: decodeHex(hash), contentType: scanContentType };
  const issuedAt = Math.floor(Date.now() / 1000);
  return signStatement({ ...claims, issuedAt }, signer, { ...(chain && { chain }) });
}

/** The hash of the newest scan in the log by this issuer and for the guard `name`. */
export async function newestInLog(
  { notary, issuer }: Pick<Issuer, "notary" | "issuer">,
  name: string,
): Promise<string | undefined> {
  for (let cursor: string | undefined; ; ) {
    const { entries, next } = await notary.find({
      subject: guardSubject(name),
      issuer,
      limit: 1,
      ...(cursor && { cursor }),
    });
    const [entry] = entries;
    if (entry?.contentType === scanContentType) return entry.hash;
    if (entry === undefined || next === undefined) return undefined;
    cursor = next;
  }
}

/**
 * Checks that the state has the log's newest scan.
 * @returns the later scans, oldest first. Either a crash prevented their registration, or the log lost them
 * @throws VERIFY_AUDIT
 */
async function compareWithLog(state: State, notary: NotaryClient, issuer: string): Promise<StoredScan[]> {
  const { name, follows } = state.settings();
  const newest = await newestInLog({ notary, issuer }, name);
  const missing: StoredScan[] = [];
  for (let scan = readLastScan(state); scan !== undefined; ) {
    if (scan.hash === newest) return scan.entry === undefined ? [scan, ...missing] : missing;
    missing.unshift(scan);
    const before: StoredScan | undefined = scan.number === 1 ? undefined : readScan(state, scan.number - 1);
    if (before !== undefined && before.hash !== scan.previous) throw damaged(`scan ${before.number} was replaced`);
    scan = before;
  }
  if (newest === undefined || newest === (missing[0]?.previous ?? follows)) return missing;
  throw damaged("the log has a newer scan of this guard. The state is an older copy, or a second copy is running");
}

/**
 * Registers the stored scans that the log lacks.
 * @returns the newest scan
 * @throws VERIFY_AUDIT, and the notary's refusal
 */
export async function registerScans(state: State, issuer: Issuer): Promise<StoredScan | undefined> {
  const missing = await compareWithLog(state, issuer.notary, issuer.issuer);
  const signedBy = readLastScan(state)?.issuer ?? issuer.issuer;
  if (signedBy !== issuer.issuer)
    throw usage(`This guard's scans are signed by ${signedBy}, not by ${issuer.issuer}. Use a key of that issuer.`);
  for (const { number, statement } of missing) {
    const [registration] = await issuer.notary.register([statement]);
    if (registration === undefined) throw new Error("The notary gave no answer for the statement.");
    if ("error" in registration) throw issuer.explainRefusal?.(registration.error) ?? registration.error;
    storeEntry(state, number, registration.index);
  }
  return readLastScan(state);
}

/**
 * Reads a stored scan, and checks it against its entry in the log.
 * @param number default: the newest registered scan
 * @throws USAGE, VERIFY_AUDIT
 */
export async function loggedScan(
  state: State,
  notary: NotaryClient,
  number?: number,
): Promise<StoredScan & { readonly entry: number }> {
  const last = readLastScan(state);
  // A scan requested by number is checked only against its own entry, not against the log's newest scan. So an older
  // backup of the state can still prove its scans.
  const isNamed = number !== undefined && last?.entry !== undefined;
  const [pending] = last === undefined || isNamed ? [] : await compareWithLog(state, notary, last.issuer);
  const newest = pending === undefined ? (last?.number ?? 0) : pending.number - 1;
  const wanted = number ?? newest;
  if (newest === 0) throw usage(`No scan is registered yet. Make one: attestry guard scan ${state.settings().name}`);
  if (wanted < 1 || wanted > newest) throw usage(`There is no scan ${wanted}. The newest is ${newest}.`);
  const scan = readScan(state, wanted);
  const logged = scan.entry === undefined ? undefined : await notary.entry(scan.entry);
  if (logged?.hash !== scan.hash || logged.issuer !== last?.issuer) throw damaged(`scan ${wanted} is not the log's`);
  return { ...scan, entry: logged.index };
}
