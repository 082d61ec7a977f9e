// A disclosure from its sending to its end, with a real mail server.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { nodeOptions } from "../../../../scripts/test/node-options.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { eventually } from "../../../server/test-kit/bare-features.ts";
import { smallPortal } from "../../../server/test-kit/http/portal.ts";
import { codeOf, randomContent } from "../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import {
  codeAfter,
  type Discloser,
  enterByCode,
  holderOf,
  linkMailedTo,
  startDiscloser,
  unpack,
  wishFor,
} from "../../test-kit/disclosure.ts";

const address = "counsel@defense.example";
const [over, refused] = [{ code: "NOT_FOUND" }, { code: "POLICY_SIGN_IN" }];

async function setScene(t: TestContext, length = 1000) {
  const [data, mail] = [temporaryFolder(t), await startMailServer(t)];
  mail.configure(data);
  // Backdated, since an audit waits for actions from the last few seconds.
  const time = { ahead: -60_000 };
  const start = () => startDiscloser(t, { data, clock: () => Date.now() + time.ahead });
  const [server, content] = [await start(), randomContent(length)];
  return { data, mail, time, start, server, content, id: (await server.store(content)).id };
}

const order = (server: Discloser, id: string, act: string, name = "an order") =>
  server.ask("POST", `/v1/objects/${id}/${act}`, { body: { order: name, purpose: "a test" } });

async function statesOf({ sender }: Discloser, exhibit: string): Promise<string[]> {
  return (await sender.list({ exhibit })).disclosures.map(({ state }) => state);
}

test("a recipient needs the link and a code, confirms the receipt, and is cut off by a withdrawal", async (t) => {
  const { server, mail, id, time } = await setScene(t, 40_000_000);
  const request = wishFor([id], address);
  const sent = await server.sender.disclose(request);
  assert.deepEqual([sent.link, sent.disclosure.state], [undefined, "delivered"]);
  assert.deepEqual([await server.sender.disclose(request), mail.received.length], [sent, 1], "repeated");
  const link = await linkMailedTo(mail, address);
  const [counsel, thief] = [holderOf(server.url, link), holderOf(server.url, link)];

  await assert.rejects(holderOf(server.url, link.replace(/.{8}$/, "AAAAAAAA")).sendCode(), over);
  assert.deepEqual(await thief.readLink(), { agency: "County Recorder", isIn: false, address: "c…@defense.example" });
  await assert.rejects(thief.signInWithPasskey(thief.member.sign, true), refused);
  for (const act of [thief.readContents, thief.confirmReceipt])
    await assert.rejects(act(), { code: "POLICY_UNAUTHORISED" });
  assert.equal((await thief.download()).status, 401);
  let ticket = "";
  const stale = await codeAfter(mail, async () => {
    ticket = await counsel.sendCode();
  });
  await assert.rejects(
    thief.signIn(await thief.sendCode(), stale),
    refused,
    "a code works only where it was asked for",
  );
  time.ahead += 601_000;
  await assert.rejects(counsel.signIn(ticket, stale), refused);
  await enterByCode(mail, counsel);
  await counsel.signInWithPasskey(counsel.member.sign, true);

  await t.test("guessing is limited for the link, and does not lock the passkey out", async () => {
    const codes: unknown[] = [];
    for (let guess = 0; guess < 8; guess++)
      await thief.signIn(`9${ticket}`, String(guess)).catch(({ code }) => codes.push(code));
    assert.deepEqual(codes, [...Array(7).fill("POLICY_SIGN_IN"), "POLICY_RATE"]);
    const later = holderOf(server.url, link);
    await later.signInWithPasskey(counsel.member.sign, false);
    assert.equal((await later.readContents()).recipient, "D. Counsel");
  });

  assert.equal((await counsel.readContents()).recipient, "D. Counsel");
  assert.equal(await counsel.confirmReceipt(), await counsel.confirmReceipt());
  assert.deepEqual(await statesOf(server, id), ["received"]);
  assert.equal(await codeOf(await order(server, id, "erase")), "POLICY_RETAINED");
  assert.equal((await order(server, id, "release", `Disclosure ${sent.disclosure.id}`)).status, 400);

  const body = (await counsel.download()).body?.getReader() ?? assert.fail();
  await body.read();
  assert.equal((await server.sender.withdraw(sent.disclosure.id)).state, "withdrawn");
  await assert.rejects(async () => {
    while (!(await body.read()).done);
  }, "the download is broken off");
  assert.equal((await counsel.download({ range: "bytes=100-" })).status, 404);
  await assert.rejects(counsel.readLink(), over);
  const steps = ["stored", "disclosed", "delivered", "received", "closed"];
  const who = (step: string): string => (step === "received" ? "D. Counsel" : "administrator");
  assert.deepEqual(
    await server.custody(id),
    steps.map((step) => `${step} by ${who(step)}`),
  );
  assert.equal((await order(server, id, "erase")).status, 200);
});

test("a link that is handed over belongs to its first passkey, outlasts a restart, and expires", async (t) => {
  const { server, start, time, id, content } = await setScene(t);
  const { link = "" } = await server.sender.disclose(wishFor([id]));
  const [counsel, second] = [holderOf(server.url, link), holderOf(server.url, link)];
  await counsel.signInWithPasskey(counsel.member.sign, true);
  await assert.rejects(second.signInWithPasskey(second.member.sign, true), refused);
  await assert.rejects(second.sendCode(), { code: "MALFORMED_REQUEST" });
  const begun = await (await counsel.download({ range: "bytes=0-4999" })).bytes();
  await server.close();

  const again = await start();
  const back = holderOf(again.url, link);
  for (const [name, { value }] of counsel.member.browser.cookies(server.url))
    back.member.browser.setCookie(again.url, name, value);
  const rest = await (await back.download({ range: "bytes=5000-" })).bytes();
  assert.deepEqual(
    (await unpack(Buffer.concat([begun, rest]))).get("exhibit-001/001-record-17.bin"),
    Buffer.from(content),
  );
  time.ahead += 30 * 24 * 3600_000;
  await assert.rejects(back.readLink(), over);
  assert.deepEqual(await statesOf(again, id), ["expired"]);
  await again.close();
  const last = await start();
  await eventually("it is closed", async () => (await last.custody(id)).includes("closed by notary (disclosure)"));
});

test("the guesses of a code stay counted across restarts, and a right code does not pass the limit", async (t) => {
  const { server: first, start, mail, id, time, data } = await setScene(t);
  await first.sender.disclose(wishFor([id], address));
  const link = await linkMailedTo(mail, address);
  let server = first;
  /** How many of so many guesses at once a restarted notary examines. */
  async function examined(length: number): Promise<number> {
    await server.close();
    server = await start();
    const thief = holderOf(server.url, link);
    const guesses = Array.from({ length }, () => thief.signIn("9999999999-", "0").catch(({ code }) => code));
    return (await Promise.all(guesses)).filter((code) => code !== "POLICY_RATE").length;
  }
  assert.deepEqual([await examined(4), await examined(9), await examined(3)], [4, 6, 0]);
  await assert.rejects(enterByCode(mail, holderOf(server.url, link)), { code: "POLICY_RATE" });
  time.ahead += 1800_000;
  await enterByCode(mail, holderOf(server.url, link));
  assert.equal(await examined(3), 1);
  await server.close();
  time.ahead += 24 * 3600_000;
  await start();
  using database = new DatabaseSync(join(data, "access.db"), { readOnly: true, timeout: 10_000 });
  await eventually("the guesses are swept", async () => database.prepare("select * from packages").all().length === 1);
});

test("a mail that cannot leave is not called delivered, and is sent later", async (t) => {
  const { server, start, mail, id, data } = await setScene(t);
  mail.isDown = true;
  assert.equal((await server.sender.disclose(wishFor([id], address))).disclosure.state, "unsent");
  assert.equal((await server.custody(id)).at(-1), "disclosed by administrator");
  await server.close();
  mail.isDown = false;
  const again = await start();
  await linkMailedTo(mail, address);
  await eventually("it is delivered", async () => (await statesOf(again, id))[0] === "delivered");
  await again.close();
  assert.deepEqual(await findingsOf({ data }), []);
});

test("after SIGKILL just before or after its package is whole, a disclosure has not left, or is delivered", async (t) => {
  const { server: first, data, mail, id, content } = await setScene(t);
  await first.close();
  const { portal = "" } = smallPortal(t);
  const outcomes: string[] = [];
  // Its entries: the row, the hold, eight papers, the row, the delivery, the row.
  for (const count of [10, 11]) {
    const to = `counsel-${count}@defense.example`;
    const doomed = join(import.meta.dirname, "../../test-kit/doomed-disclosure.ts");
    const child = spawn(process.execPath, [...nodeOptions, doomed, data, portal, id, to, String(count)], {
      stdio: "inherit",
    });
    assert.deepEqual(await once(child, "exit"), [null, "SIGKILL"]);
    const server = await startDiscloser(t, { data });
    const newest = async () => (await server.sender.list({ exhibit: id })).disclosures[0] ?? assert.fail();
    await eventually("it is settled", async () => ["interrupted", "delivered"].includes((await newest()).state));
    const { state, id: disclosure, address } = await newest();
    assert.equal(address, to);
    outcomes.push(state);
    if (state === "delivered") {
      const counsel = holderOf(server.url, await linkMailedTo(mail, to));
      await enterByCode(mail, counsel);
      const files = await unpack(await (await counsel.download()).bytes());
      assert.deepEqual(files.get("exhibit-001/001-record-17.bin"), Buffer.from(content));
    } else assert.ok(!mail.received.some((one) => one.to.includes(to)));
    await server.sender.withdraw(disclosure);
    const steps = (await server.custody(id)).map((line) => line.split(" ")[0]);
    const own = steps.slice(steps.lastIndexOf("disclosed"));
    assert.deepEqual(own, ["disclosed", ...(state === "delivered" ? [state] : []), "closed"]);
    await server.close();
  }
  assert.deepEqual(outcomes, ["interrupted", "delivered"]);
});

test("a mail server's permanent refusal is shown as such, and a temporary one is tried again", async (t) => {
  const replies = { recipient: "", message: "" };
  const errorOf = (reply: string) =>
    reply === "" ? undefined : Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) });
  const mail = await startMailServer(t, {
    onRcptTo: (_address, _session, done) => done(errorOf(replies.recipient)),
    onMailFrom: (_address, _session, done) => done(errorOf(replies.message)),
  });
  const data = temporaryFolder(t);
  mail.configure(data);
  const server = await startDiscloser(t, { data });

  const delivered = await server.store(randomContent(10));
  await server.sender.disclose(wishFor([delivered.id], address));
  const counsel = holderOf(server.url, await linkMailedTo(mail, address));
  replies.recipient = "550 5.1.1 No such user";
  await assert.rejects(counsel.sendCode(), { code: "MALFORMED_REQUEST", message: /Ask the sender/ });

  for (const [recipient, message, state] of [
    ["550 5.1.1 No such user", "", "refused"],
    ["550 5.7.54 Unable to relay", "", "refused"],
    ["", "553 5.7.60 Not your address", "refused"],
    ["450 4.2.0 Greylisted", "", "unsent"],
    ["550 5.4.5 Daily limit exceeded", "", "unsent"],
  ] as const) {
    Object.assign(replies, { recipient, message });
    const { id } = await server.store(randomContent(10));
    const { disclosure } = await server.sender.disclose(wishFor([id], address));
    assert.equal(disclosure.state, state, recipient + message);
    const actions = (await server.custody(id)).map((line) => line.split(" ")[0]);
    assert.deepEqual(actions, ["stored", "disclosed", ...(state === "refused" ? ["closed"] : [])]);
  }
});
