/** `@attestry/core/corda`: Corda's transactions and anchor proofs, for code that collects them from a node. */
export { encodeCordaAnchor, parseCordaAnchor } from "./corda-anchor.ts";
export { joinSerialized } from "./corda-serialization.ts";
export type { BatchStep, TornTransaction } from "./corda-transaction.ts";
export { tearOff, type WholeTransaction } from "./tear-off.ts";
