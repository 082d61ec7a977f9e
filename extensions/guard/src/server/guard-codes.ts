/** The codes of the check of guards. */
import { afterHalfAnHour, type CodeDefinition, pass, stalled } from "@attestry/notary/internal/feature";
import type { GuardProblem } from "./guard-problems.ts";

export type GuardCode = `guard-${"working" | GuardProblem}`;

const retireHint = "If it is no longer needed, a registrar retires it, at /guards or with attestry guard retire.";

export const guardCodes: Readonly<Record<GuardCode, CodeDefinition>> = {
  "guard-working": pass(({ about }) => `The guard ${about} scans on time.`),
  "guard-overdue": stalled(
    "a guard is not watching",
    ({ about, time }) => [
      `The next scan of the guard ${about} is overdue.${time === undefined ? "" : ` Its last one is from ${time}.`}`,
      `Check that the guard runs, and reaches its database and this server. ${retireHint}`,
    ],
    { hasOwnNotice: true },
  ),
  "guard-unreported": stalled(
    "a guard is not watching",
    ({ about }) => [
      `The server has no report of the guard ${about}.`,
      `Run its next scan, which sends the reports again. ${retireHint}`,
    ],
    afterHalfAnHour,
  ),
  "guard-unscheduled": stalled(
    "a guard has no interval",
    ({ about }) => [
      `The guard ${about} has no interval, and has not scanned for over 36 hours.`,
      `Check that it runs. Use attestry guard run, or give its job's attestry guard scan the option --every. ${retireHint}`,
    ],
    afterHalfAnHour,
  ),
  "guard-no-rules": stalled(
    "a guard has reported no rule",
    ({ about }) => [
      `The guard ${about} has reported no rule, so a deletion or forgery may raise no alarm.`,
      `On the guard's machine, upgrade Attestry if it is older than this server. Then run attestry guard scan ${about}, which reports its rules or says how to add them.`,
    ],
    afterHalfAnHour,
  ),
  "guard-unreadable": stalled("a guard cannot read tables", ({ about, count }) => [
    `Tables that the guard ${about} could not find or read in its last scan: ${count}.`,
    'An old export and unreadable files count too. Let the guard read them, or leave them out: edit and run the command that attestry guard list prints. With --all, add --ignore "TABLE.*". Then scan again.',
  ]),
};
