import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { createDeviceClient, createVaultClient } from "@attestry/core/client";
import { storeBytes } from "@attestry/core/internal/store";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";

test("a device is told once of each erasure of its own uploads, and of no other", async (t) => {
  const { url, token, issuer } = await startTestServer(t, { registers: [] });
  const admin = createDeviceClient({ url, token });
  const enroll = async (name: string): Promise<string> =>
    (await admin.enrol((await admin.invite(name)).code, createIssuer().signer.publicKey)).token;
  async function store(uploader: string, subject: string): Promise<string> {
    const content = encodeUtf8(subject);
    const signStatement = (): Promise<Uint8Array> => issuer.statement({ subject, digest: sha256(content) });
    const vault = createVaultClient({ url, token: uploader });
    return (await storeBytes(vault, content, { purpose: "recorded", signStatement, retryDelayMs: () => undefined })).id;
  }
  const erase = (id: string) => createVaultClient({ url, token }).erase(id, "order 1", "test");
  const [own, other] = [await enroll("cam"), await enroll("bus")];
  const { listErasures } = createDeviceClient({ url, token: own });
  const [first, second] = [await store(own, "cam-1"), await store(own, "cam-2")];
  await erase(await store(other, "cam-3"));
  await erase(await store(token, "cam-4"));
  assert.deepEqual(await listErasures(), { ids: [] });

  await erase(second);
  const { ids, cursor } = await listErasures();
  assert.deepEqual(ids, [second]);
  await erase(second);
  assert.deepEqual(await listErasures(cursor), { ids: [] });
  await erase(first);
  assert.deepEqual((await listErasures(cursor)).ids, [first]);
  for (const lostInRestore of ["1-000000000000", "9-000000000000"])
    assert.deepEqual((await listErasures(lostInRestore)).ids, [second, first]);
});
