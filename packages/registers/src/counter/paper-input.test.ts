import assert from "node:assert/strict";
import { test } from "node:test";
import { parseProfile } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { loadTemplates } from "../store/state/templates.ts";
import { describeStamp, stampFormatMark } from "./describe-stamp.ts";
import { fieldRows, type PaperInput } from "./paper-input.ts";

const template = loadTemplates().get("instruments") ?? assert.fail();
const bill = JSON.stringify({ currency: "USD", lines: [], total: 0, ...stampFormatMark });

for (const [timeZone, recorded, expected] of [
  ["America/Chicago", "2026-01-05", "January 5, 2026"],
  ["Pacific/Guam", "2026-01-05", "January 5, 2026"],
  ["America/Chicago", "2026-01-05T02:00:00.000Z", "January 4, 2026 at 8:00:00 PM CST"],
  ["Asia/Tokyo", "2026-01-05T20:00+0000", "January 6, 2026 at 5:00:00 AM GMT+9"],
  ["America/Chicago", "2026-01-05T02:00:00", "January 5, 2026 at 2:00:00 AM CST"],
  ["America/Chicago", "2026-01-05T00:00:00Z", "January 5, 2026 at 12:00:00 AM UTC"],
  // An old index may hold any text.
  ["America/Chicago", "1987", "1987"],
  ["America/Chicago", "illegible", "illegible"],
] as const)
  test(`in ${timeZone}, the certificate and the stamp write ${recorded} as ${expected}`, () => {
    const input: PaperInput = {
      profile: parseProfile(template.profile),
      rules: parseRules(template.rules),
      context: { now: () => 0, timeZone },
      notary: { agency: undefined, origin: "kent.example.gov" },
      number: "101",
      fieldValues: { recorded, "counter-bill": bill },
      language: "en",
      baseUrl: undefined,
      officer: undefined,
    };
    assert.equal(fieldRows(input, ["recorded"])[0]?.value, expected);
    const stamp = describeStamp(input, 1).linesByPage.join();
    assert.ok(stamp.includes(expected), stamp);
  });
