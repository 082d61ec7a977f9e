/** What a certified copy adds to a judge's document: the certificate before it, and a line on each of its pages. */
import { formatDay } from "@attestry/core/internal/format";
import { choiceLabel, localize, type Profile, profileLabelOf } from "@attestry/core/internal/register";
import type { Paper } from "@attestry/notary/internal/pdf";
import { formatIfDate, paperMessages, reviewNoticeOf, type TimeStyle } from "@attestry/notary/internal/pdf-text";
import type { OrderOutcome } from "./order-status.ts";

const messagesByLanguage = {
  en: {
    title: "Certified Copy of a Court Order",
    order: (number: string) => `Order ${number}`,
    versus: "v.",
    lastDay: "Last day in force, as of this copy",
    pages: "Pages attached",
    statement: (agency: string, number: string) =>
      `${agency} certifies that the attached pages are a true and correct copy of the court’s document in order ${number}, as filed in this office.`,
    scan: "Scan the code to learn whether the order is in force today, and whether it was served.",
    ancillary: {
      heading: "The attached document is not the order itself",
      text: "It concerns the order, as a stay does. This page and its code say whether the order is in force, not whether this document is.",
    },
    notInForce: "Not in force when this copy was made",
    forces: {
      pending: "The clerk had not entered the order yet.",
      suspended: "The order was stayed.",
      expired: "The order had expired.",
      vacated: "The order was vacated.",
      other: "The order had ended.",
    },
    changed: {
      heading: "The court has changed this order since",
      text: "A later document amends or extends the attached one. Ask the clerk for a copy of that too.",
    },
    changedRecord: {
      heading: "The record of this order has changed since",
      text: "It was changed later, and no document of that change is on file here. Ask the clerk what has changed.",
    },
    footer: (number: string, day: string, page: number, pages: number) =>
      `Certified copy of order ${number}, issued ${day} · Page ${page} of ${pages}`,
  },
  es: {
    title: "Copia certificada de una orden judicial",
    order: (number: string) => `Orden ${number}`,
    versus: "contra",
    lastDay: "Último día de vigencia, al expedir esta copia",
    pages: "Páginas adjuntas",
    statement: (agency: string, number: string) =>
      `${agency} certifica que las páginas adjuntas son copia fiel y exacta del documento del tribunal en la orden ${number}, tal como consta en esta oficina.`,
    scan: "Escanee el código para saber si la orden está vigente hoy y si fue notificada.",
    ancillary: {
      heading: "El documento adjunto no es la orden misma",
      text: "Se refiere a la orden, como una suspensión. Esta página y su código dicen si la orden está vigente, no si lo está este documento.",
    },
    notInForce: "No estaba vigente al expedir esta copia",
    forces: {
      pending: "El secretario aún no había registrado la orden.",
      suspended: "La orden estaba suspendida.",
      expired: "La orden había vencido.",
      vacated: "La orden fue anulada.",
      other: "La orden había terminado.",
    },
    changed: {
      heading: "El tribunal cambió esta orden después",
      text: "Un documento posterior modifica o prorroga el adjunto. Pida también una copia de ese documento.",
    },
    changedRecord: {
      heading: "La inscripción de esta orden cambió después",
      text: "Aquí no consta ningún documento de ese cambio. Pregunte al secretario qué cambió.",
    },
    footer: (number: string, day: string, page: number, pages: number) =>
      `Copia certificada de la orden ${number}, expedida el ${day} · Página ${page} de ${pages}`,
  },
} as const;

interface OrderCopyFacts extends TimeStyle, Pick<Paper, "agency" | "officer" | "issuedAt" | "code"> {
  readonly profile: Profile;
  readonly number: string;
  readonly caption: readonly { readonly name: string; readonly value: string }[];
  readonly outcome: OrderOutcome;
  readonly isAncillary?: boolean;
  readonly isUnderReview: boolean;
  readonly pages: number;
}

export function describeOrderCopy(facts: OrderCopyFacts): { readonly cover: Paper; readonly footersByPage: string[] } {
  const { profile, number, caption, outcome, pages, code, language, timeZone, agency, officer, issuedAt } = facts;
  const messages = messagesByLanguage[language];
  const { force, status } = outcome;
  const format = (field: string, value: string): string =>
    formatIfDate(value, facts) ?? choiceLabel(profile, field, value, language);
  const [court, petitioner, respondent] = ["court", "petitioner", "respondent"].map(
    (field) => caption.find(({ name }) => name === field)?.value,
  );
  const parties = [petitioner, respondent].filter(Boolean).join(` ${messages.versus} `);
  const rows = caption
    .filter(({ name }) => !["court", "petitioner", "respondent"].includes(name))
    .map(({ name, value }) => [profileLabelOf(profile, "fields", name, language), format(name, value)] as const);
  const forceText = new Map(Object.entries(messages.forces)).get(force) ?? messages.forces.other;
  const forceNotices =
    force === "full" ? [] : [{ tone: "bad", heading: messages.notInForce, text: forceText } as const];
  const changeNotice = outcome.hasLaterDocument ? messages.changed : messages.changedRecord;
  const lastDay = facts.isUnderReview ? undefined : status.lastDay;
  const day = formatDay(issuedAt, facts);
  return {
    cover: {
      language,
      timeZone,
      agency,
      title: messages.title,
      subtitle: messages.order(number),
      notices: [
        ...(facts.isAncillary ? [{ tone: "warn", ...messages.ancillary } as const] : []),
        ...(facts.isUnderReview ? [reviewNoticeOf(language)] : forceNotices),
        ...((status.amendedOn ?? status.extendedOn) ? [{ tone: "warn", ...changeNotice } as const] : []),
      ],
      lead: {
        intro: court,
        headline: parties === "" ? [] : [parties],
        facts: [
          ...rows,
          ...(lastDay === undefined ? [] : [[messages.lastDay, format("", lastDay)] as const]),
          [messages.pages, String(pages)],
        ],
        notes: [messages.scan],
      },
      statement: messages.statement(agency?.name ?? paperMessages[language].unnamedAgency, number),
      custodian: localize(profile.papers?.custodian, language),
      officer,
      issuedAt,
      code,
      isCover: true,
    },
    footersByPage: Array.from({ length: pages }, (_, index) => messages.footer(number, day, index + 1, pages)),
  };
}
