/** The strangers' quotas in words, for the descriptions of the routes that they limit (docs/limits.md). */
import { formatCount, formatSize } from "../../http/limit-words.ts";
import { leastDocumentBytes, type StrangerLimits } from "../state/allowance.ts";

type Act = "apply" | "object" | "withdraw" | "attach" | "follow" | "mail" | "confirm";

/** The paragraphs for each thing that a stranger can do. */
export function stateQuotas(limits: StrangerLimits): Readonly<Record<Act, readonly string[]>> {
  const change = formatSize(limits.changeBytes);
  const daily = `its network's daily ${formatSize(limits.listedBytesOfNetwork)}`;
  const [objections, open] = [formatCount(limits.objections), formatCount(limits.openObjections)];
  const perDay = `Strangers' subscriptions: ${formatCount(Math.floor(limits.listedBytes / limits.changeBytes))} a day in one register. Each uses ${change} of ${daily}.`;
  const inAll = `All subscriptions: ${formatCount(limits.follows)} in total, and ${formatCount(limits.followsOfRecord)} per record. Beyond that, staff and holders can still subscribe.`;
  return {
    apply: [
      `Strangers' listed applications: ${formatSize(limits.listedBytes)} a day in one register, and ${formatSize(limits.listedBytesOfNetwork)} per network. Each counts as its size plus ${change} per signer. At most ${formatCount(limits.waitingOnRecord)} can wait on one public record. An application that exceeds a quota stays unlisted until an official or a holder signs it.`,
      `Unlisted applications: ${formatSize(limits.unlistedBytes)} in total. Beyond that, the network that stored most loses its applications first. Each network's newest ${formatSize(limits.unlistedBytesOfNetwork)} are always kept.`,
    ],
    object: [
      `Strangers' objections: ${objections} to one application. After that, each further network can send one, up to ${formatCount(limits.objectionsInAll)} in all. A registrar can always file an objection.`,
      `While ${open} objections of strangers are open, a network's second or later objection uses ${change} of ${daily}.`,
    ],
    withdraw: [
      `Strangers' objections: each withdrawal uses ${change} of ${daily}. Strangers cannot withdraw while ${open} of their objections to the application are open, or once ${objections} were filed. A registrar can still dismiss them.`,
    ],
    attach: [
      `Strangers' documents: ${formatSize(limits.documentBytes)} a day, and ${formatSize(limits.documentBytesOfNetwork)} per network. Each counts as at least ${formatSize(leastDocumentBytes)}.`,
    ],
    follow: [
      perDay,
      `${inAll} So can strangers, with one webhook per record for each domain, such as \`example.org\`.`,
    ],
    mail: [`Mails that ask to confirm an address: ${formatCount(limits.mailsOfNetwork)} a day per network.`],
    confirm: [perDay, inAll],
  };
}
