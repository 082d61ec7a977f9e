/** The checks of what works unattended: feeds and devices. None passes without a recent success. */
import type { Device, Devices } from "../../features/evidence/devices/devices.ts";
import { listConditions } from "../../features/feeds/describe-feed.ts";
import type { Feeds } from "../../features/feeds/feeds.ts";
import { toIsoTime } from "../../platform/system/iso-time.ts";
import type { CheckResult, Checks } from "./finding.ts";

export interface WatcherSubject {
  readonly feeds: Pick<Feeds, "list"> | undefined;
  readonly devices: Pick<Devices, "list">;
}

export const watcherChecks: Checks<WatcherSubject> = {
  feeds: ({ feeds }) => checkFeeds(feeds),

  async devices({ devices }) {
    const all = await devices.list();
    const count = all.filter(({ health }) => health === "working").length;
    const names = all.filter(({ health }) => health === "away").map(({ credential }) => credential.name);
    return [...all.flatMap(checkDevice), ...(count > 0 ? [{ code: "devices-working", count, names } as const] : [])];
  },
};

export async function checkFeeds(feeds: WatcherSubject["feeds"]): Promise<CheckResult[]> {
  return ((await feeds?.list()) ?? []).flatMap((feed) =>
    listConditions(feed).map(
      ({ condition, ...facts }): CheckResult => ({ code: `feed-${condition}`, about: feed.name, ...facts }),
    ),
  );
}

function checkDevice({ credential, health, lastSeenAt, lastReport }: Device): CheckResult[] {
  const facts = { about: credential.name, time: toIsoTime(lastSeenAt ?? credential.addedAt) };
  const problems = lastReport?.report.problems ?? [];
  if (health === "silent") return [{ code: "device-silent", ...facts }];
  if (health === "failing") return [{ code: "device-failing", ...facts, problem: problems.join(" ") }];
  // Switching a device off has not mended it.
  if ((health === "stopped" || health === "away") && problems.length > 0) return [{ code: "device-off", ...facts }];
  return [];
}
