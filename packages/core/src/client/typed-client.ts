/** `attestry/client`: the HTTP API, typed. Later versions keep these names. */
export { type AccessClient, createAccessClient, type NewAccessToken } from "./access-client.ts";
export type * from "./api-types.ts";
export { type CounterClient, createCounterClient } from "./counter-client.ts";
export { createDeviceClient, type DeviceClient, type DeviceRun } from "./device-client.ts";
export { createFeedClient, type FeedClient } from "./feed-client.ts";
export { createFileClient, type FileClient, type FileDownload, type NewFile } from "./file-client.ts";
export { createGuardClient, type GuardClient } from "./guard-client.ts";
export type { HttpOptions } from "./http.ts";
export type { Standing } from "./judge/standing-types.ts";
export {
  createNotaryClient,
  type EntryQuery,
  type NotaryClient,
  type NotaryClientOptions,
  type RegisterOptions,
} from "./notary-client.ts";
export type { HistorySpan, NotaryStatus } from "./notary-status.ts";
export { createPairingClient, type PairingClient } from "./pairing-client.ts";
export { createRegisterClient, type RegisterClient, type RegisterClientOptions } from "./register-client.ts";
export { createRegisterDataClient, type RegisterDataClient } from "./register-data-client.ts";
export type { CertificateDraft, NewCourtOrder, SignedReason } from "./register-resources.ts";
export type { Registration } from "./registration-response.ts";
export type { RuleChange } from "./rules/describe-rule-changes.ts";
export type { ParsedProposal } from "./rules/parse-proposal.ts";
export {
  createVaultClient,
  type FileBatch,
  type NewUpload,
  type ObjectQuery,
  type UploadState,
  type VaultClient,
} from "./vault-client.ts";
