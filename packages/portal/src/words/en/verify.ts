/** English words of the verify page. */
import { verdicts } from "./verdicts.ts";

export const words = {
  verdicts: verdicts as typeof verdicts,
  /** Shown instead of the verdict's usual sentence for a part of a recording, or a redacted one. */
  recordingVerified: {
    part: "An unchanged part of a recording.",
    redacted: "A redacted recording, as signed.",
  },
  recipe: {
    title: "Verified: a redacted copy",
    sentence: (name: string, maker: string): string =>
      `“${maker}” claims to have only redacted ${name.startsWith("ni:///") ? "a registered file" : `“${name}”`}.`,
  },
  remuxed: {
    title: "Ask for the original file",
    sentence:
      "The pictures and sound are the same, but this is not the signed file. Only the container or its metadata differ.",
  },
  noPicture: "This is a redacted recording, and none of its pictures can be proven to come from the original.",
  recordingAltered: {
    missing: (seconds: string): string =>
      seconds === "1" ? "Altered: 1 second is missing" : `Altered: ${seconds} seconds are missing`,
    missingBytes: (size: string): string => `${size} missing.`,
    range: (from: string, to: string): string => `${from} to ${to}`,
    cut: (ranges: string): string => `Recorded and signed, but cut out of this file: ${ranges}.`,
    otherChanges: "Other parts were changed too; they are shown below.",
    differingParts: "The recording differs from what was signed. The parts that differ are shown below.",
  },
  row: {
    verified: "It shows only what the row held when scanned.",
    altered: "The row in this file does not match the guard’s scan. Do not rely on it.",
  },
  title: "Check a document",
  intro:
    "Check who signed a document, photo or recording, when it existed, and that nothing in it has changed since. No account is needed.",
  drop: "Drop a file here, with its proof if you have one, or",
  choose: "choose from this device",
  dropHint: "Any kind and size. The file stays on your device.",
  dropMore: {
    proof: "Have its proof file (.proof)? Drop it here, or",
    file: "Drop the file to compare here, or",
    anotherFile: "Check another file: drop it here, or",
  },
  tasks: {
    heading: "What else would you like to do?",
    copy: {
      title: "Get a certificate or copy",
      text: "Download or order a certified document from this agency’s records.",
      choose: "Choose a certificate or copy",
      mine: "My records",
    },
    lookUp: {
      title: "Look up a record",
      text: "See a property’s owners and history, or when a document was registered.",
      registers: "Land and other public records",
      textWithoutLand: "See when a document was registered, and by whom.",
      otherRegisters: "This agency’s registers",
    },
    apply: {
      title: "Apply or approve",
      text: "Sell, buy or mortgage a property. You approve with your phone, without an account.",
      textWithoutLand: "Apply to this agency. You approve with your phone, without an account.",
      howToApply: "How to apply",
      approve: "See what awaits your approval",
    },
    staff: {
      title: "For staff",
      text: "Register the agency’s documents, keep recordings, and decide applications.",
      signIn: "Sign in to work",
      manual: "Read the manual",
    },
  },
  points: {
    private: {
      title: "Private",
      text: "Your file is read in this browser and never sent anywhere.",
    },
    independent: {
      title: "Independent",
      text: "The proof is checked on your device, step by step. You do not have to take this site’s word for it.",
    },
    offline: {
      title: "Without a network",
      text: "Once open, this page checks a file with its proof even when you are offline.",
    },
  },
  link: {
    title: "You followed a link from a certificate",
    text: "The certificate’s record is shown below. Add the file that you were given to compare it with that record.",
  },
  hashing: (name: string): string => `Reading ${name}`,
  comparing: (name: string): string => `Comparing ${name} with what was signed`,
  checking: "Checking the proof",
  progressDetail: (done: string, all: string): string => `${done} of ${all}`,
  cancel: "Cancel",
  cancelled: "Canceled. Nothing was checked.",
  file: "File",
  proofFile: "Proof",
  container: {
    refusals: {
      ambiguous:
        "The archive was not opened, because different programs could unpack different files from it. Ask for a new archive. Or unpack this one, and check and read only the unpacked folder.",
      damaged: "The documents inside were not checked, because the file is damaged. Ask for it again.",
      unsupported:
        "The documents inside were not checked, because the file is encrypted or its format is not supported. Unpack it first.",
      limit:
        "The documents inside were not checked, because there are too many or the file is too large. Unpack it first.",
    },
  },
  compare: {
    title: "Compare with the agency’s record",
    sentence:
      "This copy is not verified. Its code names a record here, but anyone can copy a code. Open that record, and compare.",
  },
  copyOfEnded: "It seems to be a copy of a record that is no longer in force.",
  whyNotFound:
    "The file may never have been registered here, or it may have been changed since, perhaps by a single letter. A scan, a photo or a copy from a messaging app never matches. Use the document’s QR code or number instead.",
  attachments: {
    heading: "Files inside this file",
    doubtful: "An attachment was changed or is no longer in force:",
    text: "Each attachment was checked separately. These results say nothing about the file that contains them.",
    unopened: "The files inside it were not checked.",
  },
  proofInside: "inside the file",
  seals: {
    decides: "About the certified document inside this PDF:",
    decidesCopy: "About the certified original of this PDF:",
    decidesCertificate: "About the document that this certificate describes:",
    damaged: "This PDF contains an earlier proof that is damaged or forged. Do not rely on what that proof claims.",
    madeFrom: "This PDF was made from an earlier certified document, whose signer does not vouch for what was added.",
  },
  cutShort: {
    title: "Ask for the original file",
    sentence:
      "This file is empty or incomplete, perhaps because a download was interrupted. Do not rely on it. Try downloading it again.",
  },
  added: {
    title: "Altered",
    sentence:
      "Something was added to this PDF after it was registered, which may change what it shows. Rely only on the registered version.",
    save: "Download the registered version",
  },
  proofFromNotary: "from this site",
  cautions: {
    behind:
      "This site may lack some registrations, so it cannot tell whether the record was replaced or revoked. Ask the agency.",
    unreachable:
      "The system cannot be reached. The proof was checked, but it is not known whether the record was recently replaced or revoked.",
    another_log:
      "It was not registered at this site, so this site cannot tell whether the record was replaced or revoked.",
    other_keys:
      "This site shows keys that you do not trust, so this page asked it nothing more. The keys that you trust are under Details.",
    entry_lost:
      "The proof shows a registration that this site no longer has: its records were rewritten, or restored from an old copy. Keep the proof: it is the evidence.",
    proof_keys_changed:
      "The proof shows other keys for its agency than this browser saved at first contact. Someone may be impersonating that agency. Ask the agency for the proof again.",
    keys_changed:
      "The keys of this site are not the ones that this browser saved at first contact. Someone may be impersonating it. Ask its operator before you continue.",
  },
  step: {
    notTheOrder: "Unchanged, but not the order itself.",
    registered: (record: string, day: string): string => `Registered on record ${record}, on ${day}.`,
    ended: (day: string): string => `It is no longer in force, because of a later change on ${day}.`,
    partly: (day: string): string => `Part of it is no longer in force, because of a later change on ${day}.`,
    ancillary: "This document is not the order itself. The answer above is about the order.",
    fed: "It came from the agency’s own system on that day.",
    open: "See the record and its history",
  },
  obstacles: {
    indexing: "This site cannot tell yet whether its registers have this document. Try again in a few minutes.",
    step_unproven:
      "This document is in the register. Its proof shows the whole change, so only the parties and the agency can get the proof.",
    behind:
      "This site has no record of this content, but its records may be out of date. That says nothing about the file. Ask the agency.",
    other_keys:
      "This site shows keys that you do not trust, so its answer does not count. Add the proof file to check the file without it.",
    too_many: "This site has too many records of this content to find the first. Add the file’s proof file.",
    damaged_copy:
      "This site has the content, but its copy of the proof is damaged. That says nothing about the file. Add the file’s proof file, or ask the agency for it.",
    needs_source: "Add the whole ZIP file or folder that it came in.",
    needs_content: "This proof covers a part of its file. Add the file itself to check it.",
    issuer_in_doubt:
      "This server says that the signer is no longer accepted, but does not prove that this applies to the record. Ask the agency itself.",
  },
  unchecked: {
    content: "The file itself was not read, so a proof inside it was not checked.",
    registers: "The registers could not be searched for this file.",
    closed_records:
      "Records that are closed to the public, in whole or in part, are not shown. If this document was recorded, ask the agency.",
    source:
      "This is a copy of a certified document. This page could not check whether the original was revoked. Ask the agency that issued it.",
  },
  lesserClaims: {
    quoted: (name: string): string => `“${name}”`,
    entry: (signer: string): string => `${signer} also registered this file.`,
    withdrawnEntry: (signer: string): string =>
      `${signer} also registered this file, and that registration is no longer in force. This does not undo the recording. If they wrote the document, ask them whether it is still in force.`,
    step: "A register has this file too.",
    reason: "Their reason:",
    unprovenStep: "This site says that a register has this file too.",
  },
  unsignedSearch: {
    not_found:
      "This server lists no record of exactly this content, but cannot prove that there is none. Add its proof file.",
    found:
      "This server cannot prove that there is no earlier record of this content, which may be revoked. To be sure, add the file’s proof file.",
  },
  issuerEndedSince: "The agency that registered it has not accepted this signer since",
  registeredBefore: "This record was registered before then, and remains valid.",
  otherSigners: (names: string): string =>
    `Others also registered the same content, and their records are valid; the verdict is about the first record. They are: ${names}`,
  withdrawn: (index: number, reason: string): string =>
    `The same signer registered this content again, as registration ${index}, and revoked that registration: ${reason}. Ask whether this record is affected too.`,
  withdrawnEarlier: (reason: string): string =>
    `The signer revoked or replaced an earlier registration of this file (${reason}). The verdict is about a later one.`,
  ownEntry: "Show the file’s own record",
  startOver: "Start over",
  trust: {
    heading: "What this verdict is based on",
    idle: "What this page trusts",
    pinnedKeys: (origin: string): string =>
      `The keys of the log ${origin}, as this browser saved them at its first contact with this site on `,
    pinnedKeysNote:
      "That is as reliable as your connection was then. For a court or a large sum, install the trust file that the agency publishes.",
    nothing: "Nothing yet: this browser has had no contact with this site.",
    file: (name: string): string => `The trust file ${name}, which you installed. It names: `,
    install: "Install a trust file:",
    choose: "choose a .json file",
    remove: "Remove the trust file",
    damagedPins:
      "Some keys that this browser saved are damaged. Until you remove them, this page trusts no new keys. Remove them only on a connection that you trust.",
    removeDamagedPins: "Remove the damaged keys",
    removePins: "Remove the saved keys",
    refused: "This trust file cannot be used.",
    tooNew:
      "This trust file is too new for this page. Reload this page. If that does not help, use the agency’s own verify page.",
    unsaved:
      "The trust file is not installed: this browser could not save it. Allow this site to store data, and try again.",
    installed: "The trust file is installed, and applies from now on.",
    removed: "Removed. The saved keys apply again.",
    forgotten: "Removed. The keys are saved again at the next contact.",
  },
  problems: {
    many: "Please drop one file, or one file and its proof. For more, drop their folder or a ZIP archive.",
    tooNewTrust: "The installed trust file is too new for this page. Reload this page, or remove the trust file below.",
    pins: "Nothing was verified, because keys that this browser saved are damaged. Install the agency’s trust file, or remove those keys below.",
    largeFolder: "This page checks up to 1,000 documents. For more, use the program: attestry verify.",
    unreadable: "The file could not be read. It may have been moved or changed meanwhile. Choose it again.",
    failed: "The check could not be started. Reload the page and try again.",
    trust: "The installed trust file can no longer be used. Remove it or install it again below.",
    link: "The link does not identify a record. Check that it was copied completely.",
  },
};
