// Mail servers as agencies have them: Microsoft 365 with OAuth, and relays. All are stand-ins on loopback.
import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, test } from "node:test";
import { pause } from "@attestry/core/retry";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { refusal, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { mailPassword, startMailServer, startTokenServer } from "../../../test-kit/mail.ts";
import { readDeliveryRecord } from "./delivery-record.ts";
import { readNoticeSettings } from "./notice-config.ts";
import { loadNotices, type NoticeDeps, type Notices } from "./notices.ts";

const delays = { gatherDelayMs: 1, minIntervalMs: 40, retryDelayMs: 5 };
const noLogin = { user: undefined, passwordFile: undefined };
const letter = { to: "owner@example.org", subject: "Su aviso", paragraphs: ["Hola."], language: "es" } as const;
const reply = (responseCode: number, message: string) => Object.assign(new Error(message), { responseCode });

const opened: Notices[] = [];
afterEach(() => Promise.all(opened.splice(0).map(({ close }) => close())));

async function open(data: string, deps: Partial<NoticeDeps> = {}): Promise<Notices> {
  const notices = await loadNotices({
    folder: dataFolder(data),
    origin: "log",
    logger: { error() {} },
    delays,
    ...deps,
  });
  opened.push(notices);
  return notices;
}

const problemOf = async (notices: Notices) => (await notices.sendTest("a test"))[0]?.problem ?? "";
const failureOf = (notices: Notices) => notices.getDeliveryRecord().mail.failure?.problem ?? "";

test("with passwords turned off, the advice is OAuth; a token is reused, and a new secret needs no restart", async (t) => {
  const [entra, data] = [await startTokenServer(t), temporaryFolder(t)];
  const logins: string[] = [];
  const smtp = await startMailServer(t, {
    authMethods: ["LOGIN", "XOAUTH2"],
    onAuth({ method, username, accessToken }, _session, done) {
      if (method !== "XOAUTH2") return done(reply(550, "5.7.30 Basic authentication is not supported."));
      logins.push(`${username} ${accessToken}`);
      return accessToken === "token 1" ? done(reply(535, "5.7.3 Unsuccessful")) : done(null, { user: username });
    },
  });
  smtp.configure(data);
  const notices = await open(data);
  assert.match(await problemOf(notices), /refused the login \(550 5\.7\.30\).*"oauth"/);

  const oauth = { clientId: "app", secretFile: "mail.secret", tokenUrl: entra.url, scope: "smtp" };
  smtp.configure(data, { ...noLogin, oauth });
  assert.match(await problemOf(notices), /refused the token \(535 5\.7\.3\)/);
  assert.deepEqual([await problemOf(notices), await problemOf(notices), failureOf(notices)], ["", "", ""]);
  assert.deepEqual(
    logins,
    [1, 2, 2].map((number) => `notary@example.gov token ${number}`),
  );
  const form = { grant_type: "client_credentials", client_id: "app", client_secret: mailPassword, scope: "smtp" };
  assert.deepEqual(entra.forms, [form, form]);

  writeFileSync(join(data, "mail.secret"), "an old secret");
  await notices.probeMail();
  assert.match(failureOf(notices), /AADSTS7000222\)\. The secret has expired/);
  assert.match(failureOf(notices), /It said: "The key \[hidden\] is expired\. Trace ID: 1"$/);
  assert.doesNotMatch(readFileSync(dataFolder(data).deliveries, "utf8"), /an old secret/);
  entra.secret = "a new secret";
  writeFileSync(join(data, "mail.secret"), entra.secret);
  await notices.probeMail();
  assert.deepEqual([failureOf(notices), smtp.received.length], ["", 2]);
});

test("Microsoft's hosts choose their cloud and their limits, and its tokens go to no other host", (t) => {
  const data = temporaryFolder(t);
  const oauth = "oauth: { tenant: kent.gov, clientId: 1234, secretFile: s, secretExpires: 2028-12-31 }";
  const read = (host: string, more = oauth) => {
    const mail = `{ server: "smtp://${host}", from: a@kent.gov, to: b@kent.gov, ${more} }`;
    writeFileSync(join(data, "settings.yaml"), `notices:\n  mail: ${mail}\n`);
    return readNoticeSettings(dataFolder(data).notices).mail;
  };
  for (const [host, domain] of [
    ["smtp.office365.com", "com"],
    ["Outlook.Office365.us", "us"],
  ] as const) {
    const { login, limits } = read(host) ?? assert.fail();
    assert.ok(login?.kind === "oauth");
    assert.equal(login.tokenUrl.href, `https://login.microsoftonline.${domain}/kent.gov/oauth2/v2.0/token`);
    assert.equal(login.scope, `https://outlook.office365.${domain}/.default`);
    assert.equal(login.secretExpiresAt, Date.UTC(2028, 11, 31) / 1000);
    assert.deepEqual(limits, { perMinute: 30, perDay: 10_000 });
  }
  assert.deepEqual(read("smtp.office365.com", "perMinute: 15")?.limits, { perMinute: 15, perDay: 10_000 });
  assert.throws(() => read("smtp.office365.com.example.org"), /"oauth" needs "tenant" and the server/);
  assert.throws(() => read("smtp.office365.com", oauth.replace("12-31", "02-30")), /secretExpires: it is not a day/);
  assert.throws(() => read("smtp.office365.com", `${oauth}, tls: false`), /no login is sent/);
  assert.throws(() => read("relay", "user: a, passwordFile: s, tls: false"), /no login is sent/);
});

test("a relay without TLS is used only where a setting says so, and is greeted with the public host", async (t) => {
  const data = temporaryFolder(t);
  const greetings: string[] = [];
  const smtp = await startMailServer(t, {
    disabledCommands: ["STARTTLS", "AUTH"],
    onMailFrom: (_from, { hostNameAppearsAs }, done) => void (greetings.push(hostNameAppearsAs) && done()),
  });
  smtp.configure(data, noLogin);
  const notices = await open(data, { publicUrl: "https://records.kent.example:8443" });
  assert.match(await problemOf(notices), /does not offer TLS.*"tls: false"/);
  smtp.configure(data, { ...noLogin, tls: false });
  assert.deepEqual([await problemOf(notices), greetings], ["", ["records.kent.example"]]);
});

test("a refused person on duty fails the test, stays on record, and alone gets the notice again", async (t) => {
  const data = temporaryFolder(t);
  const refused = new Set(["Night@Example.gov".toLowerCase()]);
  const smtp = await startMailServer(t, {
    onRcptTo: ({ address }, _session, done) =>
      done(refused.has(address.toLowerCase()) ? reply(550, "5.7.54 Unable to relay") : undefined),
  });
  smtp.configure(data, { to: ["day@example.gov", "Night@Example.gov"] });
  const first = await open(data);
  const [result] = await first.sendTest("a test");
  assert.match(result?.problem ?? "", /^The mail server refused Night@Example\.gov with status 550 5\.7\.54\./);
  assert.deepEqual(
    result?.recipients?.map(({ status }) => status),
    ["250", "550 5.7.54"],
  );
  await first.close();

  const notices = await open(data);
  await notices.probeMail();
  assert.equal(readDeliveryRecord(dataFolder(data)).mail.failure?.problem, result?.problem);
  await notices.send({ subject: "Alarm", line: "a row", advice: "Look." });
  assert.deepEqual((await smtp.mail(2)).to, ["day@example.gov"]);
  refused.clear();
  assert.deepEqual((await smtp.mail(3)).to, ["Night@example.gov"]);

  refused.add("night@example.gov");
  assert.notEqual(await problemOf(notices), "");
  smtp.configure(data, { to: ["day@example.gov"] });
  assert.deepEqual([await problemOf(notices), failureOf(notices)], ["", ""]);
});

test("a citizen's mistyped address is no failure, a relay that sends nothing outside is, and neither is stored", async (t) => {
  const data = temporaryFolder(t);
  let status: string | undefined = "5.1.1";
  const smtp = await startMailServer(t, {
    onRcptTo: ({ address }, _session, done) =>
      done(status && address === letter.to ? reply(550, `${status} ${address}`) : undefined),
  });
  smtp.configure(data, { alerts: true });
  const notices = await open(data);
  await assert.rejects(notices.publicMail.send(letter), /refused the address with status 550 5\.1\.1\. Check/);
  assert.equal(failureOf(notices), "");
  status = "5.7.54";
  await assert.rejects(notices.publicMail.send(letter), refusal("UNAVAILABLE_SERVER"));
  assert.equal(await problemOf(notices), "");
  assert.match(failureOf(notices), /outside the agency.*notices test --to/);
  assert.doesNotMatch(readFileSync(dataFolder(data).deliveries, "utf8"), /owner/);
  status = undefined;
  await notices.sendTest("a test", letter.to);
  assert.equal(failureOf(notices), "");
});

test("a login that works does not end the failure of a refused sender, and a lost password stops no start", async (t) => {
  const data = temporaryFolder(t);
  const smtp = await startMailServer(t, { onMailFrom: (_from, _session, done) => done(reply(550, "5.7.60 No")) });
  smtp.configure(data);
  rmSync(join(data, "mail.secret"));
  const notices = await open(data);
  await notices.probeMail();
  assert.match(failureOf(notices), /^No email can be sent: .*mail\.secret/);
  smtp.configure(data);
  await problemOf(notices);
  await notices.probeMail();
  assert.match(failureOf(notices), /550 5\.7\.60\. This login may not send as "from".* It said: "No"$/);
});

test("every mail names the agency and its contact; at the limit the public waits, and an alarm does not", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true, perMinute: 3 });
  const notices = await open(data, { agency: { name: "Kent County", phone: "(616) 555-0100" } });
  await notices.directMail.send(letter);
  await notices.publicMail.send(letter);
  await assert.rejects(notices.publicMail.send(letter), refusal("PUSHBACK"));
  assert.deepEqual([await problemOf(notices), await problemOf(notices)], ["", ""]);
  for (const { headers, body } of smtp.received) {
    assert.ok(headers.includes("From: Kent County <notary@example.gov>"));
    assert.ok(headers.some((header) => header.startsWith("Subject: [Kent County] ")));
    assert.match(body, /\n\n-- \nKent County\n.*\n.*:\n\(616\) 555-0100\n$/);
  }
  assert.match((await smtp.mail(1)).body, /Si tiene dudas/);
});

test("somebody who was taken off duty gets no notice that was waiting for them", async (t) => {
  const data = temporaryFolder(t);
  const secondRefusal = Promise.withResolvers<void>();
  let attempts = 0;
  const smtp = await startMailServer(t, {
    onRcptTo({ address }, _session, done) {
      if (address !== "left@example.gov") return done();
      if (++attempts === 2) secondRefusal.resolve();
      done(reply(550, "5.7.54 Unable to relay"));
    },
  });
  smtp.configure(data, { to: ["day@example.gov", "left@example.gov"] });
  const first = await open(data);
  await first.send({ subject: "Alarm", line: "a row", advice: "Look." });
  await secondRefusal.promise;
  await first.close();

  smtp.configure(data, { to: ["day@example.gov"] });
  const notices = await open(data);
  assert.notDeepEqual(notices.listPending(), []);
  while (notices.listPending().length > 0 && failureOf(notices) === "") await pause(5);
  assert.deepEqual([failureOf(notices), notices.listPending()], ["", []]);
});

test("a refusal has the server's own words, and advice only where they leave no doubt", async (t) => {
  const data = temporaryFolder(t);
  let answer = reply(554, "");
  const smtp = await startMailServer(t, {
    onData: (stream, _session, done) => void stream.resume().on("end", () => done(answer)),
  });
  smtp.configure(data, { alerts: true });
  const notices = await open(data);
  for (const [code, words, expected] of [
    [
      554,
      "5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException",
      /may not send as "from".*SendAsDeniedException"$/,
    ],
    [430, "4.2.0 STOREDRV; mailbox logon failure", /Add-MailboxPermission.*"STOREDRV; mailbox logon failure"$/],
    [554, "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", /One of its limits is reached/],
    [554, "5.2.0 Something new", /status 554 5\.2\.0\. It said: "Something new"$/],
    [550, "5.7.1 Looks like spam", /status 550 5\.7\.1\. It said: "Looks like spam"$/],
  ] as const) {
    answer = reply(code, words);
    assert.match(await problemOf(notices), expected);
  }

  answer = reply(554, `5.2.0 SendAsDenied for ${letter.to}`);
  await assert.rejects(notices.publicMail.send(letter), /may not send as "from"[^@]*$/);
  assert.doesNotMatch(failureOf(notices), /owner/);
});

test("the server's words are one line of limited length, without any form of the password", async (t) => {
  const data = temporaryFolder(t);
  const plainLogin = btoa(`\0notary\0${mailPassword}`);
  const words = `5.7.8 ${mailPassword}, ${mailPassword.slice(0, 12)}, ${plainLogin} \u001b[31m${"x".repeat(900)}`;
  const smtp = await startMailServer(t, { onAuth: (_login, _session, done) => done(reply(535, words)) });
  smtp.configure(data);
  assert.match(await problemOf(await open(data)), /It said: "\[hidden\], \[hidden\], \[hidden\] +\[31mx{200,300}…"$/);
});

test("the server's authority is trusted even if its file was pasted into a box of one line", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  const caFile = String(readNoticeSettings(dataFolder(data).notices).mail?.caFile);
  const pem = readFileSync(caFile, "utf8");
  const notices = await open(data);
  for (const separator of ["", " "]) {
    writeFileSync(caFile, pem.replaceAll("\n", separator));
    assert.equal(await problemOf(notices), "");
  }
});
