/** English words of the checklist in the page `admin`. */
import type { ChecklistItem } from "@attestry/core/client";

export interface Facts {
  readonly about: string;
  readonly names: string;
  readonly count: number;
  readonly time: string;
  readonly day: string;
}

const codes: Readonly<Record<ChecklistItem["code"], (facts: Facts) => string>> = {
  "not-checked": () => "This could not be checked.",
  "name-set": ({ about }) => `Pages and documents name ${about}.`,
  "name-missing": () => "The agency has not given its name.",
  "zone-set": ({ about }) => `Pages and documents use ${about}.`,
  "zone-missing": () => "Documents are dated in UTC.",
  "https-on": ({ about }) => `The public URL is ${about}.`,
  "https-unconfirmed": ({ about }) => `HTTPS at ${about} could not be confirmed.`,
  "https-missing": () => "There is no public HTTPS URL. HTTPS also requires a certificate or a proxy.",
  "https-unnamed": () => "The server uses HTTPS, but does not know its public URL.",
  "https-off": ({ about }) => `The public URL ${about} has no HTTPS. HTTPS also requires a certificate or a proxy.`,
  "staff-present": ({ count }) => `${count === 1 ? "1 person signs" : `${count} people sign`} in with a passkey.`,
  "staff-by-provider": ({ names }) => `Staff sign in with ${names}.`,
  "staff-untried": ({ names }) => `No one has signed in with ${names} yet.`,
  "owners-known": () => "Every token has an owner.",
  "owners-missing": ({ names }) => `These tokens from an earlier version have no owner: ${names}.`,
  "staff-missing": () => "No one has accepted an invitation yet.",
  "admins-several": ({ count }) => `There are ${count} administrators.`,
  "admins-by-provider": ({ names }) => `Make sure that two people are administrators in ${names}, or invite them here.`,
  "admins-one": () => "There is only one administrator.",
  "admins-missing": () => "No administrator has a passkey yet.",
  "officers-appointed": ({ about }) => `${about}: its officers are appointed.`,
  "officers-missing": ({ about, names }) => `${about}: no one is appointed as ${names}.`,
  "recovery-key-set": ({ about }) => `${about}: it has a recovery key.`,
  "recovery-key-missing": ({ about }) => `${about}: it has no recovery key. Ask one of its officers to create one.`,
  "recovery-announced": ({ about }) => `${about}: the operator will replace its officers without their approval.`,
  "recovery-objected": ({ about }) => `${about}: an officer has objected to being replaced.`,
  "recovery-unacknowledged": ({ about }) =>
    `${about}: the operator alone replaced its officers. No one else has acknowledged that.`,
  "witness-cosigns": ({ about }) => `${about} cosigns the log.`,
  "witness-waiting": ({ about }) => `${about} has not cosigned anything yet.`,
  "witness-idle": ({ about, time }) => `${about} has had nothing to cosign since ${time}.`,
  "witness-missing": () => "There is no witness.",
  "witness-silent": ({ about }) => `${about} is not cosigning. Ask its operator.`,
  "witness-forked": ({ about }) => `${about} has seen a different history of this log.`,
  "outside-time-on": ({ names }) => `The server asks ${names} for time stamps.`,
  "outside-time-configured": ({ names }) =>
    `The server asks the authorities in its settings. It can also ask ${names}.`,
  "outside-time-missing": ({ names }) => `No authority confirms the records’ times. We recommend ${names}.`,
  "outside-time-failing": () => "An authority gave no time stamp. Check that the firewall lets the server reach it.",
  "notices-on": ({ names }) => `The people on duty are told by ${names}.`,
  "notices-untried": () => "No message has been sent recently. Send a test message.",
  "notices-missing": () => "No mail server is set up.",
  "notices-stuck": () => "A notice could not be delivered.",
  "backup-recent": ({ time }) => `The last backup is from ${time}.`,
  "backup-on-own-disk": () => "The backup is on the server’s own disk, and would be lost with it.",
  "backup-repaired": () => "Files in the backup were damaged, and were written again. Have its storage checked.",
  "backup-missing": () => "There is no backup yet.",
  "backup-needed": () => "The server has records, and no working backup.",
  "backup-old": ({ time }) => `The last backup is more than a day old: ${time}.`,
  "backup-behind": ({ time }) => `Keys or renewals have changed since the backup of ${time}.`,
  "backup-unreachable": () => "The backup location cannot be reached.",
  "backup-lagging": ({ time }) => `The backup is behind: work since ${time} may not be in it.`,
  "backup-lock-refused": () =>
    "The backup’s locks could not be read or extended. Once they expire, the backup can be deleted.",
  "backup-lock-partial": () => "Not all files of the backup are locked against deletion.",
  "backup-lock-fixed": () =>
    "The backup’s locks cannot be extended. Once the first ones expire, the backup can be deleted.",
  "backup-lock-behind": () => "Some of the backup’s locks have not been extended in time.",
  "backup-copying": ({ time, count }) =>
    `The backup includes all work until ${time}. Stored files still being copied: ${count}.`,
  "backup-skipped": ({ about }) => `The backup leaves out ${about}, which cannot be read.`,
  "backup-failed": ({ time }) => `The backup of ${time} failed.`,
  "trust-published": ({ time }) => `An administrator noted on ${time} that its fingerprint is announced.`,
  "trust-unpublished": () =>
    "Its fingerprint is not announced yet. Add the name, time stamps, witnesses and ledgers first: each of these changes the fingerprint.",
  "trust-outdated": () =>
    "The trust file has changed, because the keys, name, URL, witnesses, time stamps or ledger members changed. Announce the new fingerprint.",
  "restore-tried": ({ time }) => `A backup was restored and audited on ${time}.`,
  "restore-untried": () => "No backup has been restored yet.",
  "restore-old": ({ time }) => `The last trial restore is over a year old: ${time}.`,
  "restore-failed": ({ time }) => `The trial restore of ${time} failed.`,
};

export const checklist = {
  intro: "What an agency needs before it relies on this server.",
  progress: (done: number, all: number): string => `${done} of ${all} done`,
  after: (step: number): string => `After step ${step}.`,
  allDone: "Everything is done.",
  results: { pass: "Done.", warn: "To do.", fail: "Needs fixing.", unknown: "Not known." },
  codes: codes as typeof codes,
  checks: {
    name: { title: "The agency’s name", why: "Without it, no one who checks your documents learns who issued them." },
    "time-zone": { title: "Time zone", why: "Without it, an evening’s filing can be certified for the next day." },
    https: {
      title: "HTTPS",
      why: "Passkeys work on other devices only over HTTPS, which also keeps records private in transit.",
    },
    staff: { title: "Staff", why: "When each person has their own sign-in, the log shows who did what." },
    admins: {
      title: "A second administrator",
      why: "When one is away or loses a passkey, the other keeps the agency running.",
    },
    "token-owners": {
      title: "Owners of tokens",
      why: "A token without an owner keeps all its roles, even if its creator has lost those roles.",
    },
    officers: {
      title: "Officers",
      why: "Until a different person holds each position, some applications cannot be decided.",
    },
    recovery: {
      title: "Recovery keys",
      why: "With a printed key in the safe, lost passkeys are replaced in a week, and never by the server’s operator alone.",
    },
    witnesses: {
      title: "Witness",
      why: "Another organization’s server would notice if anyone rewrote the log, even your own staff.",
    },
    "time-stamps": {
      title: "Time stamps",
      why: "An independent time stamp exposes a backdated record. It confirms only the time. To prove that everyone sees the same history, you need a witness.",
    },
    notices: { title: "Email for alarms", why: "Otherwise no one hears of tampering or of a failed backup." },
    backup: {
      title: "Backups",
      why: "Without a backup, losing this machine means losing its keys, registers and stored files.",
    },
    "trust-file": {
      title: "The trust file",
      why: "With it, a bank or a court checks your documents without having to trust this server.",
    },
    restore: {
      title: "Trial restore",
      why: "Only a restore shows that a backup is complete. The trial does not affect the running server.",
    },
  },
  names: {
    officer: "registrar",
    senior: "second registrar",
    judge: "judge",
    clerk: "clerk",
    mail: "email",
  },
  setting:
    "These settings are missing. Write them, with your own values, into settings.yaml in the server’s data folder, and restart the server once:",
  pair: "Pair with another agency",
  manual: (title: string): string => `In the manual: ${title}`,
  stamps: {
    offer: "It is free. Only a hash leaves the agency: no record, name or number. The manual links their terms.",
    turnOn: "Turn on public time stamps",
    turnOff: "Turn off public time stamps",
  },
  invite: "Invite people",
  reviewTokens: "Take over or revoke tokens",
  openRecovery: "Open the recovery page",
  appoint: "Appoint people",
  test: "Send a test message",
  tested: "It was accepted for delivery. See whether it arrives.",
  backUp: "Back up now",
  tryRestore: "Try a restore",
  started: "It is running. The result appears here.",
  errors: {
    MALFORMED_REQUEST: "The email settings contain an error. Run attestry doctor to see it.",
  },
  trust: {
    nobodyElse: "With this file, no other organization confirms the agency’s records.",
    runBy: (organization: string): string => `The file trusts, as run by ${organization}:`,
    notOthers: "The file trusts these, but does not call them independent:",
    sayWho: "If another organization runs one of them, say so in settings.yaml, and restart the server:",
    runByExample: "runBy:\n  - NAME=Organization",
    signers: {
      witness: (_ledger: string): string => "Witness",
      validator: (ledger: string): string => `Signer on ${ledger}`,
      ledger: (_ledger: string): string => "Ledger",
      authority: (_ledger: string): string => "Time stamp authority",
      other: (_ledger: string): string => "Signer",
      unmatched: (_ledger: string): string => "No one, because no signer has this name",
    },
    omissions: {
      "own-chain": (_name: string): string => "The server’s own ledger is left out, since no one else runs it.",
      "block-hash-only": (name: string): string =>
        `Left out: ${name}. Its blocks cannot be checked offline, so verifiers ask a node of that ledger.`,
      unavailable: (name: string): string =>
        `Left out: ${name}, which cannot be read now. Announce the fingerprint later.`,
      "not-described": (name: string): string => `Left out: ${name}.`,
    },
    download: "Download the trust file",
    address: "The current file is always at this URL. Link to it from the agency’s website:",
    replaceCopy: (address: string): string => `If there is still a copy at ${address}, replace it with that link.`,
    fingerprint: "Its SHA-256 fingerprint:",
    announce: "Announce its SHA-256 fingerprint where this server cannot change it, such as in the official gazette:",
    mark: "Mark it as announced",
    errors: {
      CONFLICT_EXISTS: "The trust file has just changed. Reload this page, and announce the new fingerprint.",
      UNAVAILABLE_LEDGER: "A ledger cannot be read now, so the file is incomplete. Announce it later.",
    },
  },
};
