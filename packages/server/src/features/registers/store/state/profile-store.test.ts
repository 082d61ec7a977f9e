import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../../../test-kit/notary.ts";
import { loadTemplateHistories } from "./released-templates.ts";

test("a profile that the office saves is served unchanged, even if it has an earlier template's words", async (t) => {
  const { url, token } = await startTestServer(t);
  const admin = createRegisterClient({ url, token });
  const [text = ""] = loadTemplateHistories().find(({ shipped }) => shipped.name === "births")?.releasedProfiles ?? [];
  await admin.proposeProfile("births", text);
  await admin.appoint("births", "clerk", ["a".repeat(64)]); // this logs the first rule file
  assert.equal((await admin.profile("births")).text, text);
  assert.equal((await admin.proposeProfile("births", text)).version, 1, "saving it again makes no new version");
});
