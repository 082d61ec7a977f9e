/** What a clerk may have mistyped or attached by mistake, in any entry of a record. */
import { encodeHex, sha256 } from "@attestry/core";
import type { MistakeCorrection } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import type { TrueRecord, TrueStep } from "./model.ts";
import { canSign } from "./people.ts";
import { newText, type World } from "./world.ts";

interface Slip {
  readonly step: TrueStep;
  readonly what: string;
  readonly rightValues: Partial<MistakeCorrection>;
  /** Updates the model. */
  noteCorrected(correction: number): unknown;
}

/** These are free text, so any value may be a typing error. */
const textFields = ["name", "mother", "first-spouse", "petitioner", "respondent", "place", "cause", "text", "note"];

/** A value belongs to the last step that has set it. */
const listFieldSlips = (record: TrueRecord): Slip[] =>
  textFields.flatMap((field) => {
    const step = record.steps.findLast(({ fields }) => fields.includes(field));
    const fields = { [field]: newText() };
    const noteCorrected = () => Object.assign(record, { fields: { ...record.fields, ...fields } });
    return step ? { step, what: field, rightValues: { fields }, noteCorrected } : [];
  });

/** A title's first entry has its parcel and area, and the name of an owner without a key. */
function listTitleSlips(record: TrueRecord): Slip[] {
  const [step] = record.steps;
  const [parcel] = record.parcels;
  if (step === undefined || parcel === undefined || record.state !== "open") return [];

  const landSlip = (what: string, number: string, area: number | undefined): Slip => ({
    ...{ step, what, rightValues: { parcels: [{ number, area }] } },
    noteCorrected: () => Object.assign(record, { parcels: [number], area }),
  });
  const name = `Pat ${newText()}`;
  const nameSlips = record.owners
    .filter((owner) => !canSign(owner) && step.name === "take-over")
    .map(
      (owner): Slip => ({
        ...{ step, what: "the owner's name", rightValues: { names: { [owner.party]: name } } },
        noteCorrected: () => Object.assign(owner, { name }),
      }),
    );
  return [
    landSlip("the parcel", newText(), record.area),
    landSlip("the area", parcel, (record.area ?? 0) + 100),
    ...nameSlips,
  ];
}

/** The file of an order may be that of another case. */
const listFileSlips = ({ steps }: TrueRecord): Slip[] =>
  steps
    .filter(({ file }) => file)
    .map((step) => {
      const content = testPdf(`The right paper ${newText()}`);
      return {
        ...{ step, what: "the file", rightValues: { documents: [encodeHex(sha256(content))] } },
        noteCorrected: (application) => Object.assign(step, { file: { content, application } }),
      };
    });

export const listSlips = ({ template }: World, record: TrueRecord): Slip[] => [
  ...(template.certifiesFiles ? listFileSlips(record) : []),
  ...listFieldSlips(record),
  ...listTitleSlips(record),
];
