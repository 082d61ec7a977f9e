/** The other notaries that share a database. */

export { exchangeNow } from "../notary/peers/exchange-now.ts";
export { createSharedNotes } from "../notary/peers/join-peers.ts";
export type { Lease } from "../notary/peers/lease.ts";
export { peerCollections } from "../notary/peers/peer-collections.ts";
export { leaderDuty, type Peers } from "../notary/peers/peers.ts";
export { peersSchema, type SealedRow } from "../notary/peers/peers-schema.ts";
export { isRowSealed, type SealedNotes, sealRow } from "../notary/peers/sealed-notes.ts";
export { type SharedField, shareFields } from "../notary/peers/shared-fields.ts";
export { loadStateStore, openKeyedNotes, openNote } from "../notary/peers/state-store.ts";
