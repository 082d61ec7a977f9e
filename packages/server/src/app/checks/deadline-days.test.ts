import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import { clockFrom } from "../../../test-kit/clock.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

for (const [timeZone, end] of [
  ["America/Chicago", "2031-01-05T23:59:59-06:00"],
  ["Pacific/Guam", "2031-01-05T08:00:00+10:00"],
] as const)
  test(`in ${timeZone}, the checks name the office's day of an expiry, and a holiday as it is written`, async (t) => {
    const { url, token } = await startTestServer(t, { timeZone, clock: clockFrom("2031-01-04T12:00:00Z") });
    const [access, registers] = [createAccessClient({ url, token }), createRegisterClient({ url, token })];
    await access.addToken({ name: "Script", roles: ["reader"], expiresAt: new Date(end) });
    const rules = JSON.parse((await registers.rules("land")).text);
    await registers.proposeRules("land", JSON.stringify({ ...rules, holidays: ["2031-01-20"] }));
    const { items } = await access.checks();
    const messageOf = (code: string): string => items.find((item) => item.code === code)?.message ?? "";
    assert.match(messageOf("token-expiring"), /expires on 2031-01-05\./);
    assert.match(messageOf("holidays-ending"), /is 2031-01-20\./);
  });
