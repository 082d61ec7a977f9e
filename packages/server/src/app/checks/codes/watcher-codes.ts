/** The codes of the checks of devices. */

import { type CodeDefinition, pass, stalled, unknown } from "@attestry/notary/internal/feature";

export type WatcherCode = `device-${"silent" | "failing" | "off"}` | "devices-working";

export const watcherCodes: Readonly<Record<WatcherCode, CodeDefinition>> = {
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
