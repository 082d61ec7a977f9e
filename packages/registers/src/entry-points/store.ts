/** The registers' tables and proved state. */

export type { HistoryStep } from "../model/history-step.ts";
export { type ApplicationNote, openRegisterStore } from "../store/register-store.ts";
export { replaceSecretsKey } from "../store/secrets/secrets-key.ts";
export { importStepName } from "../store/state/imported-step.ts";
export type { FeedFacts, ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
export { skipMismatch } from "../store/state/skip-mismatch.ts";
export type { StrangerLimits } from "../store/state/stranger-quota.ts";
export { loadTemplates, loadTemplatesWithFormerNames } from "../store/state/templates.ts";
export { registersSchema } from "../store/tables/register-schema.ts";
export { readWrappedKey } from "../store/tables/secret-queries.ts";
