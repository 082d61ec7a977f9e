/** `@attestry/core/client`: talks to a notary. The one part of core that does I/O. */
export {
  type AccessClient,
  type AccessToken,
  type AdministrativeAction,
  type AuditFinding,
  type AuditReport,
  type AuditState,
  createAccessClient,
  type NewAccessToken,
  type PortalSession,
} from "./access-client.ts";
export type { Registration } from "./answer.ts";
export { checkClock, createSignerClient } from "./clock.ts";
export {
  createDeviceClient,
  type DeviceClient,
  type DeviceCode,
  type DeviceReport,
  type DeviceState,
  type EnrolledDevice,
} from "./device-client.ts";
export { collectEntries } from "./find.ts";
export {
  certificateName,
  type Form,
  isOfForm,
  issuerId,
  recordClassName,
  tokenId,
  tokenName,
} from "./forms.ts";
export type { HttpOptions } from "./http.ts";
export * from "./judging.ts";
export { createNotaryClient, type EntryQuery, type NotaryClient, type NotaryClientOptions } from "./notary-client.ts";
export { recordStateOf } from "./record-state.ts";
export { createRegisterClient, type RegisterClient, type RegisterClientOptions } from "./register-client.ts";
export {
  type CredentialRequest,
  createRegisterDataClient,
  type ErasureAnswer,
  type ErasureRequest,
  type ExportPage,
  type RegisterDataClient,
} from "./register-data-client.ts";
export type {
  ApplicationPage,
  ApplicationQuery,
  ApplicationState,
  ApplicationSummary,
  ApplicationWarning,
  CourtOrder,
  ExtractStatus,
  FoundRecord,
  ImportAnswer,
  NewCourtOrder,
  NewFollow,
  NewsQuery,
  OldEntry,
  OldHolder,
  OldRecord,
  RecordLink,
  RecordOnLedger,
  RegisterEntry,
  RegisterHolder,
  RegisterNews,
  RegisterRecord,
  RegisterRules,
  RegisterStep,
  RegisterSummary,
  RegisterValue,
  RulesChange,
  RulesProposal,
  SignedAnswer,
} from "./register-resources.ts";
export type {
  AnchorSummary,
  AnchorTargetSummary,
  AnchorTargetSummary as PlaceSummary,
  EnrolledIssuer,
  EntryPage,
  EntrySummary,
  HistorySpan,
  NotaryStatus,
  StatusHistory,
  WitnessSummary,
} from "./resources.ts";
export {
  type Custody,
  type CustodyEntry,
  createVaultClient,
  type NewUpload,
  type ObjectLabel,
  type ObjectQuery,
  type RecordClass,
  type UploadState,
  type VaultClient,
  type VaultKeys,
  type VaultObject,
} from "./vault-client.ts";
