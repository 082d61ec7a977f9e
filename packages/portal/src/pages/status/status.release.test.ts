import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { openSqliteAnchorStore } from "@attestry/ledger";
import { startWitness } from "../../../../notary/src/notary/witness/start-witness.ts";
import { tokenWith } from "../../../../registers/test-kit/register.ts";
import type { TestServer } from "../../../../server/test-kit/notary.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { edit } from "../../../../server/test-kit/tampering.ts";
import {
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
  tabTo,
} from "../../../test-kit/browser.ts";

/** A log that has grown for half an hour and was anchored. One witness cosigns, and the other is unreachable. */
async function startGrown(t: TestContext): Promise<TestServer> {
  const data = temporaryFolder(t);
  const { vkey, origin, heads } = await grow(t, data);
  await anchor(data, origin, heads);
  const witness = await startWitness({
    data: temporaryFolder(t),
    logs: [vkey],
    port: 0,
    name: "county.example.gov/w1",
  });
  t.after(() => witness.close());
  const gone = await startWitness({ data: temporaryFolder(t), logs: [vkey], port: 0, name: "university.example.edu" });
  await gone.close();
  const witnesses = [witness, gone].map((one) => ({
    url: one.url,
    verifierKeys: one.witness.verifierKeys.map(({ text }) => text),
  }));
  const server = await startPortal(t, { data, witnesses, witnessQuorum: 1 });
  await server.batch([await server.issuer.statement()]);
  return server;
}

interface Grown {
  readonly vkey: string;
  readonly origin: string;
  /** `time`: whole seconds of Unix time. */
  readonly heads: readonly { readonly size: number; readonly time: number }[];
}

async function grow(t: TestContext, data: string): Promise<Grown> {
  let time = Date.now() - 30 * 60_000;
  const server = await startPortal(t, { data, origin: "log.kent.example.gov", clock: () => time });
  const heads: Grown["heads"][number][] = [];
  for (let minute = 0; minute < 30; minute++) {
    const count = minute % 9 === 4 ? 0 : 1 + ((minute * 7) % 5);
    const issuedAt = Math.floor(time / 1000);
    const statements = Array.from({ length: count }, () => server.issuer.statement({ issuedAt }));
    if (count > 0) await server.batch(await Promise.all(statements));
    heads.push({ size: server.notary.status.head.size, time: issuedAt });
    time += 60_000;
  }
  const { origin, verifierKeys } = server.notary;
  await server.close();
  return { vkey: verifierKeys[0] ?? "", origin, heads };
}

/** Stores made-up anchors of a ledger and a time stamp authority: one for every second head, a few seconds after it. */
async function anchor(data: string, origin: string, heads: Grown["heads"]): Promise<void> {
  const store = openSqliteAnchorStore(data);
  const places = { "chain 1337 0x5FbDB2315678afecb367f032d93F642f64180aa3": 9, "tsa stamps.example.org/tsa": 2 };
  for (const [ledger, delay] of Object.entries(places)) {
    for (const [at, { size, time }] of heads.entries()) {
      if (at % 2 === 0) continue;
      const place = { block: 100 + at, id: `0x${at}`, time: time + delay + (at % 7) };
      const kind = ledger.startsWith("chain") ? ("ledger" as const) : ("authority" as const);
      const record = { ledger, kind, origin, size, rootHash: sha256(Uint8Array.of(at)), submittedAt: time * 1000 };
      await store.put({ ...record, state: "final", place, proof: new Uint8Array(1) });
    }
  }
  await store.close();
}

test("everybody sees the log's status, and the browser verifies signatures", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startGrown(t);
  const page = await openPage(t, `${server.url}/status`);
  assert.ok(page);
  await page.getByText("Valid", { exact: true }).waitFor();
  const size = String(server.notary.status.head.size);
  assert.equal(await page.locator(".figures dd").first().textContent(), size);
  await page.getByText("1 of 2").waitFor();
  await page.locator(".rows__one", { hasText: "county.example.gov/w1" }).getByText("Cosigned").waitFor();
  await page.locator(".rows__one", { hasText: "university.example.edu" }).getByText("Has not cosigned").waitFor();
  assert.equal(await page.locator(".plot__drawing").count(), 4);
  assert.match((await page.locator(".plot__drawing").last().getAttribute("aria-label")) ?? "", /0x5FbD…0aa3 \d+ sec/);
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "status-desktop");
  await page.locator(".plot summary").first().click();
  assert.ok((await page.locator(".plot table").first().locator("tbody tr").count()) > 10);
  await checkAccessibility(page);
  await server.batch([await server.issuer.statement()]);
  await page
    .locator(".figures dd", { hasText: String(Number(size) + 1) })
    .first()
    .waitFor();
});

test("the status page works in Spanish, on a phone, by keyboard alone, and its updates can be paused", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startGrown(t);
  const page = await openPage(t, `${server.url}/status?lang=es`, { width: "phone" });
  assert.ok(page);
  await page.getByText("Es válida").waitFor();
  await tabTo(page, ".live button");
  await page.keyboard.press("Enter");
  await page.getByText("Las actualizaciones están en pausa.").waitFor();
  const before = await page.locator(".figures dd").first().textContent();
  await server.batch([await server.issuer.statement()]);
  const asked: string[] = [];
  page.on("request", (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.startsWith("/v1/")) asked.push(pathname);
  });
  await tabTo(page, ".choice a[href*=day]");
  await page.keyboard.press("Enter");
  await page.locator(".choice [aria-current]", { hasText: "Último día" }).waitFor();
  assert.match(page.url(), /span=day/);
  assert.match(page.url(), /lang=es/);
  await page.locator(".plot__drawing").first().waitFor();
  assert.equal(await page.locator(".figures dd").first().textContent(), before);
  assert.deepEqual(asked, ["/v1/history"], "only the other period was asked for");
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "status-phone-es");
});

test("a log with invalid signatures, or an unreachable one, never looks healthy", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  await server.batch([await server.issuer.statement()]);
  const page = await openPage(t, server.url);
  assert.ok(page);
  await page.route("**/log/checkpoint", async (route) => {
    const response = await route.fetch();
    const text = await response.text();
    await route.fulfill({
      body: text.replace(/^(— \S+ .{10})(.)(.*)$/m, (_, head, one, rest) => `${head}${one === "A" ? "B" : "A"}${rest}`),
    });
  });
  await page.goto(`${server.url}/status`);
  await page.getByText("Not valid").waitFor();
  await screenshot(page, "status-forged");
  await page.route("**/v1/status", (route) => route.abort());
  await page.getByText("The system cannot be reached.").waitFor();
  await checkAccessibility(page);
});

test("an empty log shows no charts", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, `${server.url}/status?span=nonsense`);
  assert.ok(page);
  await page.getByText("Valid", { exact: true }).waitFor();
  await page.getByText("Nothing in this period.").first().waitFor();
  assert.equal(await page.locator(".plot__drawing").count(), 0);
  await page.getByText("No witness is set up to cosign this audit trail.").waitFor();
  await page.getByText("This audit trail is not anchored.").waitFor();
  await checkAccessibility(page);
});

test("anybody sees that data needs repair, and an administrator sees which data, in both languages", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  server.notary.state.mismatches.report({ part: "registers", kind: "record", register: "land", id: "<b>4711</b>" });
  const page = await openPage(t, `${server.url}/status`);
  assert.ok(page);
  await page.getByText("Stored data needs repair.").waitFor();
  assert.equal(await page.getByText("record <b>4711</b>").count(), 0);
  await page.goto(server.makePortalLink());
  await page.getByText("Differs from the audit trail: record <b>4711</b>").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "repair-notice");
  await page.getByRole("button", { name: "Español" }).click();
  await page.getByText("No concuerda con el historial de auditoría: inscripción <b>4711</b> en “land”").waitFor();
});

test("the page of a refused record says why, and does not call the notary unreachable", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const records = [{ number: "1", holders: [{ name: "A. Moreau", share: [1, 1] as const }] }];
  await createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") }).importRecords("land", {
    records,
  });
  edit(join(server.data, "registers.db"), "UPDATE records SET state = json_set(state, '$.holders', json('[]'))");
  const page = await openPage(t, `${server.url}/registers/land/records/1`);
  assert.ok(page);
  assert.match(await page.getByRole("alert").innerText(), /differs from the audit trail/);
  await page.goto(`${server.url}/registers/land/extracts/1?version=1`);
  assert.match(await page.getByRole("alert").first().innerText(), /differs from the audit trail/);
});
