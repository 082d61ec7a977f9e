/** Cosigning other logs, and the protocol between partner agencies. */

export { resolveCurrentLogKeys } from "../notary/witness/log-keys.ts";
export { type MemoryWatermark, openMemoryWatermark } from "../notary/witness/pairing/memory-watermark.ts";
export {
  computeCode,
  encodeInvitation,
  hashOffer,
  hashText,
  type Offer,
  parseInvitation,
  parseOffer,
  witnessNameOf,
  witnessPrefix,
} from "../notary/witness/pairing/pairing-protocol.ts";
export {
  differenceConditions,
  type LogDifference,
  visitFormerPartner,
} from "../notary/witness/pairing/visit-former-partner.ts";
export { type VisitResult, visitPartner } from "../notary/witness/pairing/visit-partner.ts";
export { createWitness, type Witness, type WitnessOptions } from "../notary/witness/witness.ts";
export { sendWitnessPage, witnessPageQuery } from "../notary/witness/witness-page.ts";
export { fetchLatestCheckpoint, readVerifierKeys, type WitnessFetch } from "../notary/witness/witness-requests.ts";
export { type WitnessService, witnessLimits, witnessRoutes } from "../notary/witness/witness-routes.ts";
export { parseKeyHistory, type WitnessedHead } from "../notary/witness/witness-state.ts";
