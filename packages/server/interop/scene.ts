/** The notary, issuers and files that the interoperability checks work on. */
import type { Issuer, Notary } from "./notary.ts";
import type { TheirWitness } from "./their-witness.ts";

export interface Scene {
  readonly notary: Notary;
  readonly size: number;
  /** The log's size before there was a witness. */
  readonly firstSize: number;
  readonly issuers: Readonly<Record<"ES256" | "ES384" | "EdDSA", Issuer>>;
  /** Files with checkpoints of smaller trees. */
  readonly older: readonly string[];
  readonly witness: TheirWitness | undefined;
  /** A folder for the files that the checks write. */
  readonly work: string;
}
