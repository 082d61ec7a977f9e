import assert from "node:assert/strict";
import { test } from "node:test";
import { accessOf } from "./document-access.ts";
import { parseProfile } from "./parse-profile.ts";

const choices = { x: "Military discharge", y: { en: "Form 7", es: "Baja militar" }, will: "Will", other: "Other" };
const profileWith = (access?: object) =>
  parseProfile(JSON.stringify({ register: "deeds", fields: { kind: { choices } }, access }));

test("a military discharge is for entitled persons by any of its names, and a discharge of a debt is public", () => {
  const restricted = [
    "x",
    "y",
    "military-discharge",
    "DD214",
    "dd-form-214",
    "MIL DISCH",
    "Discharge",
    "veterans-discharge",
  ];
  for (const kind of restricted) assert.equal(accessOf(profileWith(), kind), "entitled", kind);
  for (const kind of ["deed", "discharge-of-mortgage", "lien-discharge", "veterans-mortgage", "constructor", ""])
    assert.equal(accessOf(profileWith(), kind), "public", kind);
});

test("the profile's word counts, also for a kind in capitals or as an initial", () => {
  const profile = profileWith({ x: "image-withheld", will: "entitled" });
  assert.deepEqual(
    ["x", "WILL", "w"].map((kind) => accessOf(profile, kind)),
    ["image-withheld", "entitled", "entitled"],
  );
});

test("an imported discharge is one, whatever kind it was given, unless it may be a release", () => {
  assert.equal(accessOf(profileWith({ other: "public" }), "other", "DD-214"), "entitled");
  assert.equal(accessOf(profileWith({ x: "image-withheld" }), "other", "DD-214"), "image-withheld");
  assert.equal(accessOf(profileWith({ x: "public", other: "entitled" }), "other", "DD-214"), "entitled");
  assert.equal(accessOf(profileWith(), "release", "DISCHARGE"), "public");
});

const profileOf = (labels: object, access?: object) =>
  parseProfile(JSON.stringify({ register: "deeds", fields: { kind: { choices: labels } }, access }));

test("a release may be called a discharge, and is withheld only if it is plainly a military one", () => {
  const levels = ["Discharge", "Discharge of a Revenue Service lien", "Military discharge", "DD-214"].flatMap(
    (name) => [accessOf(profileOf({ release: name }), "release"), accessOf(profileWith(), "release", name)],
  );
  assert.deepEqual(levels, [...Array(4).fill("public"), ...Array(4).fill("entitled")]);
});

test("making the discharges of debts public publishes no imported veteran", () => {
  const profile = profileOf(
    { release: "Discharge", discharge: "Discharge" },
    { release: "public", discharge: "public" },
  );
  for (const kind of ["other", "discharge"]) assert.equal(accessOf(profile, kind, "DD-214"), "entitled", kind);
  assert.equal(accessOf(profile, "discharge", "DISCH"), "public");
  assert.equal(accessOf(profileWith({ x: "public", y: "entitled" }), "other", "DD-214"), "entitled");
});
