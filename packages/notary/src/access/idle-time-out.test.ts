// Only what the user does keeps a session alive. What a page asks for by itself does not.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createBrowser } from "../../test-kit/access/browser.ts";

test("the idle time-out counts only the user's own acts", async (t) => {
  let time = Date.now();
  const server = await startTestServer(t, { clock: () => time, registers: [] });
  const { url } = server;

  /** Sends the request after 20 minutes, and says whether the session works after 40. */
  async function survivesWith(path: string, initOf: (csrf: string) => RequestInit): Promise<boolean> {
    const browser = createBrowser();
    await browser.fetch(server.makePortalLink());
    const readSession = async () => (await browser.fetch(`${url}/v1/session`)).json();
    const { csrf } = await readSession();
    time += 20 * 60_000;
    await (await browser.fetch(url + path, initOf(csrf))).arrayBuffer();
    time += 20 * 60_000;
    return (await readSession()).signedIn;
  }

  for (const path of ["/v1/status", "/v1/devices", "/v1/session"])
    assert.equal(await survivesWith(path, () => ({})), false, `polling ${path}`);
  const activity = { "x-attestry-activity": "1" };
  assert.equal(await survivesWith("/v1/session", () => ({ headers: activity })), true, "a key or a click");
  const change = (csrf: string) => ({ method: "POST", headers: { origin: url, "x-attestry-csrf": csrf } });
  assert.equal(await survivesWith("/v1/links", change), true, "a change");
  const foreign = { headers: { ...activity, "sec-fetch-site": "cross-site" } };
  assert.equal(await survivesWith("/v1/session", () => foreign), false, "another site's page");
});
