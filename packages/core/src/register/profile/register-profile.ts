/**
 * A register's profile: how its rules are presented (docs/format/register.md). No verdict depends on a profile, so
 * it cannot change what is valid. It can show less than the rules do, by `access`, and admit less, by `comparisons`,
 * but never more.
 */

/** A text in each language that has one. */
export interface LocalizedText {
  readonly en: string;
  readonly es?: string | undefined;
}

/** What a name of the rule file is called, and a sentence that helps with it. */
export interface ProfileTerm {
  readonly label?: LocalizedText | undefined;
  readonly hint?: LocalizedText | undefined;
}

/** By the names in the rule file, in the order in which they are shown. */
type ProfileTerms<More = object> = Readonly<Record<string, ProfileTerm & More>>;

export const recordParts = ["holders", "entries", "parcels", "fields"] as const;

/** The portal's texts that a profile may replace. None of them says who sees what. */
export const pageTextNames = [
  "parties",
  "officials",
  "documents",
  "optional-documents",
  "drop",
  "registered",
  "registered-text",
  "reported",
  "reported-hint",
  "holder",
  "new-holder",
  "search-intro",
  "search-label",
  "search-label-staff",
] as const;

export interface Profile {
  readonly register: string;
  /** Default: the rule file's. */
  readonly title?: LocalizedText | undefined;
  /** What one record is called: "Licence". */
  readonly record?: LocalizedText | undefined;
  /** The title of an extract. */
  readonly extract?: LocalizedText | undefined;
  /** The headings of `recordParts`. A form asks for parcels only if they are listed. */
  readonly parts: ProfileTerms;
  /** Whether a form asks how much of the whole each holder has. */
  readonly shares: boolean;
  readonly states: ProfileTerms<{
    /** The step that the office takes next. Records in this state are on its work list. */
    readonly next?: string | undefined;
    /** Follows "Provisional:" on an extract. Default: the label. */
    readonly provisional?: LocalizedText | undefined;
  }>;
  readonly steps: ProfileTerms<{
    /** The fields that its form asks for. Default: all that it may set. */
    readonly fields?: readonly string[] | undefined;
    /** The fields that its form leaves out of that default. */
    readonly omits: readonly string[];
    /** Whether the front page offers it to the public. */
    readonly offered: boolean;
    /** The text of a link or button that begins it: "Declare a birth". Default: the label. */
    readonly action?: LocalizedText | undefined;
  }>;
  readonly entries: ProfileTerms;
  readonly offices: ProfileTerms<{
    /** The title after an official's name on a certificate. Default: the label. */
    readonly post?: LocalizedText | undefined;
  }>;
  readonly fields: ProfileTerms<{
    /** By the values that the rule file allows. */
    readonly choices: Readonly<Record<string, LocalizedText>>;
    /** Whether its words find the record, for those who may see the field. */
    readonly search: boolean;
    /** Whether a form gives it several lines. */
    readonly long: boolean;
    /** It came with a proposal of rules, so it is left out until the rules in force declare it. */
    readonly proposed?: boolean | undefined;
  }>;
  /** By the kinds in the rule file. */
  readonly certificates: Readonly<Record<string, CertificateLayout>>;
  /** In place of the portal's own texts, by their names in `pageTextNames`. */
  readonly texts: Readonly<Record<string, LocalizedText>>;
  readonly papers?: PaperWording | undefined;
  readonly stamp?: StampLayout | undefined;
  readonly fees?: FeeSchedule | undefined;
  /** What the public gets of a counter's documents, by their kinds. For a kind that it leaves out, see `accessOf`. */
  readonly access?: Readonly<Record<string, Access>> | undefined;
  /** Besides those of the register's template. One with the same name replaces the template's. */
  readonly comparisons?: Readonly<Record<string, Comparison>> | undefined;
}

/** How two dates of a record must lie. Each is a field of type `date`, or like "state licensed". */
export interface Comparison {
  readonly earlier: string;
  readonly later: string;
  /** Default: the same day. */
  readonly atLeast?: Period | undefined;
  readonly atMost?: Period | undefined;
  /** `ask`: each official who approves must answer. `allow` switches a template's comparison off. */
  readonly otherwise: "refuse" | "ask" | "allow";
  /** The reason for the refusal, or the question. */
  readonly text: LocalizedText;
}

export interface Period {
  readonly years: number;
  readonly days: number;
}

/** The agency's own certifying sentences, by the kind of paper. They may name `certificationPlaceholders` in braces. */
export interface PaperWording {
  readonly extract?: LocalizedText | undefined;
  readonly certificate?: LocalizedText | undefined;
  readonly copy?: LocalizedText | undefined;
  /** Name and title of the officer who keeps the records: "Jane Doe, County Recorder". */
  readonly custodian?: LocalizedText | undefined;
}

export const certificationPlaceholders = ["agency", "number"] as const;

/** The agency speaks, and not an officer, since most papers are issued without one. */
export const defaultCertifications: Readonly<Record<"extract" | "certificate" | "copy", LocalizedText>> = {
  extract: {
    en: "{agency} certifies that these pages are a true and correct extract of record {number}, as it stood when they were issued.",
    es: "{agency} certifica que estas páginas son un extracto fiel y exacto de la inscripción {number}, tal como constaba al expedirlas.",
  },
  certificate: {
    en: "{agency} certifies that these facts are a true and correct copy from record {number}, which is in its custody.",
    es: "{agency} certifica que estos datos son copia fiel y exacta de la inscripción {number}, que está bajo su custodia.",
  },
  copy: {
    en: "{agency} certifies that the attached pages are a true and correct copy of instrument {number}, as recorded in this office.",
    es: "{agency} certifica que las páginas adjuntas son copia fiel y exacta del documento {number}, tal como consta inscrito en esta oficina.",
  },
};

export interface CertificateLayout {
  readonly title?: LocalizedText | undefined;
  /** The sentence above the headline. */
  readonly intro?: LocalizedText | undefined;
  /** The fields that are printed large. The others follow in the order of `Profile.fields`. */
  readonly headline: readonly string[];
  /** In place of a headline whose fields have no values. */
  readonly unnamed?: LocalizedText | undefined;
  /** For fields that have another label here than in a form. */
  readonly labels: Readonly<Record<string, LocalizedText>>;
}

/** What a stamp's lines may name in braces, besides public fields. */
export const stampPlaceholders = ["agency", "number", "time", "pages", "page", "fee"] as const;

/** The stamp on a recorded document. */
export interface StampLayout {
  readonly corner: "top-right" | "top-left";
  /** Points; 72 are an inch. */
  readonly width: number;
  readonly height: number;
  /** On the first page: "Recorded {time}". */
  readonly lines: readonly LocalizedText[];
  /** One line on each further page. */
  readonly laterPages?: LocalizedText | undefined;
}

/** From the most open to the strictest. For `entitled`, the public gets neither the image, nor names or typed values. */
export const accessLevels = ["public", "image-withheld", "entitled"] as const;
export type Access = (typeof accessLevels)[number];

/** The first table, which has no first day, and those that replace it. */
export interface FeeSchedule extends FeeTable {
  /** ISO 4217. All amounts are in its smallest unit. */
  readonly currency: string;
  /** By their first days, ascending. */
  readonly later?: readonly (FeeTable & { readonly from: string })[] | undefined;
}

export interface FeeTable {
  readonly items: readonly Fee[];
  /** What a clerk may claim for a document, by names that `waivedBy` lists. */
  readonly exemptions?: Readonly<Record<string, LocalizedText>> | undefined;
}

/** The values of choices, by field. */
export type FieldChoices = Readonly<Record<string, readonly string[]>>;

export interface Fee {
  readonly label: LocalizedText;
  /** The steps and kinds of certificate that it is charged for. */
  readonly for: readonly string[];
  /** 0 if it has a rate. */
  readonly amount: number;
  /** Undefined if it is charged once. */
  readonly per?: "page" | "name" | "parcel" | "reference" | undefined;
  /** How many of those are free of it. */
  readonly after: number;
  /** A tax on the price, in place of an amount. */
  readonly rate?: Rate | undefined;
  /** It is charged only if each of these fields has one of the listed values. */
  readonly when: FieldChoices;
  /** It is not charged if one of these fields has one of the listed values. */
  readonly unless?: FieldChoices | undefined;
  /** It is charged only if a tax on the price is due (true), or only if none is (false). */
  readonly ifTaxed?: boolean | undefined;
  readonly waivedBy?: readonly string[] | undefined;
}

export const roundings = ["up", "nearest", "down"] as const;
export type Rounding = (typeof roundings)[number];

export interface Rate {
  /** The part of the price that a bracket's `amount` is charged for. Without it, the brackets have percentages. */
  readonly unit?: number | undefined;
  /** Of the price to whole units. Without a unit, of the tax to the currency's smallest unit. A half goes up. */
  readonly rounding: Rounding;
  /** Whether each bracket taxes its own part of the price. Otherwise the price's bracket taxes all of it. */
  readonly marginal: boolean;
  /** Ascending. */
  readonly brackets: readonly Bracket[];
}

export interface Bracket {
  /** The highest price in it. Only the last bracket has none. */
  readonly upTo?: number | undefined;
  readonly amount?: number | undefined;
  /** With at most six decimals. */
  readonly percent?: number | undefined;
}
