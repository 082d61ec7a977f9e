// Roles that are limited to a case, where an exhibit or one of its parts is also in another.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { randomContent } from "../../../server/test-kit/http/vault.ts";
import { sampleSubtitles } from "../../../vault/test-kit/sample-vault.ts";
import { startDiscloser, wishFor } from "../../test-kit/disclosure.ts";

test("a custodian of some cases", async (t) => {
  const server = await startDiscloser(t);
  const { url, token, sender } = server;
  const vault = createVaultClient({ url, token });
  const store = async (subject: string, content = randomContent(10)) => (await server.store(content, { subject })).id;
  const [own, track] = [await store("unit-1/A.MP4"), await store("unit-1/A.GPX", sampleSubtitles())];
  const [sound, both, read] = [await store("unit-1/A.WAV"), await store("report"), await store("photo")];
  const filed = { 1: [own, both], 2: [read], secret: [sound, both] };
  for (const [number, ids] of Object.entries(filed)) for (const id of ids) await vault.addCase(id, number);
  const roles = ["custodian:1", "reader:2", "custodian:3"];
  const { fetch } = await acceptLink(url, (await createStaffClient({ url, token }).invite("P. Vance", roles)).link);
  const [limited, sending] = [createVaultClient({ url, fetch }), createDisclosureSenderClient({ url, fetch })];
  const { disclosure } = await sender.disclose({ ...wishFor([both]), case: "1" });

  await t.test("cannot reach another case's recording through a sidecar that both have", async () => {
    await vault.hold(sound, "suit 7", "discovery");
    const forbidden = { code: "POLICY_FORBIDDEN" };
    await assert.rejects(limited.release(track, "suit 7", "tidying"), forbidden);
    await assert.rejects(limited.addCase(track, "3"), forbidden);
    assert.deepEqual((await vault.object(sound)).holds, ["suit 7"]);
    assert.equal((await limited.object(track)).partOf, undefined);
    assert.ok((await limited.hold(own, "suit 8", "discovery")).holds.includes("suit 8"));
  });

  await t.test("gets a case's disclosures, though one also has an exhibit that they may only read", async () => {
    await sender.disclose(wishFor([both, read]));
    assert.deepEqual((await sending.list({ case: "1" })).disclosures, [disclosure]);
  });
});
