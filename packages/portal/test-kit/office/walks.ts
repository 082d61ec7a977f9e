/**
 * Walks: sequences of moves that start from imported records and together take every step of the shipped rule files. A
 * move says what people want; `by-command.ts` and `in-browser.ts` say how it is entered. A new step of the three
 * registers below needs a move here; the walk of any other template is derived from its files.
 */

import { parseProfile } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { loadTemplates } from "../../../registers/src/store/state/templates.ts";
import { daysAgo } from "../../../registers/test-kit/vital.ts";
import { deriveWalk } from "./derived-walk.ts";
import type { Walk } from "./moves.ts";

const both = ["officer", "senior"] as const;

const land: Walk = {
  register: "land",
  table: `number,holder,share,joint,entry,entry holder,amount,parcel,area
#1,Ana,1,,mortgage,Old Bank,5000 EUR,#1,600
#2,Cy,1/3,a,,,,#2,100
#2,Di,1/3,a,,,,#2,100
#2,Ed,1/3,a,,,,#2,100
#3,Flo,1,,,,,#3,100
#4,Gus,1,,,,,#4,100
#5,Hal,1,,,,,#5,100
#7,Ivy,1,,mortgage,Old Bank,5000 EUR,#7,100`,
  moves: [
    { step: "identify", on: "1", by: ["owner", ...both, "clerk"], from: "Ana" },
    { step: "identify", on: "1", by: ["bank", ...both, "clerk"], from: "Old Bank" },
    { step: "charge", on: "1", by: ["owner", "officer"], add: ["mortgage", "lender"] },
    { step: "postpone", on: "1", by: ["bank", "officer"], swapsRanks: true },
    { step: "discharge", on: "1", by: ["bank", "officer"], end: "mortgage" },
    { step: "notify", on: "1", by: ["heir", "officer"], add: ["notice", "heir"] },
    { step: "lift", on: "1", by: ["heir", "officer"], end: "notice" },
    { step: "reserve", on: "1", by: ["buyer", "officer"], add: ["reservation", "buyer"] },
    {
      step: "transfer",
      on: "1",
      by: ["owner", "buyer", "lender", "officer"],
      from: "owner",
      to: "buyer",
      end: "mortgage",
    },
    { step: "split", on: "1", by: ["buyer", "surveyor", "officer"], into: { "1a": 400, "1b": 200 } },
    { step: "merge", on: "1a", by: ["buyer", "surveyor", "officer"], with: "1b", into: { "1c": 600 } },
    { step: "notify", on: "1c", by: ["heir", "officer"], add: ["notice", "heir"] },
    { step: "restrict", on: "1c", by: ["buyer", "officer"], add: ["restriction", "buyer"] },
    { step: "lift-unanswered", on: "1c", by: ["buyer", ...both], end: "notice" },
    { step: "survive", on: "2", by: ["heir", ...both, "clerk"], from: "Cy" },
    { step: "identify", on: "2", by: ["owner", ...both, "clerk"], from: "Di" },
    { step: "leave-joint", on: "2", by: ["owner", "officer"], from: "owner" },
    { step: "inherit", on: "3", by: ["heir", ...both, "clerk"], from: "Flo", to: "heir" },
    { step: "replace-key", on: "3", by: ["buyer", ...both], from: "heir" },
    { step: "dealing-on-paper", on: "4", by: ["clerk", ...both], add: ["mortgage", "lender"] },
    { step: "dealing-by-attorney", on: "4", by: ["clerk", "buyer", ...both], from: "Gus", to: "buyer" },
    { step: "assign", on: "4", by: ["lender", "officer"], end: "mortgage", add: ["mortgage", "bank"] },
    { step: "file-lien", on: "4", by: ["heir", ...both], add: ["lien", "lender"] },
    { step: "release-lien", on: "4", by: ["lender", "officer"], end: "lien" },
    { step: "assign-on-paper", on: "7", by: ["clerk", ...both], end: "mortgage", add: ["mortgage", "lender"] },
    { step: "file-lien", on: "7", by: ["clerk", ...both], add: ["lien"], forName: "Tax Office" },
    { step: "release-lien-on-paper", on: "7", by: ["clerk", ...both], end: "lien" },
    { step: "split-on-paper", on: "7", by: ["clerk", "surveyor", ...both], into: { "7a": 60, "7b": 40 } },
    { step: "freeze", on: "5", by: ["judge"], add: ["freeze"] },
    { step: "carry-out-order", on: "5", by: ["judge", "officer"], from: "Hal", to: "owner" },
    { step: "unfreeze", on: "5", by: ["judge"], end: "freeze" },
    { step: "correct", on: "5", by: ["owner", ...both], set: { place: "Mill Lane 3" } },
    { step: "register", on: "6", by: ["owner", ...both, "surveyor"], to: "owner" },
  ],
  later: [],
};

const born = (name: string, day = daysAgo(30)): Record<string, string> => ({ name, "date-of-birth": day });

const births: Walk = {
  register: "births",
  table: "number,name,date-of-birth\n#1,Eva Old,1990-01-31\n#2,Ida Old,1991-01-31",
  moves: [
    { step: "entitle", on: "1", by: ["clerk"], add: ["entitled", "mother"] },
    { step: "certify", on: "1", by: ["clerk", "mother", "officer"] },
    { step: "certify-on-paper", on: "1", by: ["clerk", "officer"] },
    { step: "ask-correction", on: "1", by: ["mother"], add: ["correction", "mother"] },
    { step: "refuse-correction", on: "1", by: ["clerk", "officer"], end: "correction" },
    { step: "correct", on: "1", by: ["deputy", "officer"], set: { note: "Married in 2020" } },
    { step: "correct-identity", on: "1", by: ["mother", "senior"], set: { sex: "female" } },
    { step: "mark-deceased", on: "1", by: ["clerk", "officer"], add: ["deceased"] },
    { step: "revoke", on: "1", by: ["clerk", ...both], set: { note: "Registered twice" } },
    { step: "replace", on: "2", by: ["judge", ...both], successor: "3" },
    { step: "notify", on: "3", by: ["hospital"], set: born("Ana Diaz") },
    { step: "declare", on: "3", by: ["clerk"], add: ["entitled", "mother"] },
    { step: "suspect", on: "3", by: ["clerk"], add: ["suspicion", "clerk"] },
    { step: "decide-other-child", on: "3", by: ["clerk", "officer"], end: "suspicion" },
    { step: "register", on: "3", by: ["deputy", "officer"] },
    { step: "adopt", on: "3", by: ["judge", ...both], set: { name: "Ana Lund", mother: "Eva Lund" } },
    { step: "open-original", on: "3", by: ["judge"] },
    { step: "declare-on-paper", on: "4", by: ["clerk"], set: born("Ana Díaz"), add: ["suspicion", "clerk"] },
    { step: "decide-same-child", on: "4", by: ["clerk", "officer"], end: "suspicion" },
    { step: "declare-on-paper", on: "5", by: ["clerk"], set: born("Leo Late", "1999-05-06"), add: ["late"] },
    { step: "register-late", on: "5", by: ["clerk", ...both], end: "late" },
  ],
  later: [{ step: "reinstate", on: "1", by: ["judge"] }],
};

const courtOrders: Walk = {
  register: "court-orders",
  table: `number,text,state,last-day
#1,Pay,in force,2039-03-01
#2,Leave,in force,
#3,Return it,in force,2020-03-01
#6,Wait,stayed,
#7,Go,vacated,
#8,Paid,ended,`,
  moves: [
    { step: "serve", on: "1", by: ["server"] },
    { step: "correct-slip", on: "1", by: ["judge"], set: { text: "Pay now" } },
    { step: "stay", on: "1", by: ["judge"] },
    { step: "lift-stay", on: "1", by: ["judge"] },
    { step: "vary", on: "1", by: ["judge"], set: { text: "Pay by March" } },
    { step: "extend", on: "1", by: ["judge"], set: { "last-day": "2040-03-01" } },
    { step: "file-order", on: "1", by: ["clerk"] },
    { step: "seal-record", on: "1", by: ["judge"] },
    { step: "unseal-record", on: "1", by: ["judge"] },
    { step: "set-aside", on: "2", by: ["judge"] },
    { step: "expunge", on: "2", by: ["judge", "clerk"] },
    {
      step: "enter",
      on: "5",
      by: ["judge"],
      set: { court: "District Court", "case-number": "PO-5", petitioner: "Ann Lee", judge: "Hon. Ruiz" },
    },
    { step: "expire", on: "3", by: ["clerk"] },
    { step: "make", on: "4", by: ["judge"], set: { text: "Stop" } },
    { step: "seal", on: "4", by: ["clerk"] },
    { step: "satisfy", on: "4", by: ["clerk"] },
    { step: "reinstate", on: "4", by: ["judge"] },
  ],
  later: [],
};

export const walks: readonly Walk[] = [...loadTemplates().values()].map(
  ({ name, rules, profile }) =>
    [land, births, courtOrders].find(({ register }) => register === name) ??
    deriveWalk(parseRules(rules), parseProfile(profile)),
);
