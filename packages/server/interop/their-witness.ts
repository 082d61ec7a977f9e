/** A witness in Go that cosigns for the checks. */
import type { WitnessHello } from "./notary.ts";

export interface TheirWitness extends WitnessHello {
  /** Stops the witness, and returns the steps in which it saw the log grow, e.g. ["0 to 300", "300 to 640"]. */
  stop(): Promise<string[]>;
}
