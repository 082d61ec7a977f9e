/** What an audit did not or cannot check: each code with its English message, as `attestry audit` prints it. */
import { type AuditLimit, type AuditLimitCode, fillTemplate, type LimitParams } from "./codes.ts";

const messageTemplates: Readonly<Record<AuditLimitCode, string>> = {
  "no-witness": "Witnesses: none was asked, and no witness key was given. --witness VKEY checks its cosignatures.",
  "witness-keys": "Cosignatures of {names} were not checked, since their keys were not given. Add each: --witness VKEY",
  "no-anchors": "Anchors: none are stored, so no ledger and no authority confirms the log's age.",
  "anchors-offline":
    "Ledgers and authorities were not asked: stored anchors and time stamps ({count}) were checked offline only.",
  "anchors-uncounted":
    "No anchors are stored, although this notary has a ledger to anchor on: an earlier version did not record their number.",
  sessions: "Open sessions, and copies of admin.token or of the data folder's keys: the log does not record them.",
  "older-copy":
    "An older copy of the whole data folder is consistent with itself. Compare with witnesses, anchors or receipts.",
  signatures: "Statements' own signatures are checked at registration and when a proof is verified, not by this audit.",
  uploads:
    "The stored segments of uploads without a statement are not checked, and an upload or preview that was deleted is not missed.",
  "vault-keys":
    "The content of the stored files could not be decrypted. Give the passphrase of their keys: --passphrase-file FILE.",
  retained: "Erased records whose encrypted content is kept until the storage's retention policy ends: {count}.",
  "joined-photo":
    "Whether the photo {name} and the recording of the same name belong in their cases. An earlier version made them one exhibit. They are separate now, and both have kept its holds and cases. See in their custody reports who got them.",
  "joined-photo-erased":
    "Whether the photo {name} was meant to be erased. An earlier version made it a part of the recording of the same name. Its custody report names the order.",
  "lost-paper":
    'Whether the document {name} of record {record} in "{register}" was meant to be erased. An earlier version erased it without asking the register. Its custody report names the order.',
  "ownerless-paper":
    "Whether the document {name} should be kept. An earlier version stored it, and no record names it: it was never recorded, or its record's values were erased. A custodian who is also a registrar can erase it.",
  "lost-paper-hidden":
    "Whether a document of a register was meant to be erased by an earlier version. An auditor can see which.",
  "misread-copy":
    "Whether the redacted copy {name} carries covered pictures in its sound. An earlier version misread its original. Make the copy again, and see in its custody report who got this one.",
  "misread-recording":
    "Whether clips of the recording {name} carry other pictures in their sound. An earlier version misread it. Its custody report lists the clips that were exported.",
  "unsigned-applications": "Unsigned applications are not in the log: a deleted one is not noticed.",
  "registers-damaged-log": "Applications, orders and names in registers were not checked, since the log is damaged.",
  "registers-not-upgraded":
    "Applications, orders and names in registers: the log has no facts about them yet. Start the server once, and audit again.",
  "registers-names": "The names in registers could not be decrypted: {reason}",
  "replaced-passkey":
    'In version {version} of the rules of "{register}", the operator replaced an officer\'s passkey without its approval. Ask that officer whether it was lost.',
  "acknowledged-recovery":
    'In version {version} of the rules of "{register}", the operator alone replaced the officers, and {name} acknowledged it. Ask them whether they did.',
  "renewal-sealers": "Whether {file} was sealed by whom it should be. It names {names}.",
  "predecessor-heads": "{file}: the version that wrote it recorded no hash of it.",
  "foreign-actions":
    "Whether administrators created all tokens: {count} stored actions are signed by no key of this notary. Review attestry token list.",
  "record-classes":
    "Whether these record classes are as the operator wrote them into vault.json, which no action records: {names}.",
  "actions-not-in-database":
    "Administrative actions that are not in the database: {count}. Another notary of this database has them in its own folder, until it starts with this version.",
  "actions-not-in-folder":
    "Administrative actions that are not in this data folder: {count}. Another notary of this database has them in its own folder, until it starts with this version.",
  "issuers-shared":
    "Whether an administrator enrolled these issuers (a program may have, or another notary whose actions are still in its own data folder): {names}. Revoke the unknown ones.",
  "issuers-unrecorded":
    "Whether an administrator enrolled these issuers (an earlier version did not record enrollments by programs): {names}. Revoke the unknown ones.",
  "legacy-tokens": "Whether these tokens still have their original secrets (an earlier version created them): {names}.",
  "unentitled-entry": "Entry {entry} ({subject}) is signed by {issuer}. {reason}",
  "unentitled-more": "There are {count} more such entries.",
};

/** @param params may have further values, which only the message names */
export function createAuditLimit<Code extends AuditLimitCode>(
  code: Code,
  ...[params]: keyof LimitParams<Code> extends never ? [] : [LimitParams<Code> & AuditLimit["params"]]
): AuditLimit {
  return { code, params: params ?? {}, message: fillTemplate(messageTemplates[code], params) };
}
