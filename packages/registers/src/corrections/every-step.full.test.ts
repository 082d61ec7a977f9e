// Every ordinary step of every shipped template is made by mistake, and then canceled or corrected.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ordinaryStepsOf } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { openCorrectionOffice } from "../../test-kit/correction-office.ts";
import { checkEveryMistake } from "../../test-kit/every-mistake.ts";
import { stories } from "../../test-kit/mistakes.ts";
import { loadTemplates } from "../store/state/templates.ts";

for (const register of loadTemplates().keys()) {
  // A recorder's steps are taken at the counter, and its tests correct them there.
  if (register === "instruments") continue;

  test(`every mistake in ${register}`, async (t) => {
    const office = await openCorrectionOffice(t, [register]);
    const steps = ordinaryStepsOf(parseRules((await office.admin.rules(register)).text)).map(([name]) => name);
    assert.deepEqual(new Set(stories[register]?.map((story) => story.at(-1)?.step)), new Set(steps));

    await checkEveryMistake(t, office, register);
    await office.audit();
  });
}
