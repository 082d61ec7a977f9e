/** The basis of a positive verdict: who vouches for the signer, who for the time, and who else confirms the record. */
import type { VouchedBy } from "@attestry/core";
import { formatUtcTime } from "../terminal/format-time.ts";
import type { FileReport } from "./judge-exhibit.ts";

const signerTexts: Readonly<Record<VouchedBy["signer"], string>> = {
  trust_file: "Your trust file vouches for the signer",
  authority: "An authority that the notary accepts certifies the signer",
  log: "The notary alone vouches for the signer",
  nobody: "No one vouches for the signer (the proof itself names its log's keys)",
};
const timeTexts: Readonly<Record<VouchedBy["time"], string>> = {
  witnesses: "witnesses for the time",
  ledger: "a ledger for the time",
  authority: "a time stamp authority for the time",
  log: "the log's own clock for the time",
  nobody: "no one for the time",
};

export function describeBasis({ signer, time }: VouchedBy, report: FileReport): string {
  return [`${signerTexts[signer]}, ${timeTexts[time]}.`, ...describeConfirmations(report)].join(" ");
}

/** As `describeBasis`, below a line that has named the clock already. */
export function describeOtherParties({ signer, time }: VouchedBy, report: FileReport): string {
  const sentences = describeConfirmations(report);
  const hasOpenStamp = report.checks.some(({ name, status }) => name === "time_stamps" && status === "unknown");
  if (report.confirmedBy === undefined && (time === "log" || time === "nobody"))
    sentences.push("No outsider whom you trust confirms it.");
  else if (report.confirmedBy === undefined && report.notAfter?.independent)
    sentences.unshift(`The time is confirmed by ${formatList(report.notAfter.names)}.`);
  sentences.push(`${signerTexts[signer]}.`);
  if (hasOpenStamp && !report.notAfter?.independent) sentences.push("Its time stamp was not counted (see --verbose).");
  return sentences.join(" ");
}

export function describeConfirmations({ notAfter, confirmedBy = [], lateConfirmation }: FileReport): string[] {
  if (notAfter?.independent === false && notAfter.source !== "log" && confirmedBy.length === 0)
    return ["Nothing shows that anyone but the agency confirms it."];
  const confirmations = confirmedBy.map(({ organizations, since, isTimeOnly, isOfRecord }) => {
    const names = formatList(organizations);
    if (isOfRecord)
      return `Also confirmed by ${names}, since ${formatUtcTime(since)}: that the register's ledger has this version of the record.`;
    return isTimeOnly
      ? `The time stamp of ${names} confirms only a time: it existed by ${formatUtcTime(since)}.`
      : `Also confirmed by ${names}, since ${formatUtcTime(since)}: the time, and that the log has one history.`;
  });
  if (lateConfirmation?.timelyWitnesses !== undefined)
    confirmations.push(
      `It is dated ${formatUtcTime(lateConfirmation.claimedAt)}, confirmed only by ${formatList(lateConfirmation.timelyWitnesses)}. Your trust file asks for more, and by its rules the first outside time is ${formatUtcTime(lateConfirmation.confirmedAt)}. If the date matters, rely on the later one, or ask the other witnesses when they joined.`,
    );
  else if (lateConfirmation !== undefined)
    confirmations.push(
      `It is dated ${formatUtcTime(lateConfirmation.claimedAt)}, but the first outside time is ${formatUtcTime(lateConfirmation.confirmedAt)}. If the date matters, rely on the later one, or ask the agency for earlier outside proof.`,
    );
  return confirmations;
}

const formatList = (names: readonly string[]): string => new Intl.ListFormat("en").format(names);
