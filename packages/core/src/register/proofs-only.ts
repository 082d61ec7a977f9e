/**
 * A register of proofs only (docs/format/register.md): whoever has one of its files can check it, and the public sees
 * nothing else. Its public grants are set aside behind a prefix, where they show nothing, and can be put back. They look
 * like grants of fields, since the format of rule files allows no other new word.
 */
import { type Grants, hasPublicCopies, type Visibility } from "./visibility.ts";

export const proofsMark = "field with file";
const prefix = `${proofsMark} `;

interface WithVisibility {
  readonly visibility: Visibility;
}

/** What the public gets of a register. `images` includes the records, and copies at a counter. */
export type Publication = "nothing" | "proofs" | "records" | "images";

/** Whether the rules answer whoever has a file, although they do not show its record. */
export const confirmsFiles = ({ visibility }: WithVisibility): boolean => visibility.public.includes(proofsMark);

/** The public's grants, with those that were set aside. */
export function publishableGrantsOf({ visibility }: WithVisibility): Grants {
  const grants = visibility.public.filter((grant) => grant !== proofsMark);
  return [...new Set(grants.map((grant) => setAsideGrantOf(grant) ?? grant))];
}

/** The grant that this one sets aside; undefined for an ordinary grant. */
export const setAsideGrantOf = (grant: string): string | undefined =>
  grant.startsWith(prefix) ? grant.slice(prefix.length) : undefined;

export function withProofsOnly<T extends WithVisibility>(rules: T): T {
  const grants = [proofsMark, ...publishableGrantsOf(rules).map((grant) => prefix + grant)];
  return { ...rules, visibility: { ...rules.visibility, public: grants } };
}

export function withoutProofsOnly<T extends WithVisibility>(rules: T): T {
  return { ...rules, visibility: { ...rules.visibility, public: publishableGrantsOf(rules) } };
}

export function publicationOf(rules: WithVisibility): Publication {
  if (rules.visibility.public.some((grant) => grant !== proofsMark && !grant.startsWith(prefix)))
    return hasPublicCopies(rules) ? "images" : "records";
  return confirmsFiles(rules) ? "proofs" : "nothing";
}
