import assert from "node:assert/strict";
import { test } from "node:test";
import { isClipReport } from "./clip-report.ts";

const unsigned = (name: string) => ({ name, hasClaim: false, isVerified: false });
const signed = (name: string, isVerified = true) => ({ name, hasClaim: true, isVerified });

test("only an unsigned custody report beside signed actions, and outside a package, is left uncounted", () => {
  const [report, action] = [unsigned("bus/custody-report.html"), signed("bus/custody/43.cbor")];
  assert.ok(isClipReport(report, [action]));
  assert.ok(isClipReport(unsigned("custody-report.html"), [signed("custody/43.cbor")]));
  for (const [reason, document, others] of [
    ["another name", unsigned("bus/my-custody-report.html"), [action]],
    ["another folder", unsigned("custody-report.html"), [action]],
    ["no verified action", report, [signed(action.name, false)]],
    ["a damaged proof, or known to the agency", signed(report.name, false), [action]],
    ["a package", report, [action, signed("attestry-manifest.txt")]],
  ] as const)
    assert.equal(isClipReport(document, others), false, reason);
});
