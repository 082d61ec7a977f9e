/** JSON schemas of a register's counter. */

import { defineResource } from "@attestry/platform/internal/http";
import { Type } from "typebox";
import { maxShieldedTogether } from "../counter/find-unshielded.ts";
import {
  hashSchema,
  nameSchema,
  optionalFlag,
  optionalText,
  positiveIntSchema,
  recordNumberSchema,
  strict,
  textSchema,
  uintSchema,
} from "./value-schemas.ts";

const fraction = Type.Number({ minimum: 0, maximum: 1 });

const hiddenAreas = Type.Optional(
  Type.Array(
    defineResource(
      "HiddenArea",
      "A part of a page that the public copy lacks, in fractions of the page from its upper left corner",
      { page: positiveIntSchema, left: fraction, top: fraction, width: fraction, height: fraction },
      strict,
    ),
    { maxItems: 500 },
  ),
);

export const turnsSchema = Type.Integer({ minimum: 0, maximum: 3, description: "Quarter turns, clockwise" });

const keptPageSchema = defineResource(
  "KeptPage",
  "A page of a scan that is recorded",
  { page: positiveIntSchema, turns: turnsSchema },
  strict,
);

const indexLineSchema = defineResource(
  "IndexLine",
  "A name or a parcel under which an instrument is indexed",
  {
    role: { ...nameSchema, description: "A kind of entry of the rules, such as `grantor`" },
    name: textSchema,
    isProtected: optionalFlag("Only staff see the name"),
  },
  strict,
);

const fieldValuesSchema = Type.Record(Type.String({ pattern: "^[a-z0-9 -]{1,64}$" }), textSchema, {
  ...strict,
  maxProperties: 64,
  description: "By field, such as `kind`",
});
const referenceProperties = {
  refers: Type.Optional(
    Type.Array(recordNumberSchema, { maxItems: 100, description: "The earlier instruments that it names" }),
  ),
  refersOutside: optionalFlag("Accepts numbers in `refers` that the index lacks"),
  refersMustMatch: optionalFlag("Refuses a number in `refers` whose instrument shares neither a party nor a parcel"),
};

const publicNames = Type.Optional(
  Type.Array(textSchema, {
    maxItems: 564,
    description: "Names and values that may be public, although they are like protected ones",
  }),
);
const isWithheld = optionalFlag("The public gets no image until a clerk releases it");
const seenVersion = { ...positiveIntSchema, description: "The version of the record that the clerk has looked at" };

const keptPages = Type.Optional(
  Type.Array(keptPageSchema, {
    minItems: 1,
    maxItems: 500,
    description: "The pages that stay; default: all. `hidden` is of these, as they are turned",
  }),
);
const chargeProperties = {
  price: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: 10 ** 15,
      description: "What a tax is charged on, in the currency's smallest unit",
    }),
  ),
  exemptions: Type.Optional(
    Type.Array(Type.Object({ name: nameSchema, reason: Type.String({ maxLength: 200 }) }, strict), {
      maxItems: 8,
      description: "By their names in the table of fees",
    }),
  ),
  expectedTotal: Type.Optional({
    ...uintSchema,
    description: "Nothing is recorded if the fees come to another total",
  }),
};

export const scanResponse = defineResource("ScanAnswer", "A scan that the counter has stored", {
  scan: hashSchema,
  pages: positiveIntSchema,
  number: optionalText("The instrument that it is recorded as already"),
  hasUnseenContent: Type.Optional(
    Type.Boolean({ description: "The PDF holds something that its pages do not show. Copies leave it out." }),
  ),
  lost: Type.Optional(
    Type.Object(
      {
        number: Type.String(),
        recorded: Type.String({ description: "ISO 8601, in the agency's time" }),
        isWithheld: Type.Boolean({ description: "Its image was not wholly public, and will be withheld" }),
        ticket: Type.String({ description: "For `lostTicket`" }),
      },
      { description: "The file is the stamped copy of an instrument that a restore has lost" },
    ),
  ),
});

export const newInstrumentSchema = defineResource(
  "NewInstrument",
  "A scan to record, with its lines of the index",
  {
    scan: hashSchema,
    lostTicket: Type.Optional(
      Type.String({ maxLength: 16_384, description: "Records a lost instrument again, as it was and without a fee" }),
    ),
    values: fieldValuesSchema,
    lines: Type.Array(indexLineSchema, { minItems: 1, maxItems: 500 }),
    ...referenceProperties,
    pages: keptPages,
    hidden: hiddenAreas,
    protectedFields: Type.Optional(
      Type.Array(Type.String({ maxLength: 64 }), {
        maxItems: 64,
        description: "Those of `values` that only staff see",
      }),
    ),
    publicNames,
    isWithheld,
    ...chargeProperties,
  },
  strict,
);

export const newRejectionSchema = defineResource(
  "NewRejection",
  "A paper that is not recorded",
  {
    reason: textSchema,
    request: { ...nameSchema, description: "A random text, by which a repeated request is recognized" },
  },
  strict,
);

export const counterResponse = defineResource("CounterAnswer", "The number that a paper has got", {
  number: Type.String(),
  isRepeated: Type.Boolean({ description: "An earlier request has got it, and this one has changed nothing" }),
});

export const indexCorrectionSchema = defineResource(
  "IndexCorrection",
  "A correction of an instrument's index. A price or exemptions, if given, replace the earlier ones",
  {
    version: { ...positiveIntSchema, description: "The version of the record that is wrong" },
    note: { ...textSchema, description: "Why" },
    ended: Type.Optional(Type.Array(nameSchema, { maxItems: 500, description: "The ids of the wrong entries" })),
    wrongRefers: Type.Optional(Type.Array(recordNumberSchema, { maxItems: 100, description: "The wrong references" })),
    voidedBy: Type.Optional({
      ...recordNumberSchema,
      description: "The recorded order by which a court has struck it. In `wrongRefers`, an order no longer counts",
    }),
    lines: Type.Optional(Type.Array(indexLineSchema, { maxItems: 500 })),
    values: Type.Optional(fieldValuesSchema),
    ...referenceProperties,
    publicNames,
    price: chargeProperties.price,
    exemptions: chargeProperties.exemptions,
  },
  strict,
);

export const rescanSchema = defineResource(
  "Rescan",
  "A stored scan that takes the place of an instrument's image. The earlier black areas do not apply to it",
  {
    version: seenVersion,
    note: { ...textSchema, description: "Why" },
    scan: hashSchema,
    pages: keptPages,
    hidden: hiddenAreas,
    isWithheld,
  },
  strict,
);

export const feeCorrectionSchema = defineResource(
  "FeeCorrection",
  "An instrument's right price and exemptions. The table of fees is the one that applied at its recording",
  { version: seenVersion, note: { ...textSchema, description: "Why" }, ...chargeProperties },
  strict,
);

const shieldedNames = Type.Array(textSchema, { minItems: 1, maxItems: 500 });

export const shieldingSchema = defineResource(
  "Shielding",
  "What the public no longer sees of an instrument. `hidden`, if given, replaces the earlier areas",
  {
    version: seenVersion,
    names: Type.Optional(
      Type.Array(textSchema, { maxItems: 500, description: "Further protected names, or values of typed fields" }),
    ),
    hidden: hiddenAreas,
    isWithheld,
    others: Type.Optional(
      Type.Array(Type.Object({ number: recordNumberSchema, names: shieldedNames }, strict), {
        maxItems: maxShieldedTogether,
        description: "The person's other instruments, each with the names as it spells them",
      }),
    ),
  },
  strict,
);

export const unshieldedSearchSchema = Type.Object({ names: shieldedNames }, strict);

const unshieldedTextSchema = defineResource(
  "UnshieldedText",
  "A line of an index, or a value that is like a sought name",
  {
    text: Type.String(),
    role: optionalText("The kind of line"),
    field: Type.Optional(Type.String()),
    like: Type.Array(Type.String(), { description: "The sought names by which a search finds it" }),
    sameAs: Type.Array(Type.String(), { description: "Those of them that differ at most in spelling or initials" }),
  },
);

const unshieldedInstrumentSchema = defineResource("UnshieldedInstrument", "An instrument that shows a sought name", {
  number: recordNumberSchema,
  state: Type.String(),
  kind: Type.Optional(Type.String()),
  recorded: Type.Optional(Type.String()),
  texts: Type.Array(unshieldedTextSchema),
  canBeShielded: Type.Boolean({ description: "Whether the register's rules allow it in this state" }),
});

export const unshieldedResponse = defineResource("UnshieldedInstruments", "The instruments that show a person's name", {
  instruments: Type.Array(unshieldedInstrumentSchema),
  isComplete: Type.Boolean({ description: "False if there are too many to check, or if a record is damaged" }),
});

export const imageReleaseSchema = defineResource(
  "ImageRelease",
  "A clerk's word that the black areas cover all that is protected. `hidden`, if given, replaces the earlier areas",
  { version: seenVersion, hidden: hiddenAreas },
  strict,
);

const labelSchema = Type.Object({ en: Type.String(), es: Type.Optional(Type.String()) });

export const billSchema = defineResource(
  "CounterBill",
  "The fees of an instrument as they were charged, in the currency's smallest unit",
  {
    currency: Type.String(),
    lines: Type.Array(
      Type.Object({
        label: labelSchema,
        count: uintSchema,
        amount: uintSchema,
        price: Type.Optional({ ...uintSchema, description: "What a tax was charged on" }),
        exemption: Type.Optional(Type.Object({ label: labelSchema, reason: Type.String() })),
      }),
    ),
    total: uintSchema,
  },
);

export const instrumentVersionsSchema = defineResource(
  "InstrumentVersions",
  "The scans and bills that an instrument has had",
  {
    fees: Type.Optional(
      Type.Record(Type.String(), Type.Unknown(), {
        description: "The profile's `fees` at the recording. Absent if the instrument's fee cannot be corrected",
      }),
    ),
    versions: Type.Array(
      defineResource(
        "InstrumentVersion",
        "A step that gave an instrument a scan or a bill. What was erased is left out",
        {
          version: positiveIntSchema,
          name: Type.String({ description: "The step's name" }),
          registeredAt: Type.String({ description: "As in RFC 3339" }),
          clerk: Type.Optional(Type.String()),
          note: Type.Optional(Type.String()),
          scan: Type.Optional(hashSchema),
          pages: Type.Optional(Type.Array(keptPageSchema)),
          bill: Type.Optional(billSchema),
        },
      ),
    ),
  },
);

export const counterTermsSchema = defineResource(
  "CounterTerms",
  "The members `fees` and `access` of a profile (docs/format/register.md)",
  {
    version: { ...uintSchema, description: "The version of the profile that they replace" },
    fees: Type.Record(Type.String(), Type.Unknown()),
    access: Type.Record(Type.String(), Type.String()),
  },
  strict,
);
