/** English words for what an audit did not check. */
import type { AuditLimitTexts } from "@attestry/core/internal/proofs";

export const limitTexts: AuditLimitTexts = {
  "no-witness": () => "Witnesses: none was asked. attestry audit --witness checks their signatures.",
  "witness-keys": ({ names }) => `The signatures of the witnesses ${names}. attestry audit --witness checks them.`,
  "no-anchors": () => "The audit trail’s age: no ledger and no time stamp authority confirms it.",
  "anchors-offline": ({ count }) =>
    `Ledgers and authorities were not asked: stored anchors and time stamps (${count}) were checked offline only.`,
  "anchors-uncounted": () =>
    "No anchors are stored, although the system has a ledger: an earlier version did not record their number.",
  sessions: () =>
    "Open sessions, and copies of admin.token or of the data folder’s keys: the audit trail does not record them.",
  "older-copy": () =>
    "An older copy of the whole data folder is consistent with itself. Compare with witnesses, anchors or receipts.",
  signatures: () =>
    "Signers’ own signatures are checked at registration and when a proof is verified, not by this audit.",
  uploads: () =>
    "Uploads that were never signed are not checked, and an upload or preview that was deleted is not missed.",
  "vault-keys": () =>
    "No content was decrypted, since the keys were not given; changed segments are not detected without them.",
  retained: ({ count }) =>
    `Erased records whose encrypted content is kept until the storage’s retention policy ends: ${count}.`,
  "misread-copy": ({ name }) =>
    `Whether the redacted copy ${name} carries covered pictures in its sound. An earlier version misread its original. Make the copy again, and see in its custody report who got this one.`,
  "misread-recording": ({ name }) =>
    `Whether clips of the recording ${name} carry other pictures in their sound. An earlier version misread it. Its custody report lists the clips that were exported.`,
  "unsigned-applications": () => "Unsigned applications are not in the audit trail: a deleted one is not noticed.",
  "registers-damaged-log": () => "Applications, orders and names in registers, since the audit trail is damaged.",
  "registers-not-upgraded": () =>
    "Applications, orders and names in registers: the audit trail has no facts about them until this version has started once.",
  "registers-names": ({ reason }) => `The names in registers were not decrypted: ${reason}`,
  "acknowledged-recovery": ({ version, register, name }) =>
    `In version ${version} of the rules of “${register}”, the operator alone replaced the officers, and ${name} acknowledged it. Ask them whether they did.`,
  "replaced-passkey": ({ version, register }) =>
    `In version ${version} of the rules of “${register}”, the operator replaced an officer’s passkey without its approval. Ask that officer whether it was lost.`,
  "renewal-sealers": ({ file, names }) => `Whether ${file} was signed by whom it should be. It names ${names}.`,
  "predecessor-heads": ({ file }) => `${file}: the version that wrote it recorded no hash of it.`,
  "foreign-actions": ({ count }) =>
    `Whether administrators created all tokens: ${count} stored actions are signed by no key of this system. Review attestry token list.`,
  "record-classes": ({ names }) =>
    `Whether these record classes are as the operator wrote them into vault.json, which no action records: ${names}.`,
  "actions-not-in-database": ({ count }) =>
    `Administrative actions that are not in the database: ${count}. Another server has them in its own folder, until it starts with this version.`,
  "actions-not-in-folder": ({ count }) =>
    `Administrative actions that are not in this data folder: ${count}. Another server has them in its own folder, until it starts with this version.`,
  "issuers-shared": ({ names }) =>
    `Whether an administrator enrolled these signers (a program or another server may have): ${names}. Revoke the unknown ones.`,
  "issuers-unrecorded": ({ names }) =>
    `Whether an administrator enrolled these signers (an earlier version did not record enrollments by programs): ${names}. Revoke the unknown ones.`,
  "legacy-tokens": ({ names }) =>
    `Whether these tokens still have their original secrets (an earlier version created them): ${names}.`,
};
