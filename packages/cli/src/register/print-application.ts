import type { ApplicationState, ApplicationSummary } from "@attestry/core/client";
import { stepOf } from "@attestry/core/internal/signing";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import { quoteWord } from "@attestry/files/internal/quote";
import type { ExitCode } from "../command.ts";
import { warnIfBehind } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { type ApplicationDescription, formatApplication } from "./format-application.ts";

export function printApplication(
  state: ApplicationState,
  output: Output,
  description: ApplicationDescription = formatApplication([]),
): ExitCode {
  const { application, record, state: status, reason, message, missing = [], until } = state;
  output.printJson(state);
  warnIfBehind(state, output);
  const colourUnlessRefused = status === "registered" ? "green" : "yellow";
  const colour = status === "refused" ? "red" : colourUnlessRefused;
  output.line(
    `Application ${application} on ${sanitize(record)}: ${output.style(colour, status)}. ${reason === "APPROVALS" && !state.ledgerWait ? "" : sanitize(message)}`.trimEnd(),
  );
  for (const { question, text } of state.answers ?? []) output.line(sanitize(`  ${question} Answer: ${text}`));
  if (reason === "IMPOSSIBLE") return 0;

  // Leave out blocking entries that no approval can override. Only another step can end those, and the application's
  // message names that step.
  const missingApprovals = missing.filter(
    ({ as: role, party, entry }) => entry === undefined || party !== undefined || role === "order",
  );
  // During a notice period, the message names the people whose approval would end that period.
  const requiredApprovals = reason === "NOTICE" ? [] : missingApprovals;
  for (const [index, approval] of requiredApprovals.entries())
    output.line(
      `  ${description.areAlternatives(approval, requiredApprovals[index - 1]) ? "or instead" : "still to approve"}: ${sanitize(description.describeMissing(approval))}`,
    );
  if (reason === "APPROVALS" && description.vacancyText && !state.ledgerWait)
    output.line(`  ${sanitize(description.vacancyText)}`);
  if (status === "registered" && description.certificateCommand)
    output.line(`  The certificate: ${sanitize(description.certificateCommand)}`);
  if (status === "registered" && description.resultingState !== undefined)
    output.line(`  ${sanitize(record)} is now ${sanitize(description.resultingState)}.`);
  if (status === "registered" && description.nextStep) output.line(`  ${sanitize(description.nextStep)}`);
  if (status !== "waiting" && status !== "received") return status === "refused" ? 1 : 0;
  if (until !== undefined)
    output.line(`  ${requiredApprovals.length > 0 ? "by" : "decided again by"} ${formatZonedTime(until)}`);
  if (status === "received") output.line("  It is deleted after a day unless it is listed by then.");
  if (missingApprovals.length > 0 || status === "received")
    output.line(`  each with: ${formatApproveCommand(state)} --key KEY.pem --dry-run`);
  return 0;
}

/** The start of the command that approves this application. */
export function formatApproveCommand(application: ApplicationState): string {
  return `attestry register approve ${quoteWord(stepOf(application).step.register)} ${application.application}`;
}

export function printWarnings({ warnings = [], officialNames = [] }: ApplicationState, output: Output): void {
  const messages = [
    ...officialNames.map(
      (name) =>
        `A party has the name of ${name}, an official of this register. Check whether that official gains by it.`,
    ),
    ...warnings.map(({ message }) => message),
  ];
  for (const message of messages) output.line(`  ${output.style("yellow", `Warning: ${sanitize(message)}`)}`);
}

/** Prints one line for each pending application, below a list of records. */
export function printPending(applications: readonly ApplicationSummary[], output: Output): void {
  if (applications.length > 0) output.line("Pending applications:");
  for (const { application, record, name, about = [], message } of applications)
    output.line(
      `${String(application).padStart(6)}  ${sanitize([`${record}: ${name}`, ...about, message].join("  "))}`,
    );
}
