/** The certifying sentence of a register's paper: the agency's own from the profile, or else the usual one. */
import {
  defaultCertifications,
  formatStampLines,
  localize,
  type PaperWording,
  type Profile,
} from "@attestry/core/internal/register";
import type { CertificateLanguage } from "./localization.ts";
import type { PaperCertification } from "./paper-certification.ts";
import type { Letterhead } from "./paper-heading.ts";
import { paperMessages } from "./paper-messages.ts";

interface CertifiedRecord {
  readonly profile: Profile;
  readonly agency?: Letterhead | undefined;
  readonly language: CertificateLanguage;
  readonly number: string;
}

export function certificationOf(
  kind: Exclude<keyof PaperWording, "custodian">,
  { profile: { papers }, agency, language, number }: CertifiedRecord,
): Pick<PaperCertification, "statement" | "custodian"> {
  const placeholders = { agency: agency?.name ?? paperMessages[language].unnamedAgency, number };
  const [statement = ""] = formatStampLines([papers?.[kind] ?? defaultCertifications[kind]], placeholders, language);
  return { statement, custodian: localize(papers?.custodian, language) };
}
