// Each template's paper has a name, a way to it, and searches that find it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseProfile } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { loadTemplates } from "../../../../../registers/src/store/state/templates.ts";
import { words } from "../../../words/en/paper-offers.ts";
import { findAskedProfiles, listPaperOffers, paperOfferOf } from "./paper-offers.ts";
import { listPaperFees, wayToPaperOf } from "./way-to-paper.ts";

const templates = Array.from(loadTemplates().values(), ({ rules, profile }) => ({
  rules: parseRules(rules),
  profile: parseProfile(profile),
}));
const profiles = templates.map(({ profile }) => profile);
const births = templates.find(({ rules }) => rules.register === "births") ?? assert.fail();

test("each register's paper is named from its profile, and its rules give the way to it", () => {
  const offers = templates.map(({ rules, profile }) => [
    rules.register,
    `${paperOfferOf(words, profile, "en").label}: ${wayToPaperOf(rules, profile, true)}`,
  ]);
  assert.deepEqual(Object.fromEntries(offers), {
    births: "Birth Certificate: order",
    "court-orders": "Certified copy: Register of court orders: office",
    deaths: "Death Certificate: order",
    instruments: "Copy of a recorded document (deed, mortgage, …): search",
    land: "Extract from the land register: download",
    licenses: "License: download",
    marriages: "Marriage Certificate: order",
  });
});

test("two registers with the same paper get links that tell them apart", () => {
  const instruments = profiles.find(({ register }) => register === "instruments") ?? assert.fail();
  const others = [
    { ...instruments, register: "old-books" },
    { ...instruments, register: "east", title: { en: "East district" } },
  ];
  const copy = "Copy of a recorded document (deed, mortgage, …), from the register";
  assert.deepEqual(
    listPaperOffers(words, [births.profile, instruments, ...others], "en").map(({ label }) => label),
    ["Birth Certificate", `${copy} “instruments”`, `${copy} “old-books”`, `${copy} “East district”`],
  );
});

test("nothing can be ordered online where nobody could approve it", () => {
  assert.equal(wayToPaperOf(births.rules, births.profile, false), "office");
});

const all = profiles.map(({ register }) => register);
const searches: Record<string, readonly string[]> = {
  "birth certificate": ["births"],
  "Acta de nacimiento": ["births"],
  "certificado de defuncion": ["deaths"],
  "copy of my deed": ["instruments"],
  "copia de mis escrituras": ["instruments"],
  "extract for my house": ["land"],
  marriage: ["marriages"],
  "certified copy": all,
  "Maria Alvarez": [],
  "12 Court Street": [],
  "Deed 77": [],
  "": [],
};
for (const [text, expected] of Object.entries(searches))
  test(`a search for "${text}" offers ${expected.join(", ") || "no paper"}`, () => {
    assert.deepEqual(
      findAskedProfiles(profiles, text).map(({ register }) => register),
      expected,
    );
  });

test("the fee is that of the day, for the certificate or its order, and is listed once", () => {
  const fee = (amount: number, ...services: string[]) => ({
    label: { en: "Fee" },
    for: services,
    amount,
    after: 0,
    when: {},
  });
  const items = [fee(1500, "certificate", "certify"), fee(4000, "declare")];
  const fees = { currency: "USD", items, later: [{ from: "2030-01-01", items: [fee(2000, "certify")] }] };
  const amountsOn = (day: string) =>
    listPaperFees(births.rules, { ...births.profile, fees }, day).map(({ amount }) => amount);
  assert.deepEqual(amountsOn("2029-12-31"), [1500]);
  assert.deepEqual(amountsOn("2030-01-01"), [2000]);
});
