/** Describes what a credential or the proof of a row says, and the registered steps that a paper belongs to. */
import { parseStepName } from "../../register/step-meaning.ts";
import type { PaperStep } from "../api-types.ts";
import type { JudgeResult } from "../judge/judge-types.ts";

/** Adds the claims to the summary, if they are genuine. */
export function describeClaims(summary: string, result: JudgeResult): string {
  const { verdict, credential, row, report, behindSteps, registeredBy: registrant } = result;
  if (behindSteps !== undefined) {
    const agency =
      registrant &&
      ` It was registered by ${registrant.name ?? `the notary ${registrant.origin}`}, which did not issue the file.`;
    const provenText = `That change is proven in entry ${report?.entry?.index} of the log.${agency ?? ""}`;
    return `${describeSteps(behindSteps)} ${verdict === "verified" ? provenText : summary}`;
  }
  if (credential !== undefined) {
    const { register, record, version, claims, hidden } = credential;
    const claimsText = claims.map(({ name, value }) => `${name}: ${describeValue(value)}`).join("; ");
    const holder = report?.checks.find(({ name, status }) => name === "credential" && status === "pass")?.detail;
    const description = `${summary.replace(/[^.!?]$/, "$&.")} It says of ${register} ${record}, version ${version}: ${claimsText || "nothing"}.`;
    return `${description}${describeHidden(hidden, "part")}${holder === undefined ? "" : ` ${holder}`}`;
  }
  if (row === null && verdict === "altered")
    return "The scan is proven, but it did not have the row as this file shows it. Do not rely on it.";
  if (!row) return summary;
  const values = Object.entries(row.values).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const rowText = `At scan ${row.scan} of the guard ${row.guard}, the table ${row.table} had this row: ${values.join("; ")}.`;
  return `${summary} ${rowText}${describeHidden(row.hidden, "column")} It may have been changed or deleted since.`;
}

export const ancillaryNote = "This document is not the order itself; the standing is that of the order.";

export function describeSteps(steps: readonly PaperStep[]): string {
  const sentences = steps.map(({ register, record, name, day, salt, ended, isAncillary }, index) => {
    const sentence =
      parseStepName(name).origin !== "feed"
        ? `${index === 0 ? "Registered" : "Also registered"} on ${register} ${record}, on ${day}, with the change "${name}".`
        : `It came from the agency's own system on ${day}, for ${register} ${record}.`;
    if (isAncillary) return `${sentence} ${ancillaryNote}`;
    // A counter's steps say nothing by their names, so the standing tells of a release or a court's order.
    if (ended === undefined || name === "record" || salt !== undefined) return sentence;
    return `${sentence} The change "${ended.name}" of ${ended.day} has ended ${ended.isPartly ? "part of " : ""}its effect.`;
  });
  return sentences.join(" ");
}

function describeHidden(count: number, noun: string): string {
  if (count === 0) return "";
  return count === 1 ? ` 1 ${noun} is hidden.` : ` ${count} ${noun}s are hidden.`;
}

export function describeValue(value: string | number | boolean): string {
  if (typeof value !== "boolean") return String(value);
  return value ? "yes" : "no";
}
