/** What a platform's driver reads from the hardware, before the manufacturer's collateral is added. */
import { AttestryError, type EvidenceKind } from "@attestry/core";

export type Parts = readonly (readonly [string, Uint8Array])[];

export interface Reading {
  readonly kind: EvidenceKind;
  /** By the names in docs/format/evidence.md. */
  readonly parts: Parts;
  /**
   * Fetches the collateral to store with the parts.
   * @throws UNAVAILABLE_EVIDENCE when the evidence is worthless without it
   */
  collateral(context: AttestContext): Promise<Parts>;
}

/**
 * @param data 64 bytes for the hardware to sign
 * @throws UNAVAILABLE_EVIDENCE saying what is missing
 */
export type Read = (data: Uint8Array) => Promise<Reading>;

export interface Fetched {
  readonly bytes: Uint8Array;
  /** The response header that was asked for, decoded. */
  readonly header: string;
}

/** @throws UNAVAILABLE_EVIDENCE when it is neither cached nor reachable */
export type Fetch = (url: string, header?: string) => Promise<Fetched>;

export interface AttestContext {
  readonly fetch: Fetch;
  readonly sources: Sources;
  /** Called when evidence is incomplete: without collateral the verdict is undecided. */
  readonly onTrouble: (error: AttestryError) => void;
}

/** Addresses without a final slash. */
export interface Sources {
  readonly intel: string;
  readonly intelRootCrl: string;
  readonly amd: string;
  /** Azure's instance metadata service. */
  readonly metadata: string;
}

export function unavailable(message: string, cause?: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_EVIDENCE", message, { cause });
}
