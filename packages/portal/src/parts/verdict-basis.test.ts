import assert from "node:assert/strict";
import { test } from "node:test";
import type { IssuedBy, Report } from "@attestry/core";
import { confirmations } from "../words/en/confirmations.ts";
import { describeBasis } from "./describe-basis.ts";
import { keeperNameOf } from "./verdict-basis.ts";

const reportBy = (issuedBy: Omit<IssuedBy, "origin">): Report => ({
  verdict: "verified",
  summary: "",
  checks: [],
  later: [],
  issuedBy: { ...issuedBy, origin: "log.example" },
});

test("a verdict is put in this agency's name only if its own log has the entry", () => {
  const report = reportBy({ role: "issuer", name: "Ana" });
  assert.equal(keeperNameOf({ report, contact: "reached", warnings: [] }, "Kent County"), "Kent County");
  for (const contact of ["another_log", "other_keys", "unreachable", "not_asked"] as const)
    assert.equal(keeperNameOf({ report, contact, warnings: [] }, "Kent County"), undefined, contact);
  assert.equal(keeperNameOf({ report, contact: "reached", warnings: ["entry_lost"] }, "Kent County"), undefined);
  const foreign = reportBy({ role: "notary", name: "Lake County" });
  assert.equal(keeperNameOf({ report: foreign, contact: "another_log", warnings: [] }, "Kent County"), "Lake County");
});

test("the agency's own witnesses and ledgers do not pass for somebody else's word", () => {
  const vouchedBy = { signer: "log", time: "ledger", independent: false } as const;
  assert.equal(
    describeBasis(confirmations.vouched, vouchedBy, { independent: false }, "Kent County"),
    "Only the records of Kent County confirm who signed it and when.",
  );
  assert.equal(
    describeBasis(confirmations.vouched, vouchedBy, { independent: true }),
    "Only the records of the agency that registered it confirm who signed it, and a ledger proves the time.",
  );
  assert.equal(
    describeBasis(confirmations.vouched, { ...vouchedBy, signer: "trust_file", time: "nobody" }, undefined),
    "Your trust file confirms who signed it, and no one confirms the time.",
  );
});
