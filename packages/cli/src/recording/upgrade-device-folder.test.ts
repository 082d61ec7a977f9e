import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { notarySource } from "@attestry/core/internal/judge";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { deviceTokenPath, readDeviceToken } from "../settings/device-token.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { upgradeDeviceFolder } from "./upgrade-device-folder.ts";

const [own, other] = ["https://own.example", "https://other.example"];

/** A folder with a token, and without `device.server`. */
async function createDevice(t: TestContext) {
  const data = temporaryFolder(t);
  writeFileSync(deviceTokenPath(data), "secret\n");
  return {
    data,
    async meet(url: string): Promise<void> {
      const server = await startTestServer(t, { origin: `${new URL(url).host}/log` });
      loadPinStore(data).add(await createNotaryClient({ url: server.url }).status(), notarySource(url));
    },
    listRecipients(): string[] {
      upgradeDeviceFolder(data);
      return [own, other].filter((url) => readDeviceToken(data, url).token === "secret");
    },
  };
}

test("a device that has met one server gives its token only to that server, whatever it meets later", async (t) => {
  const { meet, listRecipients } = await createDevice(t);
  await meet(own);
  assert.deepEqual(listRecipients(), [own]);

  await meet(other);
  assert.deepEqual(listRecipients(), [own]);
});

test("a device whose server has moved keeps the URL that it used last", async (t) => {
  const { data, meet, listRecipients } = await createDevice(t);
  await meet("http://first.example");
  writeFileSync(join(data, "recorder.json"), JSON.stringify({ server: own, issuer: "van-1" }));
  assert.deepEqual(listRecipients(), [own]);
});

test("a device that has only verified at a second server keeps recording for its first", async (t) => {
  const { data, meet, listRecipients } = await createDevice(t);
  await meet(own);
  await meet(other);
  writeFileSync(join(data, "recorder.json"), JSON.stringify({ server: own, issuer: "van-1" }));
  assert.deepEqual(listRecipients(), [own]);
});

test("a device that has met two servers gives its token to neither, and says what to do", async (t) => {
  const { data, meet, listRecipients } = await createDevice(t);
  await meet(own);
  await meet(other);
  assert.deepEqual(listRecipients(), []);
  assert.match(readDeviceToken(data, own).refusal ?? "", /Write that server's URL into .*device\.server/);
});

test("a device that has no pins does not adopt the next server that it meets", async (t) => {
  const { meet, listRecipients } = await createDevice(t);
  assert.deepEqual(listRecipients(), []);

  await meet(other);
  assert.deepEqual(listRecipients(), []);
});
