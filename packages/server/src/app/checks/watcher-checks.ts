/** The check of devices, which work unattended. None passes without a recent success. */
import type { Device, Devices } from "@attestry/evidence/internal/devices";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { CheckResult, Checks } from "./finding.ts";

export interface WatcherSubject {
  readonly devices: Pick<Devices, "list">;
}

export const watcherChecks: Checks<WatcherSubject> = {
  async devices({ devices }) {
    const all = await devices.list();
    const count = all.filter(({ health }) => health === "working").length;
    const names = all.filter(({ health }) => health === "away").map(({ credential }) => credential.name);
    return [...all.flatMap(checkDevice), ...(count > 0 ? [{ code: "devices-working", count, names } as const] : [])];
  },
};

function checkDevice({ credential, health, lastSeenAt, lastReport }: Device): CheckResult[] {
  const facts = { about: credential.name, time: toIsoTime(lastSeenAt ?? credential.addedAt) };
  const problems = lastReport?.report.problems ?? [];
  if (health === "silent") return [{ code: "device-silent", ...facts }];
  if (health === "failing") return [{ code: "device-failing", ...facts, problem: problems.join(" ") }];
  // Switching a device off has not mended it.
  if ((health === "stopped" || health === "away") && problems.length > 0) return [{ code: "device-off", ...facts }];
  return [];
}
