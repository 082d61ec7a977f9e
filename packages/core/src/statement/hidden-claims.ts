/**
 * The claims of a register's paper that the log must not show (docs/format/register.md, "Papers of closed registers").
 * The signed header has only the hash of their *opening*, which travels in the paper's own proof file.
 */
import { equalBytes } from "../bytes.ts";
import { asArray, asText, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { parseAdditionalSubjects } from "./stated-facts.ts";
import { type ParsedClaims, parseExtract, type StatementClaims } from "./statement-claims.ts";

export type HiddenClaims = Pick<StatementClaims, "subject" | "also" | "extract">;

/** @param salt 16 random bytes, so that nobody can guess the opening from its hash */
export function encodeOpening(salt: Uint8Array, { subject, also = [], extract }: HiddenClaims): Uint8Array {
  const extractItem = extract && [extract.register, extract.record, extract.version, extract.step];
  return encodeCbor([salt, subject, [...also], extractItem ?? null]);
}

/**
 * The statement as if the hidden claims had been signed openly. It always has the claim `also`, which only a notary may sign.
 * @throws MALFORMED_STATEMENT if the statement does not name this opening
 */
export function openClaims<T extends ParsedClaims>({ hidden, ...statement }: T, opening: Uint8Array): T {
  const code = "MALFORMED_STATEMENT";
  if (!hidden || !equalBytes(hidden, sha256(opening)))
    throw new AttestryError(code, "The opening is of another statement.");
  const [, subject, also, extract] = asArray(decodeCbor(opening, { code }), "The opening", code);
  return {
    ...statement,
    subject: asText(subject, "The subject (sub)", code),
    also: parseAdditionalSubjects(also) ?? [],
    ...(extract && { extract: parseExtract(extract) }),
  } as unknown as T;
}
