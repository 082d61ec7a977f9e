/** JSON schemas of what is found through a register's history: searches, links, the day book, counts and papers. */

import { endReasons } from "@attestry/core/internal/proofs";
import { defineResource, oneOf } from "@attestry/platform/internal/http";
import { type TOptional, type TString, Type } from "typebox";
import { nameMatches } from "../fields/names/compare-names.ts";
import { billSchema } from "./counter-schemas.ts";
import {
  behindSchema,
  bilingualSchema,
  incompleteSchema,
  nameSchema,
  optionalFlag,
  optionalText,
  parcelSchema,
  strict,
  textSchema,
  timeSchema,
  uintSchema,
  underReviewSchema,
} from "./value-schemas.ts";

const daySchema = Type.String({
  pattern: "^\\d{4}-\\d{2}-\\d{2}$",
  description: "A day in the agency's time zone: 2026-12-31",
});
const dayRangeProperties = { from: Type.Optional(daySchema), to: Type.Optional(daySchema) };

const filterProperties = {
  role: Type.Optional({ ...nameSchema, description: "`holder`, a kind of entry, or a searchable field" }),
  kind: Type.Optional({ ...textSchema, description: "The name of a step, or a value of the field `kind`" }),
  ...dayRangeProperties,
  most: Type.Optional(Type.Integer({ minimum: 1, maximum: 1000, description: "How many records; default: 50" })),
};
defineResource(
  "SearchFilter",
  "Narrows a search. The days are those of a record's field `recorded`, or else of its steps",
  filterProperties,
  strict,
);

export const searchQuery = Type.Object(
  {
    q: Type.Optional({
      ...textSchema,
      description: "A record or parcel number, or words of a name, a place or a date",
    }),
    ...filterProperties,
  },
  { ...strict, minProperties: 1 },
);

export const lostNumbersSchema = Type.Array(
  defineResource("LostNumbers", "Record numbers that a restore has lost. Some may have been recorded again since", {
    first: Type.String(),
    last: Type.String(),
    series: Type.Object(
      { pattern: Type.String(), digits: uintSchema, from: uintSchema, to: uintSchema },
      { description: "Each number is the pattern with a count of at least that many digits for `{application}`" },
    ),
    isExact: Type.Boolean({ description: "The office knew its last number. Otherwise most of these were never used" }),
    since: { ...timeSchema, description: "When the backup was made" },
    until: { ...timeSchema, description: "When the register went on" },
  }),
);

const laterInstrumentsSchema = Type.Optional(
  Type.Array(
    defineResource("LaterInstrument", "An instrument that refers to an earlier one. A hidden one is left out", {
      number: Type.String(),
      kind: Type.Optional(Type.String()),
      kindLabel: Type.Optional(bilingualSchema),
      day: optionalText("The day of recording"),
      parties: Type.Optional(Type.Array(Type.Object({ role: Type.String(), name: Type.String() }))),
      through: optionalText("The assignment or release that it refers to, if it does not name the instrument itself"),
      isUnderReview: underReviewSchema,
    }),
  ),
);
const unclearSchema = optionalFlag(
  "Only a reader of `laterInstruments` can tell whether it holds. `incomplete` is set too",
);

export const searchResponse = Type.Object({
  lost: Type.Optional(lostNumbersSchema),
  records: Type.Array(
    defineResource("FoundRecord", "A record that a search found", {
      number: Type.String(),
      state: Type.String(),
      parcels: Type.Array(parcelSchema),
      about: Type.Optional(
        Type.Array(Type.String(), { description: "Its names, place and date, as far as the caller may see them" }),
      ),
      lines: Type.Optional(
        Type.Array(Type.Object({ role: Type.String(), name: Type.String() }), {
          description: "An instrument's lines of the index, as far as the caller may see them",
        }),
      ),
      matches: Type.Optional(
        Type.Array(
          Type.Object({
            name: Type.String(),
            role: Type.String(),
            isFormer: optionalFlag("The record no longer has it"),
          }),
          { description: "The names and values that match, the closest first" },
        ),
      ),
      matchedBy: Type.Optional(
        oneOf(nameMatches, {
          description:
            "How the closest name or value matches: exactly, in another spelling, by initials or a middle name, by some of its words, or by their beginnings",
        }),
      ),
      kind: optionalText("Its field `kind`"),
      day: optionalText("The day in its field `recorded`"),
      voidedBy: optionalText("The recorded order by which a court has struck it"),
      isCanceled: optionalFlag("It was recorded in error"),
      laterInstruments: laterInstrumentsSchema,
      isUnderReview: underReviewSchema,
      isRestricted: optionalFlag("Its kind is for entitled persons only, so the caller finds it only by its number"),
      awaits: Type.Optional(
        Type.Object(
          {
            steps: Type.Array(Type.String(), { description: "The office applies for one of these" }),
            request: Type.Optional(
              Type.Object(
                {
                  kind: Type.String(),
                  application: Type.Integer({ description: "The application that added the entry" }),
                  text: optionalText("What its applicant wrote, if the caller may read it"),
                },
                { description: "The entry that those steps answer" },
              ),
            ),
          },
          { description: "Only in the list of records that await the office" },
        ),
      ),
    }),
  ),
  more: optionalFlag("More records may match"),
  unpublished: optionalFlag("The register gives the caller proofs only, so it may have records that match"),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

const nameListProperties = { from: { ...textSchema, description: "A name, or its beginning" } };
defineResource("NameListQuery", "A place in the alphabet", nameListProperties, strict);
export const nameListQuery = Type.Object(nameListProperties, strict);

export const nameListSchema = defineResource("NameList", "The names around a place in the alphabet", {
  before: Type.Array(Type.String()),
  after: Type.Array(Type.String(), { description: "Beginning with the name itself, if the register has it" }),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

const indexChangeSchema = Type.Object({ entryIndex: uintSchema, at: timeSchema });

export const parcelInstrumentsResponse = Type.Object({
  indexes: Type.Array(
    defineResource("ParcelIndex", "What a recorder's index has on a record's land. An empty list proves nothing", {
      register: Type.String(),
      title: bilingualSchema,
      instruments: Type.Array(
        defineResource("ParcelInstrument", "A public instrument that names a parcel", {
          number: Type.String(),
          parcel: Type.String({ description: "The parcel's number as the index has it" }),
          kind: Type.Optional(Type.String()),
          kindLabel: Type.Optional(bilingualSchema),
          day: optionalText("The day of recording"),
          standing: oneOf(["recorded", "released", "void", "canceled", "unknown"]),
          isUnderReview: underReviewSchema,
          endedBy: optionalText("The number of the release, or of the court's order"),
          laterInstruments: laterInstrumentsSchema,
          lastChange: Type.Optional(indexChangeSchema),
        }),
      ),
      hasLostNumbers: optionalFlag("A restore has lost some of its instruments"),
      isClosed: optionalFlag("The index is not public, so its instruments are left out"),
      incomplete: incompleteSchema,
    }),
  ),
  behind: behindSchema,
});

export const linksResponse = Type.Object({
  linkedFrom: Type.Array(
    defineResource("LinkingRecord", "A record that links to another", {
      register: Type.String(),
      record: Type.String(),
      kind: Type.String({ description: "The kind of link" }),
      recordKind: optionalText("The linking record's field `kind`"),
    }),
  ),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

export const stepChangesSchema = Type.Array(
  defineResource("StepChange", "One change that a step made. Names and values are there for those who may see them", {
    verb: oneOf(["add", "end", "move", "rekey", "set"], {
      description: "move: a share or a charge went from one to another. rekey: a party got a key, or a new one",
    }),
    role: Type.String({ description: "`holder`, `parcels`, the kind of entry, or the field's name" }),
    from: optionalText("Who gave it up"),
    to: optionalText("Who got it"),
    share: optionalText("1/2"),
    amount: Type.Optional({ ...uintSchema, description: "In the smallest unit of the currency" }),
    currency: optionalText("ISO 4217"),
    text: optionalText("The entry's text, or the beginning of the field's value"),
    correctedAt: optionalText("ISO 8601. When a correction replaced the entry, whose name only staff see since"),
  }),
);

const periodProperties = { from: daySchema, to: daySchema, timeZone: Type.String() };

export const dayBookQuery = defineResource(
  "DayBookQuery",
  "Which days to list; default: today",
  { ...dayRangeProperties, after: Type.Optional({ ...uintSchema, description: "`next` of the page before" }) },
  strict,
);
export const dayBookSchema = defineResource("DayBook", "The registered steps of some days, in the order of the log", {
  ...periodProperties,
  lost: Type.Optional(lostNumbersSchema),
  lines: Type.Array(
    defineResource("DayBookLine", "A registered step", {
      application: uintSchema,
      record: Type.String(),
      name: Type.String(),
      kind: Type.String({ description: "The value that it gave the field `kind`, or else its name" }),
      registeredAt: timeSchema,
      day: daySchema,
      entryIndex: uintSchema,
      changes: stepChangesSchema,
      bill: Type.Optional(billSchema),
      previousBill: Type.Optional(billSchema),
      isUnderReview: underReviewSchema,
      previousFee: optionalText("For a correction of the price, or a cancellation: the fee before it"),
    }),
  ),
  next: Type.Optional({ ...uintSchema, description: "Set if there is another page" }),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

export const countsQuery = defineResource(
  "StepCountsQuery",
  "Which days to count; default: today",
  { ...dayRangeProperties, per: Type.Optional(oneOf(["day", "month", "year"])) },
  strict,
);
export const stepCountsSchema = defineResource("StepCounts", "How many steps were registered, by period and kind", {
  ...periodProperties,
  imported: Type.Optional({
    ...uintSchema,
    description: "At a counter: imported records, which `counts` leaves out",
  }),
  counts: Type.Array(
    Type.Object({
      period: Type.String({ description: "2026, 2026-12 or 2026-12-31" }),
      kind: Type.String({ description: "As in the day book" }),
      count: uintSchema,
    }),
  ),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

const endReasonSchema = oneOf(endReasons);
const instrumentSchema = optionalText("The number under which the release or the court's order is recorded");
const endingSchema = defineResource("RecordEnding", "Why, when and by whom, as far as the caller may see that", {
  reason: endReasonSchema,
  at: Type.Optional(timeSchema),
  by: optionalText("The signer's name"),
  instrument: instrumentSchema,
  note: optionalText("The signer's own words"),
  lastDay: Type.Optional(daySchema),
  isMistake: optionalFlag("The agency recorded it in error"),
});

const optionalDay = (description: string): TOptional<TString> => Type.Optional({ ...daySchema, description });
const orderStatusSchema = defineResource(
  "OrderStatus",
  "What the holder of a court order's paper learns of the order",
  {
    service: oneOf(["none", "served", "served_before_change"], {
      description: "Whether service is on record, and whether the court has changed the order since",
    }),
    servedOn: optionalDay("The day of the last service"),
    lastDay: optionalDay("The order's last day in force, as the court last set it"),
    extendedOn: optionalDay("The day of the last extension after this paper"),
    amendedOn: optionalDay("The day of the last other change after this paper"),
    correctedOn: optionalDay("The day of the last correction that this certified copy lacks"),
    reinstatedOn: optionalDay("The day on which the court brought the order back, after it had ended"),
    endedOn: optionalDay("The day on which the order was stayed, vacated or closed"),
  },
);

const changedInstrumentSchema = defineResource("ChangedInstrument", "A public instrument that names a record's land", {
  register: Type.String(),
  number: Type.String(),
  kindLabel: Type.Optional(bilingualSchema),
  entryIndex: { ...uintSchema, description: "Its last change, or that of an instrument that refers to it" },
});

export const recordStandingSchema = defineResource("RecordStanding", "What has become of a record", {
  record: Type.String(),
  ended: Type.Optional(endingSchema),
  disputed: Type.Optional(endingSchema),
  instrumentsChanged: Type.Optional(
    Type.Object(
      {
        entryIndex: uintSchema,
        at: Type.Optional(timeSchema),
        instruments: Type.Optional(Type.Array(changedInstrumentSchema)),
      },
      {
        description: "The instruments that name it have changed, and extracts before this entry are replaced",
      },
    ),
  ),
  laterInstruments: laterInstrumentsSchema,
  isUnclear: unclearSchema,
  isUnderReview: underReviewSchema,
  isPending: optionalFlag("It is not in force yet"),
  isClosed: optionalFlag("It is not public, so it may have ended in a way that this does not tell"),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

const registeredStepFields = { application: uintSchema, name: Type.String(), registeredAt: timeSchema, day: daySchema };

export const paperQuery = Type.Object({
  key: Type.Optional(
    Type.String({ pattern: "^[0-9a-f]{32}$", description: "32 hexadecimal digits, from an order's certified copy" }),
  ),
});
export const paperResponse = Type.Object({
  steps: Type.Array(
    defineResource("PaperStep", "A registered step that has a paper among its documents", {
      register: Type.String(),
      record: Type.String(),
      ...registeredStepFields,
      entryIndex: uintSchema,
      step: optionalText(
        "The registered step, base64url, whose SHA-256 is in that entry. Only if the caller may see all of it",
      ),
      unpublished: optionalFlag("The register gives the caller proofs only, so the record cannot be opened"),
      salt: optionalText("For a counter's scan: base64url, the salt of the hash that stands for it in the step"),
      ended: Type.Optional(
        Type.Object(
          {
            ...registeredStepFields,
            reason: Type.Optional(endReasonSchema),
            instrument: instrumentSchema,
            isPartly: optionalFlag("Some of it is still in effect"),
          },
          { description: "The later step that ended its effect" },
        ),
      ),
      disputed: Type.Optional(endingSchema),
      laterInstruments: laterInstrumentsSchema,
      isUnclear: unclearSchema,
      order: Type.Optional(orderStatusSchema),
      caption: Type.Optional(
        Type.Array(Type.Object({ name: Type.String(), value: Type.String() }), {
          description: "For the key of an order's certified copy: the fields that it prints",
        }),
      ),
      isUnderReview: underReviewSchema,
      isAncillary: optionalFlag("The document is not the order itself, but stays, ends, seals or serves it"),
      wasOrder: optionalFlag("The document was an order's, until a correction withdrew it"),
      isPending: optionalFlag("The order is not in force yet"),
      incomplete: optionalFlag("The register cannot tell whether its effect has ended"),
    }),
  ),
  incomplete: incompleteSchema,
  behind: behindSchema,
});
