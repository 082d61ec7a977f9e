/** Whether an entry is from before or after the time as of which its issuer is revoked. */
import { parseProofFile } from "../statement/proof-file.ts";
import { clocksDiffer } from "../verify/not-before.ts";
import type { Check, Report } from "../verify/report.ts";
import type { Withdrawal } from "./record-status.ts";

/**
 * Whether it was registered while its issuer was still enrolled. The log's own clock is good enough here, because the
 * end of the enrollment is also the log's claim.
 */
export function isBefore({ registeredAt, notAfter }: Report, { at }: Withdrawal): boolean {
  const registered = Math.min(registeredAt ?? Number.POSITIVE_INFINITY, notAfter?.time ?? Number.POSITIVE_INFINITY);
  return registered <= Date.parse(at) / 1000;
}

/**
 * Whether a proof that is not from before the revocation shows that no other proof is. Every later head of the log
 * proves an entry too, and a mirror may have left out the first. It cannot have if a head ends with the entry, or if the
 * issuer dated the statement after the revocation.
 */
export function rulesOutEarlier(proof: Uint8Array, { entry }: Report, { at }: Withdrawal): boolean {
  const { statement, receipts } = parseProofFile(proof);
  const isFirstHead = receipts.some(({ size, claims }) => claims.iss === entry?.origin && size - 1 === entry?.index);
  return isFirstHead || (statement.issuedAt ?? 0) > Date.parse(at) / 1000 + clocksDiffer;
}

/** The report on an entry whose issuer is said to be revoked, where that or the entry's time is not proved. */
export function withIssuerInDoubt(report: Report, { at }: Withdrawal): Report {
  const detail = `The server says that its signer is revoked since ${at.slice(0, 10)}, but does not prove that this applies to the entry. Ask the notary itself.`;
  const check: Check = { name: "status", status: "unknown", detail, trust: "nothing", facts: { wanted: 1 } };
  const { currentAsOf, ...rest } = report;
  const checks = [...report.checks.filter(({ name }) => name !== "status"), check];
  return { ...rest, verdict: "incomplete", summary: detail, checks };
}
