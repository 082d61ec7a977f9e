/** English words of the section "After a restore" in the page `admin`. */
export const restore = {
  open: "The notary is open. Nothing is left to confirm.",
  behind:
    "This copy lacks its newest registrations, so it cannot be reopened. Restore a newer backup, or begin a successor log.",
  behindLink: "How to go on",
  intro: (time: string): string =>
    `The notary was restored from the backup of ${time}. It knows nothing of what was done since, so ask the staff.`,
  access: {
    heading: "1. Who may come back in",
    text: "Nothing below works yet. End whatever was ended after the backup, and whatever you do not recognize.",
    people: "Changes of roles and lost passkeys are repeated under People.",
    none: "None.",
    since: "since",
    label: "Let these work again",
    title: "Are these lists right?",
    confirmText: "Everybody and everything that is still listed works again at once.",
    done: "Confirmed. Staff, programs and links work again.",
  },
  grants: {
    person: {
      heading: "Staff and invitations",
      label: "Has left",
      title: "Has this person left?",
      text: "Their roles, keys, tokens and unused links end.",
    },
    token: {
      heading: "Tokens, certificates and cameras",
      label: "Revoke",
      title: "Revoke it?",
      text: "It will never work again.",
    },
    issuer: {
      heading: "Signers",
      label: "Withdraw",
      title: "Withdraw this key?",
      text: "It can no longer register. What it signed before stays valid.",
    },
    link: {
      heading: "Open links to evidence",
      label: "Withdraw",
      title: "Withdraw this disclosure?",
      text: "Its link will never work again.",
    },
  },
  acts: {
    heading: "2. What must be done again",
    text: "The registers stay closed to the public until you confirm this. After step 1, their staff can sign in and repeat:",
    kinds: [
      "Lost documents: the counter records them again from their stamped copies",
      "Shielded names and blacked-out areas",
      "Sealed records, and erased names and files",
      "Revocations, holds and court orders",
      "Steps in the registers, and changes of rules and officers",
      "Changes of fees, and of which kinds of document are withheld",
      "Subscriptions to alerts: ask the public to subscribe again",
      "Replacements of the notary’s keys, and changes of its settings",
    ] as string[],
    known: "A later backup shows that these were erased or shielded. Record that again:",
    file: (name: string): string => `The stored file ${name}`,
    record: (register: string, record: string): string => `${register}: record ${record}`,
    label: "Open the registers to the public",
    title: "Has everything been done again?",
    confirmText: "A name that was shielded after the backup, and not again, becomes public at once.",
  },
};
