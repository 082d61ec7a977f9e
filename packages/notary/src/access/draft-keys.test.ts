// What the portal needs to keep typed work: when the session ends, and a key that only its user gets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { type Browser, createBrowser } from "../../test-kit/access/browser.ts";

test("a session's end and its key for drafts", async (t) => {
  let time = Date.now();
  const server = await startTestServer(t, { clock: () => time, registers: [] });
  const { url } = server;
  const read = async (browser: Browser, headers = {}) => (await browser.fetch(`${url}/v1/session`, { headers })).json();
  async function signIn(browser: Browser, name: string) {
    const id = await server.access.sessions.start({ name, roles: ["reader"] });
    browser.setCookie(url, "attestry-session", id);
    return read(browser);
  }

  await t.test("the key outlasts a lapsed session, and only for the same person in the same browser", async () => {
    const browser = createBrowser();
    const first = await signIn(browser, "Ana");
    assert.match(first.draftKey, /^[\w-]{43}$/);
    assert.ok(browser.cookies(url).get("attestry-drafts")?.attributes.includes("HttpOnly"));
    time += 31 * 60_000;
    assert.equal((await read(browser)).draftKey, undefined);
    const other = await signIn(browser, "Ben");
    assert.notEqual(other.draftKey, first.draftKey);
    assert.notEqual(other.account, first.account);
    const second = await signIn(browser, "Ana");
    assert.equal(second.draftKey, first.draftKey);
    assert.equal(second.account, first.account);
    assert.notEqual((await signIn(createBrowser(), "Ana")).draftKey, first.draftKey);
  });

  for (const idleMinutes of [0, 31])
    await t.test(`signing out after ${idleMinutes} idle minutes destroys the key`, async () => {
      const browser = createBrowser();
      const { draftKey, csrf } = await signIn(browser, "Ana");
      time += idleMinutes * 60_000;
      await browser.fetch(`${url}/auth/logout`, { method: "POST", headers: { origin: url, "x-attestry-csrf": csrf } });
      assert.notEqual((await signIn(browser, "Ana")).draftKey, draftKey);
    });

  await t.test("activity puts off the end, until the twelfth hour", async () => {
    const browser = createBrowser();
    const readEnd = async (headers = {}) => {
      const { secondsLeft, isExtendable } = await read(browser, headers);
      return { secondsLeft, isExtendable };
    };
    const activity = { "x-attestry-activity": "1" };
    await signIn(browser, "Ana");
    time += 20 * 60_000;
    assert.deepEqual(await readEnd(), { secondsLeft: 600, isExtendable: true });
    for (let minutes = 20; minutes < 700; minutes += 20) {
      assert.deepEqual(await readEnd(activity), { secondsLeft: 1800, isExtendable: true });
      time += 20 * 60_000;
    }
    assert.deepEqual(await readEnd(activity), { secondsLeft: 1200, isExtendable: false });
  });
});
