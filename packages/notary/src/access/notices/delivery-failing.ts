/** Whether mail or the webhook fails now, for the status and the metrics. */
import type { Notices } from "./notices.ts";

export function isDeliveryFailing(notices: Pick<Notices, "listChannels" | "getDeliveryRecord">): boolean {
  return notices.listChannels().some((channel) => notices.getDeliveryRecord()[channel]?.failure !== undefined);
}
