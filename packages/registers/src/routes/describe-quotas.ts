/** The strangers' quotas in words, for the descriptions of the routes that they limit (docs/reference/limits.md). */
import { formatCount, formatSize } from "@attestry/platform/internal/http";
import { minDocumentBytes, type StrangerLimits } from "../store/state/stranger-quota.ts";

type StrangerAction = "apply" | "object" | "withdraw" | "attach" | "follow" | "mail" | "confirm";

/** The paragraphs for each thing that a stranger can do. */
export function describeQuotas(limits: StrangerLimits): Readonly<Record<StrangerAction, readonly string[]>> {
  const changeSize = formatSize(limits.bytesPerChange);
  const dailyQuota = `its network's daily ${formatSize(limits.dailyListedBytesPerNetwork)}`;
  const maxObjections = formatCount(limits.maxObjections);
  const maxPending = formatCount(limits.maxOpenObjections);
  const perDayText = `Strangers' subscriptions: ${formatCount(Math.floor(limits.dailyListedBytes / limits.bytesPerChange))} a day in one register. Each uses ${changeSize} of ${dailyQuota}.`;
  const totalText = `All subscriptions: ${formatCount(limits.maxWebhooks)} in total, and ${formatCount(limits.maxWebhooksPerRecord)} per record. Beyond that, staff and holders can still subscribe.`;
  return {
    apply: [
      `Strangers' listed applications: ${formatSize(limits.dailyListedBytes)} a day in one register, and ${formatSize(limits.dailyListedBytesPerNetwork)} per network. Each counts as its size plus ${changeSize} per signer. At most ${formatCount(limits.maxWaitingPerRecord)} can wait on one public record. An application that exceeds a quota stays unlisted until an official or a holder signs it.`,
      `Unlisted applications: ${formatSize(limits.maxUnlistedBytes)} in total. Beyond that, the network that stored most loses its applications first. Each network's newest ${formatSize(limits.reservedBytesPerNetwork)} are always kept.`,
    ],
    object: [
      `Strangers' objections: ${maxObjections} to one application. After that, each further network can send one, up to ${formatCount(limits.maxTotalObjections)} in all. A registrar can always file an objection.`,
      `While ${maxPending} objections of strangers are open, a network's second or later objection uses ${changeSize} of ${dailyQuota}.`,
    ],
    withdraw: [
      `Strangers' objections: each withdrawal uses ${changeSize} of ${dailyQuota}. Strangers cannot withdraw while ${maxPending} of their objections to the application are open, or once ${maxObjections} were filed. A registrar can still dismiss them.`,
    ],
    attach: [
      `Strangers' documents: ${formatSize(limits.dailyDocumentBytes)} a day, and ${formatSize(limits.dailyDocumentBytesPerNetwork)} per network. Each counts as at least ${formatSize(minDocumentBytes)}.`,
    ],
    follow: [
      perDayText,
      `${totalText} So can strangers, with one webhook per record for each domain, such as \`example.org\`.`,
    ],
    mail: [`Emails that ask to confirm an address: ${formatCount(limits.dailyMailsPerNetwork)} a day per network.`],
    confirm: [perDayText, totalText],
  };
}
