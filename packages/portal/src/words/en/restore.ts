/** English words of the section "After a restore" in the page `admin`. */
export const restore = {
  open: "The server is open. Nothing is left to confirm.",
  behind:
    "This copy cannot read its newest registrations, so it cannot be reopened now. Check its database, or restore a newer backup.",
  behindLink: "How to continue",
  intro: (time: string): string =>
    `The server was restored from the backup of ${time}. It has no record of later work, so ask the staff what they did since then.`,
  newerBackup: (count: number, location: string): string =>
    `The backup in ${location} has at least ${count} ${count === 1 ? "entry" : "entries"} that this copy lacks. Have that backup restored instead of continuing here.`,
  takeover: {
    heading: "Is another server still running?",
    waiting:
      "The old server has been silent since the restore. If it stays silent for 90 seconds, this one takes over. You can continue meanwhile.",
    unknown:
      "The old server’s backup is unreachable or full, so this server cannot tell. Until you answer, this server makes no backups and sends nothing. If you are only practicing, do not answer.",
    rehearsal:
      "This is a rehearsal, so the real server is assumed to be running. This copy does not use the agency’s backup, stored files, partners, ledgers or email. Have it stopped and deleted when you are done.",
    replaced:
      "A restored copy has taken over the backup, so the work here is not backed up. If that copy is now the agency’s server, have this server stopped. Otherwise have the copy stopped, and say so here.",
    emergency: "Not for practice: the agency’s real server was lost",
    label: "The other server is gone",
    title: "Is this the agency’s only server from now on?",
    confirmText:
      "It takes over the backup, stored files, partners, ledgers and email. Everything entered here becomes official, including tests. What was entered only on the other server is missing here.",
  },
  decision: {
    heading: "Is anything missing?",
    unknown: "Nothing proves that the backup has everything.",
    missing: (count: number | undefined): string =>
      count === undefined
        ? "Entries are missing."
        : `At least ${count} ${count === 1 ? "entry is" : "entries are"} missing.`,
    copyHas: (count: number): string => `Entries in this copy: ${count}.`,
    kinds: { witness: "The witness", partner: "The partner agency", ledger: "The ledger" },
    seen: (count: number): string => `has seen ${count}.`,
    noAnswer: "gave no answer, which proves nothing.",
    whileClosed:
      "If the old server’s disk or a newer backup still exists, restore that instead. Nothing is registered until you continue.",
    whileOpen:
      "Searches, signing in and checking documents still work. New registrations, and opening stored files, pause only if they would get a lost entry’s number.",
    text: "To be safe, the log continues under a new name, so that no entry’s number is used twice. It keeps all that this copy has, and every document stays valid.",
    label: "Continue under a new name",
    title: "Continue under a new name?",
    confirmText:
      "This cannot be undone. The server does not answer for a moment, or for some minutes if its log is large.",
    done: "The log continues under a new name.",
    failed: "The last attempt failed, and changed nothing.",
    obstacles: {
      "serve-only": "This server was started only to serve proofs. Have it started in the usual way first.",
      moved: "This installation was moved to another server. Continue on that server.",
      "other-notaries": "Other servers use this database. Have them stopped first, and let them join again afterwards.",
      "database-rights":
        "This server’s database account is not allowed to do this. Have the server started with the database owner’s account first, and with its usual account again afterward.",
    },
  },
  publish: {
    heading: "What to publish",
    trustFile:
      "Publish the new trust file wherever the old one is, and send it to the agencies and banks that keep a copy.",
    trustFileLink: "It is in the checklist.",
    notice: "Put a notice on your website, such as:",
    noticeText: (time: string): string =>
      `We have restored our records from a backup. Every document from us stays valid. If you filed something around ${time}, please bring us your copy.`,
    witnesses:
      "If you have witnesses or a shared ledger, ask their operators to accept the log’s new name. It is on the status page.",
    links: "Links that were sent to hand over evidence no longer work. Ask the custodians to send new ones.",
    partners: "After the last confirmation, call these agencies and pair with each again:",
    partnersLink: "Partner agencies",
  },
  repeated: {
    label: "Everything has been done again",
    title: "Has everything been done again?",
    confirmText: "From then on, checking an earlier document will again show whether it was revoked.",
  },
  access: {
    heading: "1. Who gets access again",
    text: "Nothing below works yet. Revoke anything that was revoked after the backup, and anything that you do not recognize.",
    people: "If someone has left, changed roles or lost a passkey, repeat that under People.",
    none: "None.",
    since: "since",
    label: "Let these work again",
    title: "Are these lists right?",
    confirmText: "Everyone and everything that is still listed works again at once.",
    done: "Confirmed. Staff, programs and links work again.",
  },
  grants: {
    person: {
      heading: "Staff and invitations",
    },
    token: {
      heading: "Tokens, certificates and cameras",
      label: "Revoke",
      title: "Revoke it?",
      text: "It will never work again.",
    },
    issuer: {
      heading: "Signers",
      label: "Revoke",
      title: "Revoke this key?",
      text: "It can no longer register. What it signed before stays valid.",
    },
    link: {
      heading: "Open links to evidence",
      label: "Revoke",
      title: "Revoke this disclosure?",
      text: "Its link will never work again.",
    },
  },
  acts: {
    heading: "2. What must be done again",
    text: "The registers stay closed to the public until you confirm this. After step 1, their staff can sign in and repeat:",
    textWhileOpen: "The system is open. Have the staff repeat what the restore lost, and then confirm it:",
    kinds: [
      "Lost documents: the recording desk records them again from their stamped copies",
      "Nightly exports: deliver the lost ones again, oldest first, and wait until they are processed",
      "Shielded names and blacked-out areas",
      "Sealed records, and erased names and files",
      "Revocations, holds, court orders and approvals of disposals",
      "Changes in the registers, including their rules and officers",
      "Changes of fees, and of which kinds of document are withheld",
      "Subscriptions to alerts: ask the public to subscribe again",
      "Replacements of the server’s keys, and changes of its settings",
    ] as string[],
    known: "A later backup shows that these were erased or shielded. Record that again:",
    file: (name: string): string => `The stored file ${name}`,
    record: (register: string, record: string): string => `${register}: record ${record}`,
    label: "Open the registers to the public",
    title: "Has everything been done again?",
    confirmText:
      "If a name was shielded after the backup and has not been shielded again, it becomes public immediately.",
  },
};
