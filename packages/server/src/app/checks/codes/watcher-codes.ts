/** The codes of the checks of guards and devices. */

import { afterHalfAnHour, type CodeDefinition, pass, stalled, unknown } from "../../../features/code-definition.ts";
import type { GuardProblem } from "../../../features/guards/guard-problems.ts";

export type WatcherCode =
  | `guard-${"working" | GuardProblem}`
  | `device-${"silent" | "failing" | "off"}`
  | "devices-working";

const retireHint = "If it is no longer needed, a registrar retires it, at /guards or with attestry guard retire.";

export const watcherCodes: Readonly<Record<WatcherCode, CodeDefinition>> = {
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
  "guard-unreadable": stalled("a guard cannot read tables", ({ about, count }) => [
    `Tables that the guard ${about} could not find or read in its last scan: ${count}.`,
    'Let its login read them, or leave them out: edit and run the command that attestry guard list prints. With --all, add --ignore "TABLE.*". Then scan again.',
  ]),
  "devices-working": pass(({ count, names: awayNames = [] }) => {
    const text = `Devices that are recording, and report no problem: ${count}.`;
    return awayNames.length === 0 ? text : `${text} Off or offline, and so not checked: ${awayNames.length}.`;
  }),
  "device-silent": stalled(
    "a device has stopped reporting",
    ({ about, time }) => [
      `Nothing was heard from the device ${about} since ${time}.`,
      "Check its power and its connection. If it is meant to be off for so long, say so in Administration, Cameras, or with attestry devices set-silence. If it is gone permanently, revoke it.",
    ],
    { isGathered: true },
  ),
  "device-failing": stalled(
    "a device reports a problem",
    ({ about, problem }) => [
      `The device ${about} reports a problem. ${problem}`.trim(),
      "attestry devices, and Administration, Cameras, show what each device reports.",
    ],
    { isGathered: true, isAftermathOf: "device-silent" },
  ),
  "device-off": unknown(({ about, time }) => [
    `The device ${about} has been off since ${time}, and had a problem then.`,
  ]),
};
