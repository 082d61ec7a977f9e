/** Stored files, cases, custody, retention and the vault's settings. */

export type { VaultAuditSummary } from "../audit/audit-vault.ts";
export { checkWereShown } from "../check-were-shown.ts";
export {
  describeObjectStore,
  type ObjectsConfig,
  openConfiguredBucket,
  openConfiguredStore,
} from "../configured-store.ts";
export { findVolumeProblem } from "../confirm-store.ts";
export { repeatedRequestSeconds } from "../custody-actions.ts";
export type { CustodyRecord } from "../custody-record.ts";
export { buildDeviceClassFact, readDeviceClass } from "../device-class.ts";
export { type AttributedRecord, type CaseAttribution, distinctCases, isWithinCases } from "../event-cases.ts";
export { type ExhibitGroup, includesCase, isUnerased, retainsLonger } from "../exhibits.ts";
export {
  createMissingKeyCheck,
  readKeyringStatus,
  registersKeyMissingMessage,
  vaultKeyMissingMessage,
} from "../keyring-status.ts";
export { createObjectListing } from "../list-all-objects.ts";
export { hasKeyStore, loadKeysToRead, openLocalKeyring, removeKeyring } from "../load-vault-keys.ts";
export { repairVault } from "../repair-vault.ts";
export {
  currentRetentionEnd,
  defaultRecordClass,
  defaultRecordClasses,
  type RecordClasses,
  type Retention,
  retentionEndFor,
} from "../retention.ts";
export { isPhoto } from "../sidecar-rules.ts";
export { caseEventKind, predatesContentRule, predatesOwners } from "../state/custody-facts.ts";
export {
  isStated,
  lostPaperFactOf,
  ownerlessFactOf,
  ownersNotedFact,
  separatedFactOf,
  sidecarsCheckedFact,
  stateFacts,
  stateOnce,
} from "../state/owner-facts.ts";
export type { Actor, CompleteUpload, Upload, Vault, VaultCase, VaultObject } from "../vault.ts";
export { readObjectsFile, readVaultConfig, setObjectStore } from "../vault-config.ts";
