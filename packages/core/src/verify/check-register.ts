/**
 * Checks an extract from a register: is every step since the first registration in the log, and did it obey the rules
 * in force at the time?
 */
import { equalBytes } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import type { Erasure } from "../register/erasure.ts";
import { checkHistory, type ProveEntry } from "../register/extract-history.ts";
import { isDay } from "../register/field-rules.ts";
import { isExpiredOn } from "../register/record-validity.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import type { PaperRecord } from "../statement/standing-marks.ts";
import { formatZonedTime } from "../text/time-zone.ts";
import type { Trust } from "../trust/trust-file.ts";
import { unsupportedError } from "../unknown-feature.ts";
import type { EntryVerification } from "./check-later-statements.ts";
import { checkRecordOnLedger } from "./check-record-on-ledger.ts";
import { unknownFinding } from "./check-tree.ts";
import { type CheckFinding, formatIsoTime, runCheck } from "./run-check.ts";
import type { Check, Confirmation } from "./verify-report.ts";

/** The `trust` text of this check, which says what its result relies on. */
const rulesTrustText = "the register's rules and the parties' signatures";
const engineTrustText = `${rulesTrustText}; the notary's own rules engine decided, and no ledger took part`;

/** Thrown when an entry's proof is incomplete, as opposed to invalid. */
class IncompleteProofError extends Error {}

function describeErasure({ record, digests, order, time }: Erasure): string {
  const valueCount = digests.length === 1 ? "1 value" : `${digests.length} values`;
  return ` ${valueCount} of ${record} erased on ${formatZonedTime(time)} by the order with SHA-256 ${order}.`;
}

/**
 * Describes the record's state as of the time when the extract was issued. Whether the record's last day has passed
 * since then is reported in the document's standing, not here.
 */
function describeState(state: string, lastDay: string | undefined, issuedAt: number): string {
  if (lastDay === undefined) return state;
  if (lastDay === "") return "with a last day in force that this proof does not show";
  const earliestLocalDay = formatIsoTime(issuedAt - 12 * 3600).slice(0, 10);
  return isExpiredOn(lastDay, earliestLocalDay) ? `expired after ${lastDay}` : `${state} until the end of ${lastDay}`;
}

export interface RegisterFinding {
  readonly checks: Check[];
  readonly record?: PaperRecord | undefined;
  /** The other organizations that signed for the record on its ledger. */
  readonly confirmation?: Confirmation | undefined;
}

/**
 * @param place where the extract's receipt puts it
 * @param verifyEntry verifies the proof of one step's log entry
 */
export async function checkRegister(
  proof: ProofFile,
  place: Pick<EntryVerification, "origin" | "index">,
  verifyEntry: (proof: ProofFile) => Promise<EntryVerification>,
  trust: Trust,
): Promise<RegisterFinding> {
  const { statement, evidence } = proof;
  const { extract, issuer } = statement;
  if (extract === undefined) return { checks: [] };
  let shownRecord: PaperRecord | undefined;
  let confirmation: Confirmation | undefined;
  const { history, ledgerHeaders } = evidence;
  const prove: ProveEntry = async (bytes, digest) => {
    const entry = parseProofFile(bytes);
    const verification = await verifyEntry(entry);
    const { subject, contentType } = entry.statement;
    if (!equalBytes(entry.statement.digest, digest)) throw new AttestryError("VERIFY_DIGEST");
    if (verification.origin !== place.origin)
      throw new AttestryError("VERIFY_REGISTER", "A change is in another log than the extract.");
    if (verification.status === "open" && verification.unsupportedCheck !== undefined)
      throw unsupportedError({ format: "history", reason: verification.unsupportedCheck.detail });
    if (verification.status === "open") throw new IncompleteProofError(verification.detail);
    if (verification.status !== "proven") {
      // If the only problem is that no trusted party vouches for the step, the step is untrusted, and not a forgery.
      const code = verification.fatalCheck === undefined ? "VERIFY_UNTRUSTED" : "VERIFY_REGISTER";
      throw new AttestryError(code, `A change is not proven: ${verification.detail}`);
    }
    return { index: verification.index, issuer: entry.statement.issuer, subject, contentType };
  };
  const check = async (): Promise<CheckFinding> => {
    if (history === undefined)
      return unknownFinding(
        "It is an extract from a register, and the record's history did not come with the proof. Get a new extract.",
      );
    try {
      const {
        record,
        steps: stepCount,
        erasures,
        nameOf,
        ledger,
        lastDay,
        force,
      } = await checkHistory(history, extract, { index: place.index, issuer }, prove);
      if (ledger !== undefined && ledger.proof === undefined)
        throw new IncompleteProofError("the proof of its ledger did not come along. Get a new extract.");
      const ledgerFinding =
        ledger?.proof && (await checkRecordOnLedger({ ...ledger, proof: ledger.proof }, ledgerHeaders, trust));
      confirmation = ledgerFinding?.confirmation;
      shownRecord = { ...force, ...(lastDay && isDay(lastDay) && { lastDay }) };
      const holders = record.holders.map(({ party, share }) => `${share.join("/")} ${nameOf(party) ?? party}`);
      const { register, number, version } = record;
      const state = describeState(record.state, lastDay, statement.issuedAt ?? 0);
      const holdersText = holders.length === 0 ? "" : ` Holders: ${holders.join("; ")}.`;
      const entryTexts = record.entries.map(({ id, kind, party, until }) => {
        const holderName = party === undefined ? undefined : nameOf(party);
        const untilText = until === undefined ? "" : ` until ${formatZonedTime(until)}`;
        return `${kind} ${id}${holderName === undefined ? "" : ` of ${holderName}`}${untilText}`;
      });
      const entriesText = entryTexts.length === 0 ? "" : ` On it: ${entryTexts.join("; ")}.`;
      const stepsText = stepCount === 1 ? "Its one change" : `Each of its ${stepCount} changes`;
      const detail = `Version ${version} of ${register} ${number}, ${state}. ${stepsText} is in the log and obeyed the rules.${holdersText}${entriesText}${erasures.map(describeErasure).join("")}`;
      const facts = { register, record: number, version, steps: stepCount, ...ledgerFinding?.facts };
      if (ledgerFinding === undefined) return { detail, trust: engineTrustText, facts };
      return {
        detail: `${detail} ${ledgerFinding.detail}`,
        trust: `${rulesTrustText}; ${ledgerFinding.trust}`,
        facts,
      };
    } catch (error) {
      if (error instanceof IncompleteProofError)
        return unknownFinding(`The record's history cannot be told yet: ${error.message}`);
      throw error;
    }
  };
  const checks = [await runCheck("register", engineTrustText, check)];
  return { checks, record: shownRecord, confirmation };
}
