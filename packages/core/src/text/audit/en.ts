/**
 * An audit's codes in English, for an auditor. These tables define the codes, and the names of their parameters. The
 * `message` of a finding or a limit is for whoever runs the server, and is written where the data is checked.
 */

export const englishFindings = {
  "entry-missing": "Entry {entry} was removed from the audit trail.",
  "entry-changed": "Entry {entry} of the audit trail was changed outside Attestry.",
  "entries-changed": "At least one of the entries from {from} to {to} was changed outside Attestry.",
  "entry-inserted": "Entry {entry} was added outside Attestry. The system never signed it into the audit trail.",
  "entry-unreadable": "Entry {entry} of the audit trail cannot be read.",
  "key-change-missing":
    "The system’s keys were replaced at entry {entry}, but this copy of the audit trail does not show that. It may be an older copy.",
  "summary-false":
    "Entry {entry} holds a signed summary of the records that does not follow from the earlier entries. Either the software is faulty, or the system’s key was stolen.",
  "proof-data-differs": "The data from which proofs are made no longer fits the entries of the audit trail.",
  "index-missing": "Entry {entry} was removed from an index, so the system may fail to find it.",
  "index-wrong": "An index has a false reference to entry {entry}.",
  "trail-unreadable": "A part of the stored audit trail cannot be read.",
  "checkpoint-signature": "The signature on the checkpoint that covers {size} entries is not valid.",
  "checkpoint-missing": "The checkpoint that covers {size} entries was removed.",
  "checkpoints-missing":
    "Checkpoints were removed between the entries {from} and {to}, so some of these entries show a later time than the true one. Checkpoints removed: {count}.",
  "checkpoint-order": "The checkpoint that covers {size} entries is out of order, or is dated before the previous one.",
  "checkpoint-differs": "The checkpoint that covers {size} entries does not fit the audit trail.",
  "witness-confirmation-extra":
    "A witness’s confirmation of {size} entries is stored, but the audit trail has no such checkpoint. Entries may have been removed.",
  "witness-confirmation-missing": "Witnesses confirmed {size} entries, but their confirmation was removed.",
  "witness-data-changed": "What this witness has stored about {origin} was changed outside Attestry.",
  "witness-data-older": "What this witness has stored about {origin} was replaced by an older copy.",
  "anchors-missing":
    "Outside confirmations of the audit trail were removed. The system had {expected} from {ledger}, and now has {found}.",
  "anchors-unreadable": "The stored outside confirmations of the audit trail cannot be read.",
  "anchor-beyond-trail":
    "This outside confirmation covers entries that the audit trail lacks. Entries may have been removed.",
  "file-missing": "The system’s file {file} is missing.",
  "file-changed": "The system’s file {file} was changed or replaced outside Attestry.",
  "file-damaged": "The system’s file {file} is damaged or incomplete.",
  "storage-damaged": "The storage reports damage of its own, or is shorter than it once was.",
  "foreign-code": "Someone put a program named “{name}” into the database. It could change or hide data later.",
  "part-unfinished": "A part of the data is too damaged to be audited. Nothing is known about the rest of that part.",
  "actions-missing": "The stored list of administrators’ actions is missing. Actions in the audit trail: {count}.",
  "retention-changed": "How long records of the class “{name}” are kept was changed outside Attestry.",
  "item-changed": "This was changed outside Attestry.",
  "item-missing": "This was removed outside Attestry.",
  "item-inserted": "This was added or changed outside Attestry. The audit trail does not account for it.",
  "item-replaced": "This was replaced, outside Attestry, by data that belongs elsewhere.",
  "item-restored": "An older state of this was put back outside Attestry.",
  "access-not-granted": "This access was set up outside Attestry. No administrator granted it.",
  "erased-data-stored": "Data that was erased by order is stored again.",
  "alert-not-sent": "An alert that someone should have received was neither sent nor is waiting to be sent.",
  "content-missing": "The content of this stored file is missing, in whole or in part.",
  "content-changed": "The content of this stored file was changed outside Attestry.",
  "content-unreadable": "This stored file cannot be decrypted.",
  "content-unproved": "Entry {entry} of the audit trail should vouch for this stored file, but does not.",
  "catalog-missing": "The catalog of stored files is missing. Custody events in the audit trail: {count}.",
  "keys-missing": "The keys that decrypt the stored files are missing.",
  "registers-missing": "The registers are missing from the database, although the audit trail has their history.",
  "registers-unreadable": "The registers in the database cannot be read.",
  "record-changed": "This record was changed outside Attestry.",
  "record-missing": "This record was removed outside Attestry.",
  "record-unopened":
    "The stored history does not show that this record was ever opened. The record was added, or its history was removed, outside Attestry.",
  "history-invalid":
    "The stored history of this record breaks the register’s rules. It was changed outside Attestry, or a change was accepted that should not have been.",
  "rules-unapproved": "The rules of the register “{register}” were changed without the approvals that they require.",
  "officers-replaced":
    "In version {version} of the rules of “{register}”, the system’s operator alone replaced the officers. Ask the former officers whether that was right, and review each change since then.",
  "register-hidden": "Data of a register that is not public differs from the audit trail. An auditor can see which.",
} as const;

/** What an audit did not or cannot check. */
export const englishLimits = {
  "no-witness": "Witnesses: none was asked. attestry audit --witness checks their signatures.",
  "witness-keys": "The signatures of the witnesses {names}. attestry audit --witness checks them.",
  "no-anchors": "The audit trail’s age: no ledger and no time stamp authority confirms it.",
  "anchors-offline":
    "Ledgers and authorities were not asked: stored anchors and time stamps ({count}) were checked offline only.",
  "anchors-uncounted":
    "No anchors are stored, although the system has a ledger: an earlier version did not record their number.",
  sessions:
    "Open sessions, and copies of admin.token or of the data folder’s keys: the audit trail does not record them.",
  "older-copy":
    "An older copy of the whole data folder is consistent with itself. Compare with witnesses, anchors or receipts.",
  signatures: "Signers’ own signatures are checked at registration and when a proof is verified, not by this audit.",
  uploads: "Uploads that were never signed are not checked, and an upload or preview that was deleted is not missed.",
  "vault-keys":
    "No content was decrypted, since the keys were not given; changed segments are not detected without them.",
  retained: "Erased records whose encrypted content is kept until the storage’s retention policy ends: {count}.",
  "joined-photo":
    "Whether the photo {name} and the recording of the same name belong in their cases. An earlier version made them one exhibit. They are separate now, and both have kept its holds and cases. See in their custody reports who got them.",
  "joined-photo-erased":
    "Whether the photo {name} was meant to be erased. An earlier version made it a part of the recording of the same name. Its custody report names the order.",
  "lost-paper":
    "Whether the document {name} of record {record} in “{register}” was meant to be erased. An earlier version erased it without asking the register. Its custody report names the order.",
  "ownerless-paper":
    "Whether the document {name} should be kept. An earlier version stored it, and no record names it: it was never recorded, or its record’s values were erased. A custodian who is also a registrar can erase it.",
  "lost-paper-hidden":
    "Whether a document of a register was meant to be erased by an earlier version. An auditor can see which.",
  "misread-copy":
    "Whether the redacted copy {name} carries covered pictures in its sound. An earlier version misread its original. Make the copy again, and see in its custody report who got this one.",
  "misread-recording":
    "Whether clips of the recording {name} carry other pictures in their sound. An earlier version misread it. Its custody report lists the clips that were exported.",
  "unsigned-applications": "Unsigned applications are not in the audit trail: a deleted one is not noticed.",
  "registers-damaged-log": "Applications, orders and names in registers, since the audit trail is damaged.",
  "registers-not-upgraded":
    "Applications, orders and names in registers: the audit trail has no facts about them until this version has started once.",
  "registers-names": "The names in registers were not decrypted: {reason}",
  "acknowledged-recovery":
    "In version {version} of the rules of “{register}”, the operator alone replaced the officers, and {name} acknowledged it. Ask them whether they did.",
  "replaced-passkey":
    "In version {version} of the rules of “{register}”, the operator replaced an officer’s passkey without its approval. Ask that officer whether it was lost.",
  "renewal-sealers": "Whether {file} was signed by whom it should be. It names {names}.",
  "predecessor-heads": "{file}: the version that wrote it recorded no hash of it.",
  "foreign-actions":
    "Whether administrators created all tokens: {count} stored actions are signed by no key of this system. Review attestry token list.",
  "record-classes":
    "Whether these record classes are as the operator wrote them into vault.json, which no action records: {names}.",
  "actions-not-in-database":
    "Administrative actions that are not in the database: {count}. Another server has them in its own folder, until it starts with this version.",
  "actions-not-in-folder":
    "Administrative actions that are not in this data folder: {count}. Another server has them in its own folder, until it starts with this version.",
  "issuers-shared":
    "Whether an administrator enrolled these signers (a program or another server may have): {names}. Revoke the unknown ones.",
  "issuers-unrecorded":
    "Whether an administrator enrolled these signers (an earlier version did not record enrollments by programs): {names}. Revoke the unknown ones.",
  "legacy-tokens": "Whether these tokens still have their original secrets (an earlier version created them): {names}.",
  "unentitled-entry":
    "Entry {entry} was signed by {issuer}, who was not entitled to make it. It needs no repair, but consider revoking that signer.",
  "unentitled-more": "Further entries that their signers were not entitled to make: {count}.",
} as const;

/** The kinds of data that a finding is about. */
export const englishItems = {
  entry: "Audit trail",
  tile: "Proof data of the audit trail",
  seen: "Index of the audit trail",
  lookUp: "Index of the audit trail",
  head: "Checkpoint",
  checkpoint: "Checkpoint",
  cosigned: "Witnesses’ confirmation",
  anchor: "Outside confirmation",
  segment: "Stored file",
  object: "Stored file",
  row: "Stored file",
  event: "Custody event",
  act: "Administrator’s action",
  issuer: "Signer",
  token: "Token or certificate",
  session: "Session",
  code: "Enrollment code",
  upload: "Unfinished upload",
  label: "Description of a stored file",
  class: "Record class",
  step: "History of a register",
  record: "Record",
  casework: "Application or other data of a register",
  mark: "Progress file",
  storage: "Stored data",
} as const;

/** The parts of a record that can differ. */
export const englishFields = {
  state: "Status",
  version: "Version",
  holders: "Owner or holder",
  share: "Share",
  entries: "Lien, notice or right",
  "entry-holder": "Holder of the lien or right",
  "entry-text": "Text of the lien or notice",
  amount: "Amount",
  rank: "Priority",
  until: "Expires",
  parcels: "Parcel",
  area: "Area",
  fields: "Field",
  name: "A party’s name",
  links: "Related record",
  other: "The system’s own notes on the record",
  content: "The whole record",
  retention: "Days that records are kept",
} as const;

/** What stands in place of a value. */
export const englishValues = {
  none: "(nothing)",
  unknown: "Cannot be known: the system has no readable copy that it can trust.",
  unmatched: "Cannot be known: it matches nothing in the audit trail that you may see.",
  erased: "Cannot be known: it was erased, or was never given.",
  withheld: "Not shown: your role may not see it.",
  "not-read": "Not shown here: values are looked up only for the first findings.",
} as const;

export const englishPhrases = {
  logged: "According to the audit trail",
  stored: "Stored now",
  record: "Record {record} of the register “{register}”",
  entry: "Entry {entry}",
  storedAs: "It is stored as the code {code}.",
  noValues: "What it held before cannot be known: the system has no copy that it can trust. A backup may have one.",
  moreDifferences: "Further differences that are left out: {count}.",
  uncoded: "This differs from the audit trail.",
} as const;
