/** The messages of the worker that reads QR codes, and the limits of its search. */

export const codeLimits = {
  maxFileBytes: 100_000_000,
  maxPages: 200,
  /** A larger page or picture is scaled down to this. */
  maxSearchedPixels: 16_000_000,
  /** A larger picture is not decoded at all. */
  maxPicturePixels: 120_000_000,
  maxCodes: 16,
  timeoutMs: 120_000,
} as const;

export interface CodeRequest {
  readonly file: Blob;
  readonly kind: "pdf" | "picture";
}

export interface CodeSearch {
  /** The texts of the codes so far, each once. Whoever made the file chose them. */
  readonly codes: readonly string[];
  /** `partial`: a limit was reached, or a part of the file could not be read. */
  readonly state: "searching" | "complete" | "partial";
  /** The share of the pages that were searched, from 0 to 1. */
  readonly fraction?: number;
}
