/** English words of exporting exhibits for a court, and of disclosing them. */
import { words as share } from "./share.ts";

export const words = {
  share: share as typeof share,
  export: "Export a package",
  disclose: "Disclose",
  exportTitle: (count: number): string => `Export ${count === 1 ? "1 exhibit" : `${count} exhibits`} for a court`,
  discloseTitle: (count: number): string => `Disclose ${count === 1 ? "1 exhibit" : `${count} exhibits`}`,
  contents:
    "The package contains the exhibits with their subtitles, positions, titles, officers, proofs and custody records. It also has an index, a draft declaration and a page that verifies everything. Notes are not included.",
  unredacted: "These have a redacted copy, but you have chosen the unredacted original:",
  outdated: "These redacted copies have a newer one:",
  case: "Case",
  caseHint: "Actions for other cases are withheld.",
  chooseCase: "Choose…",
  forCase: (number: string): string => `This is for case ${number}. Actions for other cases are withheld.`,
  noCase: "These exhibits share no case, so all actions for a case are withheld.",
  notOneCase: "Choose exhibits from one case.",
  preview: {
    files: {
      heading: "Files that the recipient gets",
      renamed: (name: string): string => `(the recipient sees it as ${name})`,
    },
    names: {
      heading: "Names and titles that the recipient reads",
      kinds: {
        title: "Title",
        officer: "Officer",
        record: "Record number",
        signer: "Signed by",
        original: "The original’s record number",
        maker: "Redacted by",
        reason: "Reason",
      },
    },
    heading: "What the custody records reveal",
    hint: "The recipient reads each checked line. For unchecked lines, the recipient sees only the time.",
    counts: (shown: number, withheld: number): string => `Actions shown: ${shown}. Withheld: ${withheld}.`,
    recipients: (names: string): string => `It names these earlier recipients: ${names}.`,
    undecided: "May belong to another case.",
    withheld: "Not part of this case.",
  },
  purpose: "What it is for",
  purposeHint: "Such as “Discovery in State v. Doe”. The package and the custody record show it.",
  recipient: "Recipient’s name",
  address: "Recipient’s email address",
  addressHint:
    "The link is sent to this address, and so is a code each time the link is opened. Leave it empty to hand the link over yourself.",
  noMail: "This system sends no email, so you hand the link over yourself.",
  days: "Days until the link expires",
  invalid: {
    case: "Choose the case.",
    text: "Fill this in, with ordinary characters.",
    address: "Enter an email address such as name@example.org.",
    days: "Enter a number from 1 to 365.",
  },
  createPackage: "Create the package",
  send: "Send",
  close: "Close",
  checking: "Checking the exhibits",
  download: (size: string): string => `Download the package (${size})`,
  ready: "You can download it, or resume the download, for a day.",
  sent: (address: string): string => `The link was sent to ${address}.`,
  unconfirmed: (names: string): string =>
    `The confirmation of ${names} is still missing, and the package says so. You can hand it over now. Once they confirm, the recipient can verify this same package in full.`,
  linkInstructions:
    "Give this link only to the recipient. The first passkey created with the link becomes the only one that can open it. The link is shown only now.",
  errors: {
    CONFLICT_EXISTS:
      "Your first try may have arrived, and nothing was sent now. Close this and check the disclosures, or send again.",
    POLICY_ERASED: "One of these exhibits was erased. Leave it out.",
    POLICY_PASSKEY_ADDRESS: "Passkeys do not work at this site’s URL. Give an email address, or ask an administrator.",
    MALFORMED_REQUEST: "A package has at most 500 exhibits, and a name at most 150 characters.",
    PUSHBACK: "Other packages are being created. Try again in a minute.",
    UNAVAILABLE_LOG: "A package created now would not verify. Try again later.",
    FATAL_CORRUPT: "An exhibit is damaged, so nothing was handed over. Tell an administrator.",
  },
  list: {
    heading: "Disclosures",
    privacyNote: "The system does not record what the recipient views, or when.",
    summary: (count: number, sender: string): string =>
      `${count === 1 ? "1 exhibit" : `${count} exhibits`}, sent by ${sender} on`,
    case: (number: string): string => `Case ${number}.`,
    openUntil: "Open until",
    withdraw: "Revoke",
    withdrawWarning: "The link stops working at once. What was downloaded stays with the recipient.",
    withdrawNow: "Revoke now",
    states: {
      packing: "Being created",
      unsent: "The email has not been sent yet. The system retries every minute",
      refused:
        "Not sent: the mail server refused the email. Check the address and disclose again, or leave the address empty and hand the link over yourself",
      delivered: "Delivered",
      received: "Receipt confirmed",
      withdrawn: "Revoked",
      expired: "Expired",
      stopped:
        "Stopped: one of its files may no longer go out, so the link does not work. Disclose again what the recipient needs",
      interrupted: "Interrupted: disclose it again",
    },
  },
};
