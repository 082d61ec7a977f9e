import assert from "node:assert/strict";
import { test } from "node:test";
import { readLabeledNumber } from "./labeled-number.ts";

test("a number is read from behind its label, but not from an address or a lot", () => {
  for (const label of ["Instrument ", "Military discharge ", "Inscripción ", "Doc. #", "Instrument No. "])
    assert.equal(readLabeledNumber(`${label}2026-000002`), "2026-000002", label);
  for (const text of ["2026-000002", "Lot 12", "3030 River Street", "303 River Street 49503", "Ana Moreau"])
    assert.equal(readLabeledNumber(text), undefined, text);
});
