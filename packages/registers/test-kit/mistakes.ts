/** An example of every ordinary step of the shipped templates, after the steps that lead up to it. */
import assert from "node:assert/strict";
import { removedValue } from "@attestry/core/internal/register";
import { type Change, partyField } from "@attestry/core/register";
import { type Action, type ChangePart, people } from "./correction-office.ts";
import { opening } from "./county.ts";
import type { Person } from "./register.ts";
import { daysAgo } from "./vital.ts";

const { owner, buyer, lender, stranger, mother, neighbour, clerk } = people;

/** The last action is the mistake. If it sets fields, the first of them is a text or a date. */
export type Story = readonly Action[];

export const add = (kind: string, holder?: Person): Change => ({
  verb: "add",
  kind,
  ...(holder && { party: holder.party }),
  ...(["mortgage", "lien"].includes(kind) && { amount: 5000, currency: "USD" }),
});

const addByName =
  (kind: string, name: string): ChangePart =>
  (_, draft) =>
    ({ ...add(kind), party: draft.hashValue(partyField, name) }) as Change;

const end =
  (kind: string): ChangePart =>
  ({ entries }) => ({ verb: "end", entry: entries.find((entry) => entry.kind === kind)?.id ?? assert.fail(kind) });

/** Moves the share of the owner, or else of the first holder, to a key or to a name. */
export const moveTo =
  (taker: Person | string): ChangePart =>
  ({ holders }, draft) => {
    const { party, share, joint } = holders.find((one) => one.party === owner.party) ?? holders[0] ?? assert.fail();
    const to = typeof taker === "string" ? draft.hashValue(partyField, taker) : taker.party;
    const [numerator = 1, denominator = 1] = share.split("/").map(Number);
    const from = { party, ...(joint !== undefined && { joint }) };
    return { verb: "move", from, to: { party: to }, share: [numerator, denominator] };
  };

/** Closes the title, and opens one for each suffix, with the same holders. */
export const divideInto =
  (...suffixes: string[]): ChangePart =>
  ({ holders }) => [
    { verb: "close" },
    ...suffixes.map(
      (suffix): Change => ({
        verb: "open",
        record: `#${suffix}`,
        holders: holders.map(({ party }) => ({ party, share: [1, holders.length] })),
        parcels: [{ number: `P#${suffix}` }],
      }),
    ),
  ];

const link = (kind: string): Change => ({ verb: "link", kind, record: "other" });

const titleOf = (...holders: NonNullable<NonNullable<Action["row"]>["holders"]>): Action => ({
  step: "take-over",
  set: { place: "Mill Lane 3" },
  row: { holders, parcels: [{ number: "P#" }] },
});
export const keyedTitle: Action = titleOf({ name: "Ana Moreau", key: owner.party, share: [1, 1] });
export const keylessTitle: Action = titleOf({ name: "Bo Varga", share: [1, 1] });
export const halfTitle = (joint?: number): Action =>
  titleOf(
    ...[owner, buyer].map(({ party }, index) => ({
      name: index ? "Cy Diaz" : "Ana Moreau",
      key: party,
      share: [1, 2] as const,
      ...(joint && { joint }),
    })),
  );

export const sale: Action = { step: "transfer", change: [moveTo(buyer)], set: { price: "90,000" } };
export const mortgage: Action = { step: "charge", change: [add("mortgage", lender)] };
export const discharge: Action = { step: "discharge", change: [end("mortgage")] };
export const freeze: Action = { step: "freeze", change: [add("freeze")] };
export const split: Action = { step: "split", change: [divideInto("a", "b")] };
/** Needs a neighboring title with the suffix "n". */
const merge: Action = { step: "merge", change: [{ verb: "close", record: "#n", version: 1 }, divideInto("a")] };
export const identify = (by: Person): Action => ({ step: "identify", by, change: [moveTo(by)] });
const notice: Action = { step: "notify", by: stranger, change: [add("notice", stranger)] };
const lien: Action = { step: "file-lien", by: lender, change: [add("lien", lender)] };
const paperMortgage: Action = { step: "dealing-on-paper", change: [addByName("mortgage", "First Bank")] };

const toSurvivor: ChangePart = ({ holders }, draft) =>
  draft.moveToSurvivors({ party: owner.party, joint: 1 }, [1, 2], holders);
const reverseRanks: ChangePart = ({ entries }) => ({ verb: "set", ranks: entries.map(({ id }) => id).reverse() });
const newTitle: Change = {
  verb: "open",
  holders: [{ party: owner.party, share: [1, 1] }],
  parcels: [{ number: "P#" }],
};

const land: Story[] = [
  [keylessTitle],
  [{ step: "register", change: [newTitle], set: { place: "Mill Lane 3" } }],
  [keylessTitle, identify(buyer)],
  [keyedTitle, { step: "replace-key", by: neighbour, change: [moveTo(neighbour)] }],
  [keyedTitle, sale],
  [keyedTitle, split],
  [{ ...keyedTitle, suffix: "n" }, keyedTitle, merge],
  [keyedTitle, mortgage],
  [
    keyedTitle,
    mortgage,
    { step: "charge", change: [add("mortgage", stranger)] },
    { step: "postpone", change: [reverseRanks] },
  ],
  [keyedTitle, mortgage, lien, discharge],
  [keyedTitle, notice],
  [keyedTitle, { step: "restrict", change: [add("restriction", lender)] }],
  [keyedTitle, notice, { step: "lift", change: [end("notice")] }],
  [keyedTitle, notice, { step: "lift-unanswered", change: [end("notice")] }],
  [keyedTitle, freeze],
  [keyedTitle, freeze, { step: "unfreeze", change: [end("freeze")] }],
  [halfTitle(1), { step: "survive", change: [toSurvivor] }],
  [keyedTitle, { step: "inherit", change: [moveTo("Di Moreau")] }],
  [halfTitle(1), { step: "leave-joint", by: owner, change: [moveTo(owner)] }],
  [keyedTitle, { step: "reserve", by: buyer, change: [add("reservation", buyer)] }],
  [keyedTitle, { step: "correct", set: { place: "Mill Lane 8" } }],
  [keyedTitle, { step: "carry-out-order", change: [moveTo(buyer)], set: { price: "1" } }],
  [keylessTitle, { step: "dealing-on-paper", change: [moveTo("Ed Lund")], set: { price: "90,000" } }],
  [keylessTitle, { step: "dealing-by-attorney", change: [addByName("lease", "Ed Lund")] }],
  [keyedTitle, mortgage, { step: "assign", change: [end("mortgage"), add("mortgage", stranger)] }],
  [
    keylessTitle,
    paperMortgage,
    { step: "assign-on-paper", change: [end("mortgage"), addByName("mortgage", "Second Bank")] },
  ],
  [keyedTitle, lien],
  [keyedTitle, lien, { step: "release-lien", change: [end("lien")] }],
  [
    keylessTitle,
    { ...lien, change: [addByName("lien", "Finch Roofing")] },
    { step: "release-lien-on-paper", change: [end("lien")] },
  ],
  [keylessTitle, { ...split, step: "split-on-paper" }],
];

const entitled = { entries: [{ kind: "entitled", key: mother.party }] };
const entitle: Action = { step: "entitle", change: [add("entitled", stranger)] };
const noted = (step: string): Action => ({ step, set: { note: `Reason to ${step}` } });

const child = { name: "Child #", "date-of-birth": daysAgo(20), mother: "Mother #" };
export const birth: Action = { step: "take-over", set: child, row: entitled };
const notification: Action = { step: "notify", by: people.hospital, change: [opening], set: child };
const declaration: Action = { step: "declare", by: mother, change: [opening, add("entitled", mother)], set: child };
const suspicion: Action = { step: "suspect", change: [add("suspicion", clerk), link("suspected")] };
const request: Action = { step: "ask-correction", by: mother, change: [add("correction", mother)] };
const death: Action = { step: "mark-deceased", change: [add("deceased"), link("death")] };
export const adoption: Action = {
  step: "adopt",
  change: [end("entitled"), add("entitled", neighbour)],
  set: { name: "Adopted #", mother: removedValue },
};

const births: Story[] = [
  [birth],
  [notification],
  [declaration],
  [notification, { ...declaration, change: [add("entitled", mother)], set: { father: "Father #" } }],
  [{ step: "declare-on-paper", change: [opening], set: child }],
  [declaration, suspicion],
  [declaration, suspicion, { step: "decide-other-child", change: [end("suspicion")] }],
  [declaration, suspicion, { step: "decide-same-child", change: [{ verb: "close" }, end("suspicion"), link("same")] }],
  [declaration, { step: "register", set: { "place-of-birth": "Kent" } }],
  [
    { ...declaration, change: [opening, add("late")] },
    { step: "register-late", change: [end("late")], set: { "place-of-birth": "Kent" } },
  ],
  [birth, { step: "certify", by: mother }],
  [birth, { step: "certify-on-paper" }],
  [birth, request],
  [birth, { step: "correct", set: { name: "Kid #" } }],
  [birth, { step: "correct-identity", set: { mother: "Parent #" } }],
  [birth, request, { ...noted("refuse-correction"), change: [end("correction")] }],
  [birth, { step: "replace", change: [{ verb: "close" }, link("replaced")] }],
  [birth, noted("revoke")],
  [birth, noted("revoke"), noted("reinstate")],
  [birth, entitle],
  [birth, adoption],
  [birth, adoption, { step: "open-original", by: people.judge }],
  [birth, death],
];

const caption = {
  respondent: "Dale Vraga",
  court: "District Court",
  "case-number": "#",
  petitioner: "Ida Lark",
  judge: "Ana Ruiz",
  "order-type": "judgment",
  "entered-on": daysAgo(30),
  "last-day": daysAgo(-100),
};
export const order: Action = { step: "enter", change: [opening], set: caption };
export const sealing: Action = { step: "seal-record", change: [add("seal")] };
const unsealing: Action = { step: "unseal-record", change: [end("seal")] };
const vacating: Action = { step: "set-aside" };
const draftOrder: Action = { ...order, step: "make" };
const service: Action = { step: "serve", change: [add("service")], set: { "served-on": daysAgo(3) } };
const stay: Action = { step: "stay", change: [add("stay")] };
const importedOrder = (state: string): Action => ({ step: `take-over-${state}`, set: caption, row: { state } });

const courtOrders: Story[] = [
  [{ step: "take-over", set: caption, row: {} }],
  ...["stayed", "vacated", "ended"].map((state) => [importedOrder(state)]),
  [order],
  [draftOrder],
  [draftOrder, { step: "seal", set: { text: "Stay away" } }],
  [order, service],
  [order, { step: "extend", set: { "last-day": daysAgo(-200) } }],
  [order, { step: "vary", change: [add("party", stranger)], set: { text: "No contact" } }],
  [order, { step: "correct-slip", set: { respondent: "Dale Varga" } }],
  [order, stay],
  [order, stay, { step: "lift-stay", change: [end("stay")] }],
  [order, vacating],
  [order, noted("satisfy")],
  [{ ...order, set: { ...caption, "last-day": daysAgo(2) } }, noted("expire")],
  [order, vacating, noted("reinstate")],
  [order, sealing],
  [order, sealing, unsealing],
  [order, vacating, { step: "expunge", change: [add("expungement")] }],
  [order, { step: "file-order" }],
];

/** The steps that deaths and marriages share. @param field one that `register` and `correct` can set */
function vitalStories(
  facts: Record<string, string>,
  [first, second]: readonly [Action, Action],
  field: string,
): Story[] {
  const imported: Action = { step: "take-over", set: facts, row: entitled };
  const application = { ...first, by: mother, change: [opening, add("entitled", mother)] };
  return [
    [imported],
    [application],
    [{ ...first, step: `${first.step}-on-paper`, change: [opening] }],
    [application, second],
    [application, second, { step: "register", set: { [field]: "Kent" } }],
    [imported, { step: "certify", by: mother }],
    [imported, { step: "certify-on-paper" }],
    [imported, entitle],
    [imported, { step: "correct", set: { [field]: "Kent" } }],
    [imported, noted("revoke")],
  ];
}

const decedent = { name: "Decedent #", "date-of-death": daysAgo(9) };
const cause = { cause: "Pneumonia", "certified-by": "Dr. Lee" };
const importedDeath: Action = { step: "take-over", set: { ...decedent, ...cause }, row: entitled };
const deaths: Story[] = [
  ...vitalStories(
    decedent,
    [
      { step: "report", set: decedent },
      { step: "attest", set: cause },
    ],
    "place-of-death",
  ),
  [importedDeath, { step: "certify-with-cause", by: mother }],
  [importedDeath, { step: "amend-cause", set: { cause: "Stroke" } }],
];

const spouses = { "first-spouse": "Ines #", "second-spouse": "Bruno #" };
const wedding = { officiant: "Rev. Lee", "date-of-marriage": daysAgo(0) };
const marriages = vitalStories(
  { ...spouses, ...wedding },
  [
    { step: "license", set: spouses },
    { step: "solemnize", set: wedding },
  ],
  "place-of-marriage",
);

const terms = { name: "Diner #", "valid-until": daysAgo(-100) };
export const license: Action = { step: "issue-at-counter", change: [opening], set: terms };
const licenseApplication: Action = {
  step: "apply",
  by: mother,
  change: [opening, add("entitled", mother)],
  set: { name: terms.name },
};
const licenses: Story[] = [
  [{ step: "take-over", set: terms, row: entitled }],
  [licenseApplication],
  [licenseApplication, { step: "issue", set: { "valid-until": terms["valid-until"] } }],
  [license],
  [license, { step: "renew", set: { "valid-until": daysAgo(-200) } }],
  [license, { step: "correct", set: { name: "Cafe #" } }],
  [license, entitle],
  [license, noted("suspend")],
  [license, noted("suspend"), noted("reinstate")],
  [license, noted("revoke")],
];

/** By template. The recorder's counter has its own tests. */
export const stories: Readonly<Record<string, readonly Story[]>> = {
  land,
  births,
  "court-orders": courtOrders,
  deaths,
  marriages,
  licenses,
};
