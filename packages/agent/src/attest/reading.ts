/** The interface of a platform's driver: it reads the hardware's report, and fetches the manufacturer's collateral. */
import { AttestryError, type EvidenceKind, isAttestryError } from "@attestry/core";

/** The parts of a piece of evidence, as pairs of name and content. docs/format/evidence.md defines the names. */
export type Parts = readonly (readonly [string, Uint8Array])[];
export type StoredParts = ReadonlyMap<string, Uint8Array>;

export interface Driver {
  readonly kind: EvidenceKind;
  /**
   * Gets a report from the hardware, without using the network.
   * @param data 64 bytes for the hardware to sign
   * @throws UNAVAILABLE_EVIDENCE saying what is missing
   */
  read(data: Uint8Array): Promise<Parts>;
  /**
   * Fetches the collateral for the parts that `read` returned, possibly in an earlier run of the agent.
   * @throws UNAVAILABLE_EVIDENCE when no collateral at all can be fetched
   */
  collateral(parts: StoredParts, context: AttestContext): Promise<Parts>;
}

export interface Fetched {
  readonly bytes: Uint8Array;
  /** The response header that was asked for, decoded. */
  readonly header: string;
}

export interface FetchOptions {
  /** The name of a response header to return. */
  readonly header?: string;
  /**
   * Set this to the response's parser if the response never changes. A cached copy that parses without an error is then
   * never fetched again.
   */
  readonly fixed?: (bytes: Uint8Array) => unknown;
}

/** @throws UNAVAILABLE_EVIDENCE when the URL has no cached response and cannot be fetched */
export type Fetch = (url: string, options?: FetchOptions) => Promise<Fetched>;

export interface AttestContext {
  readonly fetch: Fetch;
  readonly sources: Sources;
  /** Called when only a part of the collateral could be fetched. */
  readonly onTrouble: (error: AttestryError) => void;
}

/** Addresses without a final slash. */
export interface Sources {
  readonly intel: string;
  readonly intelRootCrl: string;
  readonly amd: string;
  /** Azure's instance metadata service. */
  readonly metadata: string;
  /** Whether an Azure machine asks that service for AMD's certificates before it asks `amd`. */
  readonly asksMetadataFirst: boolean;
}

export function unavailable(message: string, cause?: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_EVIDENCE", message, { cause });
}

export function asUnavailable(error: unknown): AttestryError {
  return isAttestryError(error) ? error : unavailable(`The hardware gives no evidence: ${String(error)}`, error);
}

/** @throws UNAVAILABLE_EVIDENCE, if the recording was begun with another kind of evidence */
export function storedPart(parts: StoredParts, name: string): Uint8Array {
  const part = parts.get(name);
  if (part === undefined) throw unavailable(`The stored evidence has no ${name}: it is of another kind than --attest.`);
  return part;
}
