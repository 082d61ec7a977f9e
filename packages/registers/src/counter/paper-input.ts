/** What the counter's papers are made from, and the facts that they share. */
import { formatIsoDate, type formatTime } from "@attestry/core/internal/format";
import { type Bill, choiceLabel, type Profile, parseBill, profileLabelOf } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import type { LabeledRow, PaperOfficer } from "@attestry/notary/internal/pdf";
import type { CertificateLanguage, TimeStyle } from "@attestry/notary/internal/pdf-text";
import type { RegisterContext } from "../store/state/register-context.ts";

export interface PaperInput {
  readonly profile: Profile;
  readonly context: Pick<RegisterContext, "now" | "timeZone">;
  readonly rules: Rules;
  readonly notary: Pick<Notary, "agency" | "origin">;
  readonly number: string;
  readonly fieldValues: Readonly<Record<string, string | undefined>>;
  /** The number of the order by which a court has struck the instrument. */
  readonly voidedBy?: string | undefined;
  readonly isUnderReview?: boolean;
  readonly language: CertificateLanguage;
  /** The notary's public address. Without one that it can vouch for, the paper has no QR code. */
  readonly baseUrl: string | undefined;
  /** The clerk who asked for the paper. Undefined for anybody else. */
  readonly officer: PaperOfficer | undefined;
}

export function billOf({ fieldValues }: PaperInput): Bill | undefined {
  const billJson = fieldValues["counter-bill"];
  return billJson === undefined ? undefined : parseBill(billJson);
}

export function timeStyleOf({ language, context }: PaperInput): TimeStyle {
  return { language, timeZone: context.timeZone };
}

/** A row for each of these fields that has a value. */
export function fieldRows(input: PaperInput, fields: readonly string[]): LabeledRow[] {
  const { profile, fieldValues, language } = input;
  return fields.flatMap((field) => {
    const value = fieldValues[field];
    if (!value) return [];
    const text =
      field === "recorded" ? formatRecorded(value, timeStyleOf(input)) : choiceLabel(profile, field, value, language);
    return { label: profileLabelOf(profile, "fields", field, language), value: text };
  });
}

/** The address of one of the record's pages in the portal. */
export function portalLinkOf(
  { baseUrl, rules, number, language }: Pick<PaperInput, "baseUrl" | "rules" | "number" | "language">,
  page: "records" | "copies",
  parameters: Readonly<Record<string, string>> = {},
): { readonly link: string } | undefined {
  if (baseUrl === undefined) return undefined;
  const query = String(new URLSearchParams({ ...parameters, ...(language !== "en" && { lang: language }) }));
  const path = `/registers/${encodeURIComponent(rules.register)}/${page}/${encodeURIComponent(number)}`;
  return { link: `${baseUrl}${path}${query && `?${query}`}` };
}

/** Databases write a day as midnight UTC. That stays in UTC, which is true whether a day or a time was meant. */
export function formatRecorded(text: string, style: TimeStyle, formatInstant?: typeof formatTime): string {
  const timeZone = /T[0:.]+(Z|\+00:?00)$/.test(text) ? "UTC" : style.timeZone;
  return formatIsoDate(text, { ...style, timeZone }, formatInstant) ?? text;
}
