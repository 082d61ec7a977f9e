import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { startDiscloser } from "../../../../evidence/test-kit/disclosure.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";

test("a token with a person's name neither reads as that person, nor gets their packages and uploads", async (t) => {
  const server = await startDiscloser(t, { registers: ["land"] });
  const { url } = server;
  const admin = { url, token: server.token };
  const access = createAccessClient(admin);
  const deputy = await acceptLink(url, (await createStaffClient(admin).invite("Deputy", ["custodian"])).link);
  const exhibit = (await server.store(randomContent(10))).id;
  const { token } = await access.addToken({ name: "Deputy", roles: ["custodian", "administrator"] });
  const headers = { authorization: `Bearer ${token}` };
  await (await fetch(`${url}/v1/objects/${exhibit}/content?purpose=look`, { headers })).arrayBuffer();
  assert.equal((await server.custody(exhibit)).at(-1), "read by Deputy (token)");
  const { id } = await createDisclosureSenderClient({ url, fetch: deputy.fetch }).export({
    key: "12345678",
    exhibits: [exhibit],
    purpose: "Trial",
  });
  const download = async (send: typeof fetch, init = {}): Promise<number> => {
    const response = await send(`${url}/v1/packages/${id}`, init);
    return response.arrayBuffer().then(() => response.status);
  };
  assert.deepEqual([await download(deputy.fetch), await download(fetch, { headers })], [200, 404]);
  const tus = { "tus-resumable": "1.0.0" };
  const upload = await deputy.fetch(`${url}/v1/uploads`, { method: "POST", headers: { ...tus, "upload-length": "9" } });
  const address = new URL(upload.headers.get("location") ?? "", url).href;
  assert.ok((await deputy.fetch(address, { method: "HEAD", headers: tus })).ok);
  assert.equal((await fetch(address, { method: "HEAD", headers: { ...tus, ...headers } })).status, 404);
});
