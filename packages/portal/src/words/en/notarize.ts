/** English words of the page `notarize`. */
import { words as share } from "./share.ts";
export const words = {
  title: "Certify a file",
  intro:
    "Sign files and register them, so that anyone can check them later. The files stay on this device, unless you also store them.",
  loading: "One moment…",
  signIn: "Certifying is for the agency’s staff. Checking a file needs no account.",
  storageUnavailable:
    "This browser does not let this page store data, so it cannot keep your key. Leave private browsing, or use another browser.",
  enrolment: {
    unclaimed: {
      named: (name: string): string => `This browser has an earlier key that signs as “${name}”.`,
      unnamed: "This browser has an earlier key that is enrolled without a name.",
      claim: "That key is mine",
    },
    heading: "Have your key enrolled",
    text: "This browser has created a signing key for you. It cannot be copied out of this browser. Your signatures are accepted once an administrator has enrolled it.",
    sendToAdministrator: (code: string): string =>
      `Have an administrator scan this code, or send them the link. Their page must show ${code}.`,
    share: share as typeof share,
    copy: "Copy for the administrator",
    details: "Details of the key",
    key: "Your key",
    command: "Command",
    name: "Name in your statements",
    nameHint:
      "This name is permanently public. Enter your own name or your agency’s, such as https://deeds.example.gov. If you leave it empty, the key itself is the name.",
    enroll: "Enroll this key",
    checkAgain: "Check again",
    waiting: "Not enrolled yet.",
    errors: {
      POLICY_AUTHORITY:
        "Only the system itself signs as the agency, and this looks like the agency’s name. Enter the name of a person or a department.",
      CONFLICT_EXISTS: "This key was enrolled in the meantime. Reload this page.",
    },
    revoked: "This key was revoked. It can no longer register files.",
    reason: "Reason",
  },
  files: {
    heading: "Files",
    issuer: "You sign as",
    record: "Record number",
    recordChoices: { none: "None", one: "The same for all:", name: "Each file’s own name, without its extension" },
    recordHint: "This is public. Do not enter names or other personal data.",
    drop: "Drop files or folders here, as many as you like, or",
    choose: "choose from this device",
    hint: "Any kind and size. The files themselves are not sent.",
    vault: {
      alsoStore: "Also store the files",
      hint: "Then they are sent to Stored files, where they are encrypted and every use is recorded.",
      recordClass: "Record class",
      defaultClass: "general, or the earlier version’s class",
      dropHint: "Any kind and size. The files are sent to Stored files.",
      sending: "Being stored",
      stored: "Stored",
      notSent: "The file itself was not sent. Keep it.",
      refused: "It could not be stored.",
      progress: (done: number, all: number): string => `${done} of ${all} stored`,
      pausedStates: {
        "no file": "Not stored yet: drop the file again, and the upload continues where it stopped.",
        away: "The file cannot be stored right now. The upload continues as soon as the system answers.",
        "signed out": "Not stored yet: you are no longer signed in.",
      },
    },
    blockers: {
      away: "The system cannot be reached. Signed files are kept here and sent as soon as it answers.",
      keys: "The keys of this site are not the ones that this browser knows. Someone may be impersonating it. Signed files are kept here. If your IT staff confirm the new keys, remove the saved ones on the “Check a document” page, or install a trust file there that names the new keys. Then open this page again.",
    },
    noNumber: {
      text: "Nothing is registered yet: the record number is missing. Enter it, or choose None.",
      cancel: "Cancel",
      proceed: (count: number): string => (count === 1 ? "Register the file" : `Register ${count} files`),
    },
    duplicates: {
      question: (count: number): string =>
        count === 1
          ? "One file is already registered. Register it a second time? That cannot be undone."
          : `${count} files are already registered. Register them a second time? That cannot be undone.`,
      all: { earlier: "No, use the existing registration", again: "Yes, register again" },
      one: { earlier: "Use the existing one", again: "Register again" },
      alreadyRegistered: "Already registered:",
      withdrawn: "This file was revoked or replaced. Registering it again puts it back in force.",
    },
    questions: {
      POLICY_NUMBER_TAKEN: {
        text: "Not registered yet: you already have another file under this record number. If this is a corrected version, open that file from “Find a record”, and replace it there.",
        overrule: "Add as another page",
      },
      POLICY_WITHDRAWN: {
        text: "Not registered yet: you revoked or replaced this file earlier.",
        overrule: "Put it back in force",
      },
    },
    giveUp: "Do not register",
    morePages: {
      text: (count: number): string => `${count} files have a record number under which you already have another file.`,
      addAll: "Add them all as further pages",
    },
    problems: (count: number): string =>
      count === 1
        ? "One file has a problem. It is first in the list."
        : `${count} files have problems. They are first in the list.`,
    junkSkipped: (names: readonly string[]): string =>
      `Temporary files were skipped: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    proofsSkipped: (count: number): string =>
      `${count === 1 ? "One proof file was" : `${count} proof files were`} skipped: proofs are not certified.`,
    alreadyListed: (names: readonly string[]): string =>
      `${names.length === 1 ? "One file was" : `${names.length} files were`} already in the list, with the same content: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    progress: (done: number, all: number): string => `${done} of ${all} registered`,
    unfinished: {
      text: (count: number): string =>
        `${count === 1 ? "One file is" : `${count} files are`} not finished. Drop ${count === 1 ? "it" : "them"} here again, or the whole folder: finished files are not registered twice.`,
      abandon: "Discard unfinished files",
      question: (count: number): string =>
        count === 1
          ? "One file is not finished. Discard it? Completed registrations remain."
          : `${count} files are not finished. Discard them? Completed registrations remain.`,
    },
    downloadProofs: "Download all proofs (ZIP)",
    clear: "Clear the list",
    clearNote: "Unfinished files stay in the list. The registrations remain, and so do their proofs.",
    states: {
      waiting: "Waiting",
      reading: "Reading the file",
      dropped: "Not registered yet: drop the file again.",
      unreadable: "The file could not be read. Drop it again.",
      unsigned: "The file could not be signed. The record number may be too long, or this device may be out of space.",
      signed: "Signed, being registered",
      registered: "Registered",
      alreadyInLog: "Was already registered",
      invalidReceipt: "Registered, but the receipt is not valid. Tell your IT staff.",
    },
    refusals: {
      WITHDRAWN: "Its earlier registration was revoked or replaced. Nothing new was registered.",
      POLICY_WITHDRAWN: "Not registered: you revoked or replaced this file earlier.",
      POLICY_NUMBER_TAKEN: "Not registered: its record number has another file.",
      POLICY_ISSUER_UNKNOWN: "Refused: your key is not enrolled.",
      POLICY_ISSUER_REVOKED: "Refused: your key was revoked.",
      POLICY_CLAIMS: "Refused: this device’s clock is wrong. Correct it and drop the file again.",
    },
    refused: "Refused",
    entry: (index: number): string => `Registration ${index}`,
    proof: "Proof",
    sealed: {
      saveOne: "PDF with proof",
      saveAll: "Download all PDFs with proof (ZIP)",
      refused: (name: string, why: string): string =>
        `The proof could not be put into ${name}: ${why} Keep its proof file with it.`,
      reasons: {
        not_pdf: "it is not a PDF.",
        too_large: "it is larger than 500 MB.",
        damaged: "it is damaged or incomplete.",
        certified: "its signer has certified it against changes.",
        unreadable: "it was moved or changed since you dropped it.",
      },
    },
    certificate: "Certificate",
    ofFile: (name: string): string => `of ${name}`,
  },
};
