/** Starts a witness on the data of any released version. */
import { type RunningWitness, startWitness as start, type WitnessServerOptions } from "@attestry/notary/internal/start";
import { readLegacyWitnessMarker } from "./legacy-marker-files.ts";

/** @throws as `startWitness` of `notary/witness/start-witness.ts` */
export function startWitness(options: WitnessServerOptions): Promise<RunningWitness> {
  return start(options, readLegacyWitnessMarker);
}
