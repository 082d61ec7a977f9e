import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createNotaryClient, type NotaryStatus } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { issue, pem } from "../../../../core/test-kit/certificates.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { now, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { definitionByCode, runChecks } from "./finding.ts";
import { statusChecks } from "./status-checks.ts";

test("each warning and failure has advice", () => {
  for (const [code, { result, describe }] of Object.entries(definitionByCode))
    if (result === "warn" || result === "fail") assert.ok(describe({ names: ["a"], remedy: "b" })[1], code);
});

test("the certificates that are served and the client secrets are on the list, with their ends", async (t) => {
  const [data, start] = [temporaryFolder(t), now()];
  const certify = (fromDay: number, toDay: number) =>
    issue({
      subject: "CN=localhost",
      notBefore: start + fromDay * secondsPerDay,
      notAfter: start + toDay * secondsPerDay,
    });
  const toTls = ({ der, keys }: Awaited<ReturnType<typeof issue>>) => ({
    cert: pem(der),
    key: String(KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" })),
  });
  writeFileSync(join(data, "secret"), "s", { mode: 0o600 });
  const providers = [{ clientSecretExpires: "2020-01-01" }, { clientSecretExpires: "never" }, {}].map((end, index) => ({
    id: `p${index}`,
    label: "County",
    issuer: "http://127.0.0.1:1",
    clientId: "c",
    clientSecretFile: "secret",
    roleClaim: "groups",
    roles: { it: ["reader"] },
    ...end,
  }));
  writeFileSync(join(data, "portal.json"), JSON.stringify({ providers }));
  const tls = { ...toTls(await certify(-80, 10)), clientCa: pem((await certify(-80, -1)).der) };
  const server = await startTestServer(t, { data, tls, registers: [] });
  const codesOf = async (...names: string[]) =>
    (await server.checks.list()).filter(({ check }) => names.includes(check)).map(({ code }) => code);
  const expected = ["secret-expired", "secret-undated", "tls-expiring", "client-ca-expired"];
  assert.deepEqual(await codesOf("secrets", "tls", "client-ca"), expected);
  server.replaceTls(toTls(await certify(-60, 29)));
  assert.deepEqual(await codesOf("tls"), ["tls-valid"], "certbot renews it about now");
});

test("mail is green only once it was accepted, and only staff are told that it fails", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  const { url, token, fetch } = await startTestServer(t, { data, registers: [] });
  const access = createAccessClient({ url, token });
  async function read(): Promise<unknown[]> {
    const { code } = (await access.checks()).items.find(({ check }) => check === "notices") ?? {};
    const [own, anybodys] = [
      await createNotaryClient({ url, token }).status(),
      await createNotaryClient({ url }).status(),
    ];
    return [code, own.noticeAlarm, anybodys.noticeAlarm, anybodys.checkAlarm];
  }
  assert.deepEqual(await read(), ["notices-untried", undefined, undefined, undefined]);
  smtp.isDown = true;
  await access.sendTestNotice();
  assert.deepEqual(await read(), ["notices-stuck", true, undefined, true]);
  smtp.isDown = false;
  await access.sendTestNotice();
  assert.deepEqual(await read(), ["notices-on", undefined, undefined, undefined]);
  assert.equal((await fetch("/v1/checks")).status, 401);
});

test("mail is green only for the people on duty whom the settings name today", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  const start = () => startTestServer(t, { data, registers: [] });
  const sendTest = (to?: string) => createAccessClient({ url: server.url, token: server.token }).sendTestNotice(to);
  const readCode = async () => (await server.checks.list()).find(({ check }) => check === "notices")?.code;
  smtp.configure(data);
  let server = await start();
  await sendTest("citizen@example.org");
  assert.equal(await readCode(), "notices-untried");
  await sendTest();
  await server.close();
  server = await start();
  assert.equal(await readCode(), "notices-on");
  smtp.configure(data, { to: ["successor@example.gov"] });
  assert.equal(await readCode(), "notices-untried", "the running notary still writes to the one who left");
  await server.close();
  server = await start();
  assert.equal(await readCode(), "notices-untried");
  await sendTest();
  assert.equal(await readCode(), "notices-on");
});

test("while the agency's certificate is missing, no paper is issued unsigned, and no credential under another root", async (t) => {
  const { notary, fetch } = await startTestServer(t, { pdfProblem: "agency.key cannot be read." });
  await assert.rejects(notary.signPdf(new Uint8Array()), { code: "UNAVAILABLE_KEYS" });
  assert.match(await (await fetch("/wallet/root")).text(), /certificate is missing/);
});

test("witnesses and ledgers are green only if they were seen to work", async () => {
  const witness = { name: "w", url: "u", healthy: true, lastSize: 5, lastTime: "2030-01-10T00:00:00Z" };
  const ledger = { name: "l", kind: "ledger", finalSize: 5 };
  const status = {
    witnesses: [
      witness,
      { ...witness, lastTime: "2030-01-01T00:00:00Z" },
      { ...witness, healthy: false },
      { ...witness, healthy: false, code: "VERIFY_CONSISTENCY" },
    ],
    anchoring: {
      places: [
        { fundedDays: 14 },
        { fundedDays: 13 },
        { finalSize: 0 },
        { problem: "p", problemReason: "fee-ceiling", isOverdue: true },
        { problem: "p", problemReason: "rate-limit" },
        { problem: "p" },
        { problem: "p", isOverdue: true },
      ].map((change) => ({ ...ledger, ...change })),
    },
  } as unknown as NotaryStatus;
  const items = await runChecks(statusChecks, {
    status,
    now: Date.UTC(2030, 0, 11) / 1000,
    checkReady: async () => {},
  });
  assert.deepEqual(
    items.map(({ code }) => code),
    [
      ...["notary-ready", "witness-cosigns", "witness-idle", "witness-silent", "witness-forked"],
      ...[
        "anchors-final",
        "funds-low",
        "anchors-waiting",
        "fees-high",
        "ledger-rate-limit",
        "anchors-failing",
        "anchors-overdue",
      ],
    ],
  );
  assert.equal(items.at(-1)?.count, 5);
});
