/** Starting a notary or a witness. */

export { createNotary } from "../notary/create-notary.ts";
export { type RunningWitness, startWitness, type WitnessServerOptions } from "../notary/witness/start-witness.ts";
