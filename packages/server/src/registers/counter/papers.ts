/** What goes back over the counter: the stamped instrument, a certified copy, a receipt, the notice of a rejection. */
import { AttestryError, sealPdf } from "@attestry/core";
import type { HiddenArea } from "@attestry/core/client";
import { type Bill, choiceLabel, inLanguage, labelOf, stampLines } from "@attestry/core/internal/register";
import { formatMoney, isGranted, logSubjectOf, type Rules, type StampLayout } from "@attestry/core/register";
import { type CertificateLanguage, spellTime } from "../../documents/words.ts";
import type { Notary } from "../../notary/notary.ts";
import type { Endorsement } from "../../pades/endorsement.ts";
import type { Press } from "./press.ts";
import type { Desk } from "./recording.ts";
import type { Scans } from "./scans.ts";

export type PaperKind = "stamped" | "certified" | "receipt";
export type PaperNotary = Pick<Notary, "agency" | "origin" | "signPdf" | "proofFile">;

export interface PaperOrder extends Desk {
  readonly notary: PaperNotary;
  readonly scans: Scans;
  readonly press: Press;
  readonly number: string;
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly language: CertificateLanguage;
}

const words = {
  en: {
    certified: (time: string) => `Certified on ${time} as a true copy of this instrument`,
    redacted: "Parts that are not public are blacked out",
    receipt: "Receipt",
    rejection: "Notice of rejection",
    number: "Number",
    paper: "Document",
    fees: "Fees",
    total: "Total",
  },
  es: {
    certified: (time: string) => `Certificada el ${time} como copia fiel de este documento`,
    redacted: "Las partes que no son públicas están tachadas",
    receipt: "Recibo",
    rejection: "Aviso de rechazo",
    number: "Número",
    paper: "Documento",
    fees: "Tasas",
    total: "Total",
  },
} as const;

/** @throws NOT_FOUND if the record has no such paper, POLICY_FORBIDDEN for a public copy that is withheld */
export async function makePaper(order: PaperOrder, kind: PaperKind): Promise<Uint8Array> {
  const { context, register, notary, press, number, values } = order;
  if (kind === "receipt") return makeSlip(order);
  if (values["counter-scan"] === undefined)
    throw new AttestryError("NOT_FOUND", `The index has no image of ${number}. Ask the office for a copy.`);
  const hidden = kind === "certified" ? hiddenAreasOf(order) : [];
  const { pdf, pages } = await order.scans.open(register, values["counter-scan"], order.clerk, press);
  const { rules } = context.rules.current(register);
  const said = words[order.language];
  const now = spellTime(context.now(), { language: order.language, timeZone: context.timeZone });
  const more = kind === "certified" ? [said.certified(now), ...(hidden.length > 0 ? [said.redacted] : [])] : [];
  const signed = await notary.signPdf(await press.run("stamp", pdf, endorsementOf(order, rules, pages, more), hidden));
  const about = { contentType: "application/pdf", subject: logSubjectOf(rules, number) };
  return sealPdf(signed, await notary.proofFile((await context.issuer.register(signed, about)).index));
}

/** A value that was erased must not uncover anything, so only the two public states give a copy. */
function hiddenAreasOf({ number, values: { copy, "counter-hidden": hidden } }: PaperOrder): HiddenArea[] {
  if (copy === "whole") return [];
  if (copy === "redacted" && hidden !== undefined) return JSON.parse(hidden) as HiddenArea[];
  throw new AttestryError("POLICY_FORBIDDEN", `The image of ${number} is not public. Ask the office for a copy.`);
}

const billOf = ({ values: { "counter-bill": bill } }: PaperOrder): Bill | undefined =>
  bill === undefined ? undefined : JSON.parse(bill);

function receivedAt({ values: { recorded }, language, context: { timeZone } }: PaperOrder): string | undefined {
  return recorded && spellTime(Date.parse(recorded) / 1000, { language, timeZone });
}

function endorsementOf(order: PaperOrder, rules: Rules, pages: number, more: readonly string[]): Endorsement {
  const { profile, language, notary, values, number } = order;
  const { lines, laterPages = { en: "{number}" }, ...frame } = profile.stamp as StampLayout;
  const bill = billOf(order);
  const shown = Object.entries(values).filter(([field]) => isGranted(rules.visibility.public, "field", field));
  const facts = {
    ...Object.fromEntries(
      shown.map(([field, value]) => [field, value && choiceLabel(profile, field, value, language)]),
    ),
    agency: notary.agency?.name ?? notary.origin,
    number,
    time: receivedAt(order),
    pages: String(pages),
    fee: bill && formatMoney({ amount: bill.total, currency: bill.currency }, language),
  };
  const onPage = (_: unknown, at: number): string[] => [
    ...stampLines(at === 0 ? lines : [laterPages], { ...facts, page: String(at + 1) }, language),
    ...more,
  ];
  return { ...frame, pages: Array.from({ length: pages }, onPage) };
}

function makeSlip(order: PaperOrder): Promise<Uint8Array> {
  const { context, profile, notary, number, values, language } = order;
  const [said, bill] = [words[language], billOf(order)];
  if (bill === undefined && values["reason"] === undefined)
    throw new AttestryError("NOT_FOUND", `${number} did not come over this counter, and has no receipt.`);
  const told: PaperOrder["values"] = { ...values, recorded: receivedAt(order) };
  const rows = ["recorded", "kind", "pages", "reason", "clerk"].flatMap((field) => {
    const value = told[field] && choiceLabel(profile, field, told[field], language);
    return value ? { label: labelOf(profile, "fields", field, language), value } : [];
  });
  const money = (amount: number): string => formatMoney({ amount, currency: bill?.currency }, language);
  const fees = bill?.lines.map(({ label, count, amount }) => ({
    label: inLanguage(label, language),
    value: money(amount),
    ...(count > 1 && { note: `${count} × ${money(amount / count)}` }),
  }));
  const subject = inLanguage(profile.title, language) ?? context.rules.current(order.register).rules.title;
  return order.press.run("slip", {
    title: `${bill === undefined ? said.rejection : said.receipt} ${number}`,
    subject,
    language,
    agency: notary.agency,
    at: new Date(context.now() * 1000),
    footer: notary.origin,
    sections: [
      { heading: said.paper, rows: [{ label: said.number, value: number }, ...rows] },
      ...(bill && fees
        ? [{ heading: said.fees, rows: [...fees, { label: said.total, value: money(bill.total) }] }]
        : []),
    ],
  });
}
