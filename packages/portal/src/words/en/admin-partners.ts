/** English words of the section in which offices are paired. */
import type { Pairing } from "@attestry/core/client";

const conditions: Record<NonNullable<Pairing["condition"]>, string> = {
  working: "The pairing works.",
  waiting: "Waiting for their administrator to confirm the code too.",
  silent: "Their server is not responding, so you cannot vouch for their new records. Call their administrator.",
  refuses: "They refuse to vouch for you: they have seen a different history of your log.",
  shorter: "Their log lacks entries that you have vouched for. Call their administrator.",
  rewritten:
    "Alarm: their log contradicts what you have vouched for. Tell the head of your agency. The evidence is in the record of actions.",
  successor:
    "They have started a log under a new name, for example after a restore. You vouch for it only once you pair again.",
  "other-log": "Their URL now serves a log with keys that you do not know. Call their administrator.",
  outdated:
    "Your agency has new keys, for example after a restore, so it no longer vouches for them. Send them a new invitation.",
  "memory-lost":
    "Your record of what you have vouched for is missing or old, so you no longer vouch for them. Create new keys, and pair again.",
};

export const partners = {
  intro:
    "Two agencies can vouch for each other. Each would then notice if the other’s log were ever rewritten. No records or personal names leave your agency.",
  manual: "In the manual: pair with another agency",
  localAddress:
    "Your server’s URL works only on its own computer, so no other agency can reach it. Unless this is a trial, first give it a public URL, as the checklist says.",
  noAddress: "The other agency must be able to reach your server. First give it a public URL, as the checklist says.",
  technicalReason: "Reason, for IT staff",
  none: "Your agency is not paired with any other.",
  invite: "Invite an agency",
  makeInvitation: "Create an invitation",
  accept: "Accept an invitation",
  acceptInvitation: "Accept the invitation",
  invitation: "Invitation",
  pasteHint: "Paste the text that the other administrator has sent you.",
  sendHint: "Send this text to the other agency’s administrator, for example by email. It works once, for 14 days.",
  copy: "Copy",
  copied: "Copied.",
  copyByHand: "Select the text, and copy it.",
  ask: "Ask them to vouch for our records",
  askHint: "Without this, only you vouch for them, as a state archive does for its counties.",
  askLimit: "Enough agencies vouch for you already. You can still vouch for this one.",
  openInvitation: "Waiting for an agency to accept",
  directions: {
    both: "You vouch for each other.",
    them: "They vouch for you.",
    us: "You vouch for them.",
  },
  compare:
    "Call their administrator, at a number that you already know, and read this code to each other. Also check their name and URL above.",
  confirm: "The codes match",
  conditions: conditions as typeof conditions,
  followsSuccessor: "They have started a log under a new name. By confirming, you accept it in place of the old one.",
  missing: (count: number): string =>
    count === 0
      ? "Their log has every entry that you have vouched for."
      : `Their log lacks at least ${count} ${count === 1 ? "entry" : "entries"} that you have vouched for. Ask them what was lost.`,
  comparisons: {
    agrees: "Your agency still compares their log. It has every entry that you have vouched for.",
    differs: "Your agency still compares their log. It differs from what you have vouched for.",
    unknown: "Their log could not be compared with what you have vouched for. Your agency keeps trying.",
  },
  witnessSilent: "They have stopped vouching for your new records. Call their administrator.",
  working: "Working",
  attention: "Needs attention",
  since: "Since",
  endedBy: {
    us: "You have ended this pairing. Earlier proofs keep their confirmation.",
    them: "They have ended this pairing. Earlier proofs keep their confirmation.",
    renewal: "A new pairing has replaced this one. Earlier proofs keep their confirmation.",
  },
  former: (count: number): string => `Former partners (${count})`,
  cancel: "Stop pairing",
  cancelTitle: "Stop this pairing?",
  cancelText:
    "Do so if the codes differ: someone else may have answered in the other agency’s place. You can start again.",
  end: "End the pairing",
  endTitle: "End this pairing?",
  endText:
    "Neither agency then vouches for the other’s new records, and they are told. Earlier proofs keep their confirmation.",
  acknowledge: "Acknowledge",
  acknowledgeTitle: "Acknowledge this warning?",
  acknowledgeText: "The people on duty are then no longer reminded of it.",
  withdraw: "Stop trusting",
  withdrawTitle: "Stop trusting their earlier confirmations?",
  withdrawText:
    "Do so only if their keys were stolen. They are removed from your trust file, and earlier proofs lose their confirmation.",
  newKeys: "Create new keys",
  newKeysTitle: "Vouch for others with new keys?",
  newKeysText: "Each agency that you vouch for must then pair with you again.",
  errors: {
    MALFORMED_REQUEST: "This is not a complete invitation from another agency. Copy all of it, and try again.",
    NOT_FOUND: "This invitation was used or canceled, or has expired. Start again with a new one.",
    CONFLICT_EXISTS:
      "Your agency has created or used this invitation already, or is paired with that agency under another name or URL. See the list. If their log has gone back to an earlier name, the log needs a new name.",
    POLICY_FORBIDDEN: "The invitation’s URL is not a secure public URL, so nothing was sent there.",
    POLICY_AUTHORITY: "They do not ask you to vouch for them. Ask them to vouch for you, or get a new invitation.",
    POLICY_TOO_LARGE: "Enough agencies vouch for you already. End one of those pairings first.",
    UNAVAILABLE_SERVER: "Their server, or yours, does not answer. Try again, or call their administrator.",
    UNAVAILABLE_LOG: "Your agency cannot vouch for them with its current keys. Create new keys, and pair again.",
    VERIFY_CONSISTENCY:
      "Your earlier pairing with this agency has an alarm about its records. Find out why. To continue, end that pairing in the list, or choose “Acknowledge” if it has ended. Then confirm this code.",
    VERIFY_INCLUSION:
      "Their log differs from what this page showed. Reload the page to see how many entries are missing.",
    VERIFY_SIGNATURE: "The answer did not come from the agency that created the invitation. Ask for a new one.",
  },
};
