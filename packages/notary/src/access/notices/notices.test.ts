// Notices against a real SMTP server with TLS, and a webhook, on loopback.
import assert from "node:assert/strict";
import { once } from "node:events";
import { chmodSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterEach, test } from "node:test";
import { pause } from "@attestry/core/retry";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { eventually } from "../../../../server/test-kit/bare-features.ts";
import { refusal, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { mailPassword, startMailServer } from "../../../test-kit/mail.ts";
import { readNoticeConfig } from "./notice-config.ts";
import { loadNotices, type Notices } from "./notices.ts";

const delays = { gatherDelayMs: 1, minIntervalMs: 40, retryDelayMs: 5 };
const notice = (line: string) => ({ subject: "Something happened", line, advice: "Look into it." });

const opened: Notices[] = [];
// This hook is registered first, so that it runs before the folders are removed.
afterEach(() => Promise.all(opened.splice(0).map(({ close }) => close())));

async function open(data: string, logged: unknown[] = []): Promise<Notices> {
  const logger = { error: (...line: unknown[]) => void logged.push(line) };
  const notices = await loadNotices({ folder: dataFolder(data), origin: "notary.example.gov", logger, delays });
  opened.push(notices);
  return notices;
}

test("a thousand notices are bundled into one mail, over STARTTLS and over implicit TLS", async (t) => {
  for (const secure of [false, true]) {
    const [smtp, data] = [await startMailServer(t, { secure }), temporaryFolder(t)];
    smtp.configure(data);
    const notices = await open(data);
    await Promise.all(Array.from({ length: 1000 }, (_, at) => notices.send(notice(`record ${at}`))));
    const { to, headers, body } = await smtp.mail(1);
    assert.deepEqual(to, ["duty@example.gov"]);
    assert.ok(headers.includes("Subject: [notary.example.gov] Something happened (notary.example.gov)"));
    assert.match(body, /^- record 0\n.*- record 99\n- and 900 more\n\nLook into it\./s);
    await notices.send(notice("the next"));
    assert.match((await smtp.mail(2)).body, /^- the next\n\n/, "nothing was sent in between");
  }
});

test("a notice's time is in the agency's zone, and names it", async (t) => {
  const [folder, logger, time] = [dataFolder(temporaryFolder(t)), { error() {} }, "2026-12-29T06:04:00.000Z"];
  const zoned = await loadNotices({ folder, origin: "o", timeZone: "America/Los_Angeles", logger });
  opened.push(zoned);
  assert.equal(zoned.formatTime(time), "2026-12-28 22:04:00 PST");
  assert.equal((await open(temporaryFolder(t))).formatTime(time), time);
});

test("a notice survives a mail server outage, and a restart", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  smtp.isDown = true;
  const first = await open(data);
  await Promise.all([smtp.refusal().then(smtp.refusal), first.send(notice("before"))]);
  assert.match(first.listPending()[0]?.problem ?? "", /status 421/);
  await first.close();
  const second = await open(data);
  await Promise.all([smtp.refusal(), second.send(notice("after"))]);
  smtp.isDown = false;
  assert.match((await smtp.mail(1)).body, /^- before\n- after\n/);
});

test("users' text cannot add a header, a line or a recipient to a mail", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  const notices = await open(data);
  for (const to of ["a@example.org, b@example.org", "a@example.org\r\nBcc: b@example.org", "A <a@example.org>", ""])
    await assert.rejects(notices.send({ ...notice("x"), to }), refusal("MALFORMED_REQUEST"));
  const text = "T-1\r\nBcc: thief@example.org\r\n.\r\n";
  await notices.send({ ...notice(text), subject: text, to: "owner@example.org" });
  const { to, headers, body } = await smtp.mail(1);
  assert.deepEqual(to, ["owner@example.org"]);
  assert.ok(!headers.some((header) => header.startsWith("Bcc")));
  assert.match(body, /^- T-1 Bcc: thief@example.org \. ?(=20)?\n\nLook/);
});

test("the password goes only to a trusted server over TLS, and into no message", async (t) => {
  const data = temporaryFolder(t);
  const logged: unknown[] = [];
  const notices = await open(data, logged);
  const problem = async (): Promise<string> => (await notices.sendTest("a test"))[0]?.problem ?? "";
  assert.deepEqual(await notices.sendTest("a test"), []);
  const plain = await startMailServer(t, { disabledCommands: ["STARTTLS"], allowInsecureAuth: true });
  plain.configure(data);
  assert.match(await problem(), /does not offer TLS/);
  const smtp = await startMailServer(t);
  smtp.configure(data, { caFile: undefined });
  assert.match(await problem(), /its certificate is not accepted/);
  assert.deepEqual([plain.passwords, smtp.passwords], [[], []]);
  smtp.configure(data);
  assert.equal(await problem(), "");
  writeFileSync(join(data, "mail.secret"), "mistyped secret");
  assert.match(await problem(), /refused the login/);
  await notices.send(notice("x"));
  while (logged.length === 0) await pause(10);
  assert.doesNotMatch(JSON.stringify([logged, notices.listPending()]), /mistyped/);
});

test("a webhook is retried until it accepts the bundle, and users' text stays out of the markup field", async (t) => {
  const hook = createServer().listen(0, "127.0.0.1");
  t.after(() => void hook.close().closeAllConnections());
  await once(hook, "listening");
  const data = temporaryFolder(t);
  const webhook = `http://127.0.0.1:${(hook.address() as AddressInfo).port}/secret-path`;
  writeFileSync(join(data, "notices.json"), JSON.stringify({ webhook }));
  const logged: unknown[] = [];
  const notices = await open(data, logged);
  void notices.send(notice("<!channel>"));
  for (const status of [500, 204]) {
    const [request, response] = (await once(hook, "request")) as [IncomingMessage, ServerResponse];
    const { text, lines } = (await json(request)) as { text: string; lines: string[] };
    assert.deepEqual([text, lines], ["Something happened (notary.example.gov) (1). Look into it.", ["<!channel>"]]);
    response.writeHead(status).end();
  }
  assert.match(JSON.stringify(logged), /status 500/);
  assert.doesNotMatch(JSON.stringify(logged), /secret-path/);
});

test("a wrong setting is named, and its value is not repeated", async (t) => {
  const data = temporaryFolder(t);
  const path = join(data, "notices.json");
  const mail = { server: "smtp://mail.example.gov", from: "a@example.gov", to: ["b@example.gov"] };
  writeFileSync(join(data, "open.secret"), mailPassword);
  chmodSync(join(data, "open.secret"), 0o644);
  for (const [config, expected] of [
    [{ mail: { ...mail, password: "hunter2" } }, /unknown member "password".*passwordFile/],
    [{ mail: { ...mail, server: "smtp://me:hunter2@mail.example.gov" } }, /mail\.server: it is not like/],
    [{ mail: { ...mail, to: [] } }, /mail\.to: it lists no address/],
    [{ mail: { ...mail, from: undefined } }, /mail\.from: it is missing/],
    [{ mail: { ...mail, user: "me" } }, /needs both "user" and "passwordFile"/],
    [{ mail: { ...mail, user: "me", passwordFile: "open.secret" } }, /chmod 600/],
    [{ webhook: "http://chat.example.gov/hunter2" }, /webhook: it is not like/],
    [[], /it is not an object/],
  ] as const) {
    writeFileSync(path, JSON.stringify(config));
    await assert.rejects(
      readNoticeConfig(path),
      ({ message }: Error) => expected.test(message) && !/hunter2/.test(message),
    );
  }
});

test("a personal notice is given up at once if its address is refused for good", async (t) => {
  const noSuchUser = Object.assign(new Error("5.1.1 No such user"), { responseCode: 550 });
  const [smtp, data] = [
    await startMailServer(t, { onRcptTo: (_to, _session, done) => done(noSuchUser) }),
    temporaryFolder(t),
  ];
  smtp.configure(data);
  const logged: unknown[] = [];
  const notices = await open(data, logged);
  await notices.send({ ...notice("a passkey was replaced"), to: "gone@example.gov" });
  await eventually("it is given up", () => notices.listPending().length === 0);
  assert.match(JSON.stringify(logged), /550 5\.1\.1.*"isGivenUp":true/);
});
