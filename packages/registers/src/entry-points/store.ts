/** The registers' tables and proved state. */

export type { HistoryStep } from "../model/history-step.ts";
export {
  type ApplicationNote,
  openRegisterStore,
  parcelsOpenedBy,
  type RegisterItemChange,
  type RegisterStore,
  type StoredApplication,
  type Subscriber,
} from "../store/register-store.ts";
export { replaceSecretsKey } from "../store/secrets/secrets-key.ts";
export type { LegacySearchKeys } from "../store/secrets/value-cipher.ts";
export {
  encodeApplication,
  isDecided,
  isPending,
  parseApplication,
  type RegisterApplication,
  stepHashOf,
  unsignedSealContentOf,
} from "../store/state/application-state.ts";
export { type BlindingSecret, blindingSubject } from "../store/state/blinding.ts";
export { importStepName } from "../store/state/imported-step.ts";
export { createEndingEntry, replaced } from "../store/state/paper-endings.ts";
export type { FeedFacts, ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
export { createStateEntry } from "../store/state/register-entries.ts";
export {
  encodeTally,
  encodeValueStatus,
  hashesWithValues,
  registersSubject,
  sealedSubscriptionsSubject,
  stateContentType,
  tallyFactName,
  toStoredItem,
  valueFactName,
} from "../store/state/register-facts.ts";
export type { RegisterLogWriter } from "../store/state/register-log-writer.ts";
export { createProver, type RegisterProver } from "../store/state/register-prover.ts";
export type { RegisterState } from "../store/state/register-state.ts";
export type { RegisterWriter } from "../store/state/register-writer.ts";
export type { LoggedRuleFile, RuleFiles } from "../store/state/rule-files.ts";
export { skipMismatch } from "../store/state/skip-mismatch.ts";
export { checkRuleFiles, type RegistersStartDeps, type RegistersUpgrade } from "../store/state/start-registers.ts";
export type { StrangerLimits } from "../store/state/stranger-quota.ts";
export type { FollowRequest } from "../store/state/subscriptions.ts";
export { loadTemplates, loadTemplatesWithFormerNames } from "../store/state/templates.ts";
export { fromApplicationRow } from "../store/tables/application-rows.ts";
export { hasOwnRows, readItems, writeItem } from "../store/tables/item-kinds.ts";
export { putUnsignedApplication } from "../store/tables/pending-entries.ts";
export { type RegisterTables, registersSchema } from "../store/tables/register-schema.ts";
export { readSecrets, readWrappedKey } from "../store/tables/secret-queries.ts";
