/** Limits what a log's keys can prove after they were replaced or stolen. */
import { AttestryError } from "../errors.ts";
import type { Receipt } from "../statement/receipt.ts";
import type { TrustedLog } from "../trust/trust-file.ts";
import { formatIsoTime } from "./run-check.ts";
import type { TimeBound } from "./verify-report.ts";

/**
 * A thief can sign any tree with any time, so stolen keys count only for a tree that an independent party saw before
 * the theft.
 * @param times when trusted witnesses, ledgers and time stamp authorities had seen the receipt's tree
 * @returns a sentence about the keys to add to the report; empty if they were not stolen
 * @throws VERIFY_UNTRUSTED
 */
export function checkRetiredKeys({ size }: Receipt, log: TrustedLog, times: readonly TimeBound[]): string {
  const { origin, lastSize, stolenSince } = log;
  const data = { origin, size, lastSize, stolenSince };
  if (lastSize !== undefined && size > lastSize) {
    const message = `These keys of the log ${origin} were replaced at tree size ${lastSize}, and the proof is of size ${size}. Someone else may have them.`;
    throw new AttestryError("VERIFY_UNTRUSTED", message, { data });
  }
  if (stolenSince === undefined) return "";
  const stolenText = `count as stolen since ${formatIsoTime(stolenSince)}`;
  const earlierBound = times.find(({ time }) => time < stolenSince);
  if (earlierBound !== undefined)
    return ` These keys ${stolenText}; the tree existed before, by ${earlierBound.basis}.`;
  const message = `These keys of the log ${origin} ${stolenText}, and no trusted witness, ledger or time stamp shows that the proof is older. Get it again under the log's new keys: attestry proof refresh.`;
  throw new AttestryError("VERIFY_UNTRUSTED", message, { data });
}

/** The error for a receipt signed with unknown keys, when all trusted keys of that log were stolen. */
export function unconfirmedKeysError({ origin, stolenSince }: TrustedLog): AttestryError {
  const message = `The trusted keys of the log ${origin} were stolen, so they cannot vouch for the keys of this proof. Ask the log's operator for the fingerprint of its new keys: attestry key accept.`;
  return new AttestryError("VERIFY_UNTRUSTED", message, { data: { origin, stolenSince } });
}
