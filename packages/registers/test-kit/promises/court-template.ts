/** The ordinary steps of a court's register of orders. */
import { entriesOf } from "./model.ts";
import { ann, bob, canSign, official } from "./people.ts";
import type { OrdinaryStep, StepChoices, Template } from "./template.ts";

const caption = (date: StepChoices["date"]) => ({
  court: "District Court",
  "case-number": "26-PO-117",
  petitioner: "Marisol Quenby",
  respondent: "Dale Thorvald",
  judge: "Ana Ruiz",
  "order-type": "protective order",
  "entered-on": date(0),
  "last-day": date(14),
});

const judgment = (date: StepChoices["date"]) => ({ ...caption(date), "order-type": "judgment" });

const end =
  (kind: string): OrdinaryStep =>
  ({ entry }) => {
    const ended = entry(kind);
    return ended && { end: [ended] };
  };

export const courtOrders: Template = {
  register: "court-orders",
  inForce: "in force",
  certifiesFiles: true,
  parties: [ann, official("clerk"), bob, official("judge")],
  startingRecords: (date) => [
    { fields: caption(date), state: ["stayed", "stayed"] },
    { fields: caption(date), state: ["vacated", "ended"] },
    { fields: caption(date), state: ["ended", "ended"] },
    { fields: judgment(date), entries: [{ kind: "creditor", party: official("clerk") }] },
    { fields: judgment(date), entries: [{ kind: "creditor", party: ann }] },
    { fields: caption(date) },
  ],
  steps: {
    enter: ({ date }) => ({ set: caption(date) }),
    make: ({ date, person }) => ({ set: judgment(date), add: [{ kind: "creditor", party: person }] }),
    seal: ({ text }) => ({ set: { text } }),
    serve: ({ date }) => ({ add: [{ kind: "service" }], set: { "served-on": date(0) } }),
    extend({ date }) {
      const lastDay = date(365);
      return { set: { "last-day": lastDay }, fits: ({ fields }) => (fields["last-day"] ?? "2999") <= lastDay };
    },
    vary: ({ text, person }) => ({ set: { text }, add: [{ kind: "party", party: person }] }),
    "correct-slip": ({ text }) => ({ set: { respondent: `Dale ${text}` } }),
    stay: () => ({ add: [{ kind: "stay" }] }),
    "lift-stay": ({ record }) => ({ end: entriesOf(record, "stay") }),
    "set-aside": () => ({ set: { effect: "from now on" } }),
    satisfy({ record, entry, text }) {
      if (record.fields["order-type"] !== "judgment") return false;
      const creditor = entry("creditor")?.party;
      return { by: creditor && canSign(creditor) ? creditor : official("clerk", 2), set: { note: text } };
    },
    expire({ text, date }) {
      const today = date(0);
      return { set: { note: text }, fits: ({ fields }) => (fields["last-day"] ?? "2999") < today };
    },
    "seal-record": () => ({ add: [{ kind: "seal" }], fits: (record) => entriesOf(record, "seal").length === 0 }),
    "unseal-record": end("seal"),
    expunge: () => ({ add: [{ kind: "expungement" }], endsOthers: "with a notice" }),
    "file-order": () => ({}),
    reinstate: ({ record, date }) => ({ end: entriesOf(record, "stay"), set: { "last-day": date(365) } }),
  },
  awaitsOffice: [],
  columns: [
    ["court", "Court", "District Court"],
    ["case-number", "Case Number", "26-PO-21"],
    ["petitioner", "Petitioner", "Anna Holm"],
    ["judge", "Judge", "Jude Hale"],
  ],
};
