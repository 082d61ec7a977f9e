/** The instruments of the county's recorder: how they read, and how they are indexed. */
import type { NewInstrument } from "@attestry/core/client";
import { formatDollars } from "../stage/tour-tools.ts";
import type { Paper } from "./county-papers.ts";
import type { Parcel } from "./county-survey.ts";

export interface Instrument {
  readonly kind: "deed" | "mortgage" | "release" | "lien" | "easement";
  /** As the index has them. */
  readonly grantor: string;
  readonly grantee: string;
  readonly parcel: Parcel;
  /** The price, the loan or the claim. */
  readonly dollars?: number;
}

export const bankIndexName = "LARKSPUR SAVINGS BANK";

/** As an index writes a person's name: ALVAREZ, MARIA. */
export function toIndexName(name: string): string {
  return name.toUpperCase().split(" ").reverse().join(", ");
}

export function indexLinesOf({ grantor, grantee, parcel }: Instrument): NewInstrument["lines"] {
  return Object.entries({ grantor, grantee, parcel: parcel.number }).map(([role, name]) => ({ role, name }));
}

const fromIndexName = (name: string): string => name.split(", ").reverse().join(" ");

export function describeInstrument(instrument: Instrument): Paper {
  const { kind, parcel, dollars } = instrument;
  const [grantor, grantee] = [fromIndexName(instrument.grantor), fromIndexName(instrument.grantee)];
  const sum = dollars === undefined ? "love and affection" : formatDollars(dollars);
  const [title, sentence] = {
    deed: ["Warranty deed", `${grantor}, for ${sum}, grants, conveys and warrants to ${grantee} this land:`],
    mortgage: ["Mortgage", `${grantor}, to secure a loan of ${sum}, mortgages to ${grantee} this land:`],
    release: ["Release of mortgage", `${grantor}, being paid in full by ${grantee}, releases this land:`],
    lien: ["Notice of lien", `${grantee} claims ${sum} from ${grantor}, as a lien on this land:`],
    easement: ["Utility easement", `${grantor} grants to ${grantee} the right to lay and keep lines on this land:`],
  }[kind] as [string, string];
  const land = `${parcel.address}, parcel ${parcel.number} of the plat of Larkspur, with its buildings and all rights that belong to it.`;
  const loanPages = {
    accountNumber: "0000-1234-5678",
    attachments: ["EXHIBIT A\n\nThe borrower shall pay the loan when due, pay all taxes, and keep the house insured."],
  };
  return {
    letterhead: "Prepared by Larkspur Title Company\n12 Maple Street, Larkspur\n(605) 555-0142",
    title,
    paragraphs: [sentence, land],
    signer: kind === "lien" ? grantee : grantor,
    ...(kind === "mortgage" && loanPages),
  };
}
