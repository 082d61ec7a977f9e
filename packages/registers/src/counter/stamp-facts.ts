/**
 * What a stamped copy says of its recording, for programs (docs/format/register.md). The facts are in the PDF, which
 * only its holder has. The notary's statement names their salted hash, so facts that came with a scan never count.
 */
import { randomBytes } from "node:crypto";
import { encodeHex, encodeUtf8, type Statement, sha256 } from "@attestry/core";
import { type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import { recordingKey } from "@attestry/notary/internal/pdf";

export interface StampFacts {
  readonly register: string;
  readonly number: string;
  /** The value of the field `recorded`. */
  readonly recorded: string;
  /** So many bytes at the start of the copy are the pages without their stamps. */
  readonly scanLength: number;
  /** The stamp's fee, in the currency's smallest unit. */
  readonly paid?: number | undefined;
  /** The public did not get the whole image. */
  readonly isWithheld: boolean;
}

const factsSchema: Schema<StampFacts> = v.object({
  register: v.string(),
  number: v.string(),
  recorded: v.string(),
  scanLength: v.number(),
  paid: v.optional(v.number()),
  isWithheld: v.boolean(),
});

export function encodeStampFacts(facts: StampFacts): Uint8Array {
  return encodeUtf8(JSON.stringify({ ...facts, salt: encodeHex(randomBytes(16)) }));
}

/** For the claim `also` of the copy's statement. */
export const stampSubjectOf = (encodedFacts: Uint8Array): string => `stamp:${encodeHex(sha256(encodedFacts))}`;

/** The facts that the statement vouches for; undefined if there are none. The caller verifies the statement. */
export function findStampFacts(pdf: Uint8Array, { also = [] }: Pick<Statement, "also">): StampFacts | undefined {
  const bytes = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  const offset = bytes.lastIndexOf(recordingKey);
  const start = offset + recordingKey.length;
  const hex = offset < 0 ? undefined : /^\s*<([0-9a-f]+)>/.exec(bytes.toString("latin1", start, start + 4096))?.[1];
  const encoded = Buffer.from(hex ?? "", "hex");
  return also.includes(stampSubjectOf(encoded)) ? tryParseJson(encoded, factsSchema) : undefined;
}
