/** English words for naming a person in a form: the picker, invitations and cards. */
import { words as share } from "./share.ts";

export const words = {
  share: share as typeof share,
  person: "Person",
  nobody: "No one chosen",
  you: "You",
  unnamed: (code: string): string => `Person ${code}`,
  hint: "Choose them by name. If they are not listed, invite them.",
  compare: (code: string): string => `“Your passkey” on their own device must show ${code}.`,
  missing: "Choose a person, or invite them.",
  invite: "Invite by QR code or link",
  invitation:
    "Let them scan this with their phone, or send them the link. Keep this page open: their name appears here.",
  waiting: "Waiting for their answer…",
  paste: "Paste a card’s link or a key instead",
  code: "Link or key",
  codeInvalid: "This is neither a card’s link nor a key. Copy all of it.",
  invitationPage: {
    title: "Someone wants to name you in an application",
    intro:
      "They need your name and your passkey. This approves nothing: you read the application first, and sign it separately.",
    brokenLink: "This link is incomplete. Scan the QR code again, or ask for a new invitation.",
    passkey: "Your passkey",
    name: "Your name",
    nameHint: "Only the person who invited you can read it.",
    send: "Send my name",
    sent: (code: string): string =>
      `Sent. Their form now shows your name, and ${code}. If it does not, send them your card from “Your passkey”.`,
    next: "Your passkey, and what awaits you",
    errors: {
      CONFLICT_EXISTS:
        "Someone has answered this invitation already. Tell the person who invited you, and ask for a new one.",
    },
  },
  card: {
    title: "Keep this person’s card",
    brokenLink: "This link is incomplete. Ask for the card again.",
    verifyWarning: (code: string): string =>
      `Anyone can put any name on a card. Keep it only if it came from that person: “Your passkey” on their own device shows ${code}.`,
    name: "Name",
    save: "Keep it on this device",
    notSaved: "This browser cannot save the card. Paste the card’s link into the form instead.",
    saved: "Kept. Forms on this device now offer this person by name.",
    findRecord: "Find the record",
  },
  ownCard: {
    intro: (code: string): string =>
      `Anyone who wants to name you in an application can invite you, or use your card. Their form then shows ${code}.`,
    show: "Show your card",
    name: "Name on the card",
    nameHint: "Anyone who gets the card can read it.",
    copy: "Copy your card’s link",
    code: "Your whole code, for programs",
  },
  savedCards: { heading: "Cards that you keep", remove: "Remove" },
};
