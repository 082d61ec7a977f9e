/** Decides whether an entry was registered before or after its issuer's revocation took effect. */
import { parseProofFile } from "../statement/proof-file.ts";
import { clocksDiffer } from "../verify/not-before.ts";
import type { Check, Report } from "../verify/report.ts";
import type { Withdrawal } from "./record-status.ts";

/**
 * Whether the entry was registered while its issuer was still enrolled. The log's own clock is good enough here,
 * because the end of the enrollment is also the log's claim.
 */
export function isBefore({ registeredAt, notAfter }: Report, { at }: Withdrawal): boolean {
  const registered = Math.min(registeredAt ?? Number.POSITIVE_INFINITY, notAfter?.time ?? Number.POSITIVE_INFINITY);
  return registered <= Date.parse(at) / 1000;
}

/**
 * For a proof whose time is after the revocation: whether it is certain that no earlier proof exists. An entry is in
 * every head from its registration on, and a mirror may have omitted the first such head. That is ruled out if the
 * entry is the last one of a head in the proof, or if the issuer dated the statement after the revocation.
 */
export function rulesOutEarlier(proof: Uint8Array, { entry }: Report, { at }: Withdrawal): boolean {
  const { statement, receipts } = parseProofFile(proof);
  const isFirstHead = receipts.some(({ size, claims }) => claims.iss === entry?.origin && size - 1 === entry?.index);
  return isFirstHead || (statement.issuedAt ?? 0) > Date.parse(at) / 1000 + clocksDiffer;
}

/**
 * The report for when the server claims that the entry's issuer was revoked, but the revocation or the entry's time is
 * not proven.
 */
export function withIssuerInDoubt(report: Report, { at }: Withdrawal): Report {
  const detail = `The server says that its signer is revoked since ${at.slice(0, 10)}, but does not prove that this applies to the entry. Ask the notary itself.`;
  const check: Check = { name: "status", status: "unknown", detail, trust: "nothing", facts: { wanted: 1 } };
  const { currentAsOf, ...rest } = report;
  const checks = [...report.checks.filter(({ name }) => name !== "status"), check];
  return { ...rest, verdict: "incomplete", summary: detail, checks };
}
