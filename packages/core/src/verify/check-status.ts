/**
 * Checks status proofs, which show that a statement or a record was still current at a certain time
 * (docs/format/map.md).
 */
import { equalBytes } from "../bytes.ts";
import { keyThumbprint } from "../cose/cose-key.ts";
import { AttestryError } from "../errors.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import { issuerId, parseEntryList, parseIssuerList } from "../map/map-keys.ts";
import { precedesLoss, readStatedRoot, type StatedRoot } from "../map/root-statement.ts";
import {
  checkStatusValues,
  keysOfEntry,
  keysOfRecord,
  parseStatusProof,
  type RecordName,
  type StatusProof,
} from "../map/status-proof.ts";
import { checkInclusion } from "../merkle/check-proof.ts";
import { leafHash } from "../merkle/hash.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { receiptRoot } from "../statement/receipt.ts";
import type { Trust } from "../trust/trust-file.ts";
import { unsupportedError } from "../unknown-feature.ts";
import { withNotaryKeysAsRevokers } from "./check-authority.ts";
import { checkIssuerSignature } from "./check-issuer.ts";
import type { TargetStatementContext } from "./check-later-statements.ts";
import { maxClockSkewSeconds } from "./check-not-before.ts";
import { checkTree, unknownFinding } from "./check-tree.ts";
import { type CheckFinding, formatIsoTime, needsNewerVerifier, runCheck, trustMathematics } from "./run-check.ts";
import type { Check } from "./verify-report.ts";

export interface StatusProofs {
  /** The status proof inside the proof file. If it is invalid, the whole file is invalid. */
  readonly embeddedProof: Uint8Array | undefined;
  /** The status proof from the notary. */
  readonly fetchedProof: Uint8Array | undefined;
}

export interface StatusFinding {
  /** Its facts are `asOf` in seconds, and `wanted: 0` if the verdict does not depend on the check. */
  readonly check: Check;
  /** The notary's own keys, as each valid status proof of the entry's log lists them. */
  readonly notaryKeyLists: readonly (readonly Uint8Array[])[];
}

/**
 * The `status` check, for a statement that is not known to be superseded or revoked.
 * @param now whole seconds since 1970
 */
export async function checkStatus(
  target: TargetStatementContext,
  proofs: StatusProofs,
  now: number,
): Promise<StatusFinding> {
  const notaryKeyLists: (readonly Uint8Array[])[] = [];
  const checkProof = async (bytes: Uint8Array | undefined): Promise<Check | undefined> =>
    bytes &&
    checkNotInFuture(
      await runCheck("status", trustMathematics, () => checkEntryStatus(bytes, target, notaryKeyLists)),
      now,
    );
  const [carriedCheck, fetchedCheck] = await Promise.all([
    checkProof(proofs.embeddedProof),
    checkProof(proofs.fetchedProof),
  ]);
  return { check: chooseCheck(carriedCheck, fetchedCheck, target.trust, now), notaryKeyLists };
}

function chooseCheck(
  carriedCheck: Check | undefined,
  fetchedCheck: Check | undefined,
  trust: Trust,
  now: number,
): Check {
  if (carriedCheck?.status === "fail")
    return { ...carriedCheck, detail: `Its status proof is not valid. ${carriedCheck.detail} ${refreshHint}` };
  const checks = [fetchedCheck, carriedCheck].flatMap((check) => check ?? []);
  const withheldCheck = checks.find(({ facts }) => facts?.["by"] !== undefined);
  if (withheldCheck !== undefined) return withheldCheck;
  // A status proof that is too new may list a later statement, so the verdict needs it.
  const unsupportedCheck = checks.find(needsNewerVerifier);
  if (unsupportedCheck !== undefined) return unsupportedCheck;
  const [newestCheck] = checks.toSorted((a, b) => (currentAsOfTime(b) ?? 0) - (currentAsOfTime(a) ?? 0));
  if (newestCheck?.status === "pass") return checkAge(newestCheck, trust, now);
  const futureCheck = checks.find(({ facts }) => facts?.["ahead"] !== undefined);
  if (futureCheck !== undefined) return futureCheck;
  const detail = newestCheck?.detail ?? `The trust file asks for a status proof, and there is none. ${refreshHint}`;
  return {
    name: "status",
    ...unknownFinding(detail),
    status: "unknown",
    facts: { wanted: Number(trust.maxStatusAge !== undefined) },
  };
}

/** A record, and the newest step of it that the caller knows. */
export interface RecordQuery extends RecordName {
  /** Index of that step's entry. Omit it to check that the record has no step, that is, does not exist. */
  readonly lastEntry?: number | undefined;
}

/** Returns the `status` check of a record, or a failed `later` check if the proof shows a newer step. */
export async function checkRecordStatus(
  bytes: Uint8Array,
  query: RecordQuery,
  trust: Trust,
  now: number,
): Promise<Check> {
  const { register, record, lastEntry } = query;
  const recordText = `record ${record} in the register ${register}`;
  const check = await runCheck("status", trustMathematics, async () => {
    const proof = parseStatusProof(bytes);
    const { statedRoot, unmetCheck, toFinding } = await checkMapRoot(proof, trust);
    const stepIndexes = checkStatusValues(statedRoot.root, keysOfRecord(statedRoot.ownKeys, query), proof).flatMap(
      parseEntryList,
    );
    if (unmetCheck?.status === "fail") throw new AttestryError("VERIFY_UNTRUSTED", unmetCheck.detail);
    if (unmetCheck !== undefined) return unknownFinding(unmetCheck.detail);
    if (!statedRoot.registers.includes(register))
      return unknownFinding(
        `The notary has no register ${register}, or its log does not name the records of that register.`,
      );
    const laterStepIndex = stepIndexes.find((index) => index > (lastEntry ?? -1));
    if (laterStepIndex !== undefined)
      return {
        ...unknownFinding(`Entry ${laterStepIndex} is a change to the ${recordText}.`),
        facts: { later: laterStepIndex },
      };
    if (lastEntry !== undefined && !stepIndexes.includes(lastEntry))
      return unknownFinding(`The proof does not list entry ${lastEntry} as a change to the ${recordText}.`);
    if (statedRoot.loss !== undefined && (lastEntry ?? -1) < statedRoot.loss.index)
      return unknownFinding(
        `This log has no further change to the ${recordText}, but ${lostEntriesText} may have had one.`,
      );
    return toFinding(
      lastEntry === undefined
        ? `The register ${register} had no record with exactly the number "${record}"`
        : `Entry ${lastEntry} was the last change to the ${recordText}`,
    );
  });
  if (check.facts?.["later"] !== undefined)
    return { ...check, name: "later", status: "fail", trust: "the status proof" };
  return checkAge(checkNotInFuture(check, now), trust, now);
}

/** The time up to which a `status` check proves that the entry was current, in whole seconds since 1970. */
export function currentAsOfTime({ facts }: Check): number | undefined {
  return facts?.["asOf"] as number | undefined;
}

const refreshHint = "Get a new one: attestry proof refresh.";
const lostEntriesText = "the entries that were lost with its predecessor";

/** @param notaryKeyLists receives the keys that the root lists, if it is of the entry's log */
async function checkEntryStatus(
  bytes: Uint8Array,
  { statement, origin, trust }: TargetStatementContext,
  notaryKeyLists: (readonly Uint8Array[])[],
): Promise<CheckFinding> {
  const proof = parseStatusProof(bytes);
  const { statedRoot, tree, unmetCheck, toFinding } = await checkMapRoot(proof, trust);
  const { entry } = proof;
  if (entry === undefined || entry.index >= statedRoot.covered.size)
    throw new AttestryError("VERIFY_INCLUSION", "It is from before the entry.");
  checkInclusion({ ...entry, ...tree, leafHash: leafHash(statement.entry) });
  const listedIssuers = checkStatusValues(statedRoot.root, keysOfEntry(statement), proof).flatMap(parseIssuerList);
  if (unmetCheck !== undefined) return unknownFinding(`Its status proof does not count. ${unmetCheck.detail}`);
  const rootOrigin = statedRoot.covered.origin;
  if (rootOrigin !== origin && !logsShareKeys(trust, rootOrigin, origin))
    return unknownFinding(`Its status proof is of another log, ${rootOrigin}.`);
  notaryKeyLists.push(statedRoot.ownKeys);
  const { revokers } = withNotaryKeysAsRevokers(trust, statement, [{ keys: statedRoot.ownKeys }]);
  const laterIssuer = [statement.issuer, ...revokers].find((name) =>
    listedIssuers.some((id) => equalBytes(id, issuerId(name))),
  );
  if (laterIssuer !== undefined) {
    const detail = `The log has a later statement about it by ${laterIssuer}, which this proof does not show. ${refreshHint}`;
    return { ...unknownFinding(detail), facts: { by: laterIssuer } };
  }
  if (precedesLoss(statedRoot.loss, entry.index, statement))
    return unknownFinding(`Nothing in this log replaces or revokes it, but ${lostEntriesText} may have done so.`);
  return toFinding("Nothing had replaced or revoked it");
}

interface CheckedRoot {
  readonly statedRoot: StatedRoot;
  /** The tree named in the receipt of the statement that publishes the map's root. */
  readonly tree: { readonly size: number; readonly root: Uint8Array };
  /** The check of that receipt, if any, that the trust file requires and that did not pass. */
  readonly unmetCheck: Check | undefined;
  /** Builds the result of a passed check, with the text "`claim` as of TIME", where TIME is that of the map's root. */
  toFinding(claim: string): CheckFinding;
}

/** @throws if the root's proof is invalid regardless of the trust file */
async function checkMapRoot({ root }: StatusProof, trust: Trust): Promise<CheckedRoot> {
  const proof = parseProofFile(root);
  const [receipt] = proof.receipts;
  const coseKey = receipt?.evidence.receiptKey;
  const statedRoot = receipt && coseKey && readStatedRoot(proof.statement, receipt.index, [keyThumbprint(coseKey)]);
  if (!receipt || !coseKey || !statedRoot || statedRoot.covered.origin !== receipt.claims.iss)
    throw new AttestryError("MALFORMED_PROOF_FILE", "It has no statement of the map's root by the log.");
  const hash = leafHash(proof.statement.entry);
  const [{ signatureCheck }, { checks, confirmedTimes, logTime }] = await Promise.all([
    checkIssuerSignature({ ...proof, evidence: { coseKey } }),
    checkTree(receipt, hash, trust),
  ]);
  const unpassedChecks = [signatureCheck, ...checks].filter(({ status }) => status !== "pass");
  const fatalCheck = unpassedChecks.find(({ status, code }) => status === "fail" && code !== "VERIFY_UNTRUSTED");
  if (fatalCheck !== undefined) throw new AttestryError("VERIFY_INCLUSION", fatalCheck.detail);
  const unknownFeature = proof.unknownFeature ?? receipt.unknownFeature;
  if (unknownFeature !== undefined && unpassedChecks.every(({ status }) => status !== "fail"))
    throw unsupportedError({ ...unknownFeature, format: "map root" });
  // The root cannot be newer than the time at which others saw it, whatever the log claims.
  const time = Math.min(statedRoot.time, ...[...confirmedTimes, logTime ?? statedRoot].map((bound) => bound.time));
  return {
    statedRoot,
    tree: { size: receipt.size, root: receiptRoot(receipt, hash) },
    unmetCheck: unpassedChecks.find(({ status }) => status === "fail") ?? unpassedChecks[0],
    toFinding: (claim) => ({
      detail: `${claim} as of ${formatIsoTime(time)}.`,
      trust: `the map of current state, as the log ${receipt.claims.iss} signed it in entry ${receipt.index}`,
      facts: { asOf: time },
    }),
  };
}

/**
 * A status proof that is dated in the future proves nothing about the time between now and that date. The check then
 * becomes unknown: it has no `asOf`, and its fact `ahead` gives the difference in seconds.
 */
function checkNotInFuture(check: Check, now: number): Check {
  const time = currentAsOfTime(check) ?? now;
  if (time - now <= maxClockSkewSeconds) return check;
  const detail = `Its status proof is dated ${formatIsoTime(time)}. By this machine's clock that is in the future. Check the clock. ${refreshHint}`;
  return { name: "status", ...unknownFinding(detail), status: "unknown", facts: { ahead: time - now } };
}

function checkAge(check: Check, { maxStatusAge = Number.POSITIVE_INFINITY }: Trust, now: number): Check {
  const age = now - (currentAsOfTime(check) ?? now);
  if (age <= maxStatusAge) return check;
  const explanation = `That was ${age} seconds ago, and the trust file allows ${maxStatusAge}.`;
  return { ...check, status: "unknown", detail: `${check.detail} ${explanation}` };
}
