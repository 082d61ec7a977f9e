/** Whether the people on duty can be reached. Only what a receiver has lately accepted counts, not the settings. */

import { secondsPerDay } from "@attestry/core/internal/units";
import {
  channelsOf,
  type DeliveryRecord,
  hashReceivers,
  type NoticeChannel,
  type NoticeConfig,
} from "@attestry/notary/internal/notices";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { CheckResult } from "./finding.ts";

/** The notary tries its mail server every hour. A webhook cannot be tried without a message. */
const maxSilenceSeconds: Readonly<Record<NoticeChannel, number>> = {
  mail: 2 * secondsPerDay,
  webhook: 90 * secondsPerDay,
};

/** @param now seconds of Unix time */
export function checkDelivery(config: NoticeConfig, record: DeliveryRecord, now: number): CheckResult {
  const names = channelsOf(config);
  if (names.length === 0) return { code: "notices-missing" };
  const [failure] = names.flatMap((channel) => record[channel]?.failure ?? []);
  if (failure !== undefined)
    return { code: "notices-stuck", time: toIsoTime(Math.floor(failure.since / 1000)), problem: failure.problem };
  const untried = names.filter((channel) => {
    const { receiversHash, lastAcceptedAt, lastConnectedAt = 0 } = record[channel] ?? {};
    if (lastAcceptedAt === undefined || receiversHash !== hashReceivers(config, channel)) return true;
    return now - Math.max(lastAcceptedAt, lastConnectedAt) / 1000 > maxSilenceSeconds[channel];
  });
  return untried.length > 0 ? { code: "notices-untried", names: untried } : { code: "notices-on", names };
}
