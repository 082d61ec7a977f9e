import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { readReleasedTemplate } from "../../../test-kit/released-template.ts";

test("a profile that the office saves is served unchanged, even if it has an earlier template's words", async (t) => {
  const { url, token } = await startTestServer(t);
  const admin = createRegisterClient({ url, token });
  const text = readReleasedTemplate("births", "0.4.0.profile.json");
  await admin.proposeProfile("births", text);
  await admin.appoint("births", "clerk", ["a".repeat(64)]); // this logs the first rule file
  assert.equal((await admin.profile("births")).text, text);
  assert.equal((await admin.proposeProfile("births", text)).version, 1, "saving it again makes no new version");
});

test("a register that has not taken a later release's rules does not get that release's profile", async (t) => {
  const { url, token } = await startTestServer(t, { registers: [] });
  const admin = createRegisterClient({ url, token });
  for (const [register, version] of Object.entries({ births: "0.4.0", "court-orders": "0.2.0" })) {
    await admin.proposeRules(register, readReleasedTemplate(register, `${version}.rules.json`));
    assert.equal((await admin.profile(register)).text, readReleasedTemplate(register, "0.4.0.profile.json"));
  }
});
