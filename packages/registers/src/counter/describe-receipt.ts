/** The receipt for an instrument's fees, or the notice that a paper was rejected. */
import { AttestryError } from "@attestry/core";
import type { InstrumentVersion, RegisterRecord } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { formatTime } from "@attestry/core/internal/format";
import { type Bill, describeBill, localize, profileLabelOf } from "@attestry/core/internal/register";
import type { LabeledRow, Paper } from "@attestry/notary/internal/pdf";
import { type CertificateLanguage, paperMessages } from "@attestry/notary/internal/pdf-text";
import { billOf, fieldRows, type PaperInput, portalLinkOf, timeStyleOf } from "./paper-input.ts";

export type IndexLine = Pick<RegisterRecord["entries"][number], "kind" | "name">;

/** For each role. A plat may have hundreds. */
const maxNames = 6;

const receiptMessages = {
  en: {
    receipt: "Receipt",
    rejection: "Notice of Rejection",
    number: (number: string) => `Number ${number}`,
    paper: "Document",
    fees: "Fees",
    total: "Total",
    correction: {
      title: "Corrected Receipt",
      heading: "Correction",
      at: "Corrected",
      by: "Corrected by",
      before: "Charged before",
      due: "Still to pay",
      refund: "To be refunded",
    },
    recorded: (agency: string) => `${agency} has recorded this document, and has charged the fees above.`,
    rejected: (agency: string) => `${agency} has not recorded this document, for the reason above.`,
  },
  es: {
    receipt: "Recibo",
    rejection: "Aviso de rechazo",
    number: (number: string) => `Número ${number}`,
    paper: "Documento",
    fees: "Cuotas",
    total: "Total",
    correction: {
      title: "Recibo corregido",
      heading: "Corrección",
      at: "Corregido",
      by: "Corregido por",
      before: "Cobrado antes",
      due: "Falta por pagar",
      refund: "Por devolver",
    },
    recorded: (agency: string) => `${agency} inscribió este documento y cobró las cuotas indicadas.`,
    rejected: (agency: string) => `${agency} no inscribió este documento, por el motivo indicado.`,
  },
} as const;

/**
 * @param versions after a correction of the fee, the receipt has the last bill, and what each correction has changed
 * @throws NOT_FOUND for a record that did not come over the counter
 */
export function describeReceipt(
  input: PaperInput,
  versions: readonly InstrumentVersion[] = [],
  parties: readonly IndexLine[] = [],
): Paper {
  const { context, profile, notary, number, fieldValues, language, officer } = input;
  const messages = receiptMessages[language];
  const billed = versions.filter((version) => version.bill !== undefined);
  const corrections = billed.slice(1).map((version, index) => ({
    heading: messages.correction.heading,
    rows: correctionRows(input, version, billed[index] as InstrumentVersion),
  }));
  const bill = billed.at(-1)?.bill ?? billOf(input);
  if (bill === undefined && fieldValues["reason"] === undefined)
    throw new AttestryError("NOT_FOUND", `${number} was not recorded at this recording desk, and has no receipt.`);
  const receiptTitle = corrections.length > 0 ? messages.correction.title : messages.receipt;
  const agencyName = notary.agency?.name ?? paperMessages[language].unnamedAgency;
  return {
    ...timeStyleOf(input),
    agency: notary.agency,
    title: bill === undefined ? messages.rejection : receiptTitle,
    subtitle: `${localize(profile.title, language) ?? input.rules.title} · ${messages.number(number)}`,
    sections: [
      {
        heading: messages.paper,
        rows: [
          ...fieldRows(input, ["recorded", "kind"]),
          ...partyRows(input, parties),
          ...fieldRows(input, ["pages", "reason", "clerk"]),
        ],
      },
      ...(bill === undefined ? [] : [{ heading: messages.fees, rows: feeRows(bill, language) }]),
      ...corrections,
    ],
    statement: bill === undefined ? messages.rejected(agencyName) : messages.recorded(agencyName),
    officer,
    issuedAt: context.now(),
    code: bill && portalLinkOf(input, "records"),
  };
}

function partyRows({ profile, language }: PaperInput, parties: readonly IndexLine[]): LabeledRow[] {
  const namedLines = parties.filter(({ name }) => name !== undefined);
  return [...Map.groupBy(namedLines, ({ kind }) => kind)].map(([role, lines]) => {
    const names = lines.slice(0, maxNames).map(({ name }) => name);
    if (lines.length > maxNames) names.push("…");
    return { label: profileLabelOf(profile, "entries", role, language), value: names.join("; ") };
  });
}

function feeRows(bill: Bill, language: CertificateLanguage): LabeledRow[] {
  const total = formatAmount({ amount: bill.total, currency: bill.currency }, language);
  return [
    ...describeBill(bill, language).map((row): LabeledRow => ({ ...row, amountKind: "line" })),
    { label: receiptMessages[language].total, value: total, amountKind: "total" },
  ];
}

function correctionRows(input: PaperInput, last: InstrumentVersion, previous: InstrumentVersion): LabeledRow[] {
  const messages = receiptMessages[input.language].correction;
  const { total: charged, currency } = previous.bill as Bill;
  const difference = (last.bill as Bill).total - charged;
  const format = (amount: number): string => formatAmount({ amount, currency }, input.language);
  return [
    { label: messages.at, value: formatTime(Date.parse(last.registeredAt) / 1000, timeStyleOf(input)) },
    ...(last.clerk === undefined ? [] : [{ label: messages.by, value: last.clerk }]),
    { label: messages.before, value: format(charged), amountKind: "line" },
    {
      label: difference < 0 ? messages.refund : messages.due,
      value: format(Math.abs(difference)),
      amountKind: "total",
    },
  ];
}
