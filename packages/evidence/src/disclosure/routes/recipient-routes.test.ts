// The recipient's routes: what each one needs, what ends them, and that the agency cannot watch them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createDisclosureRecipientClient } from "@attestry/core/internal/disclosure";
import { newMember } from "../../../../notary/test-kit/access/staff.ts";
import { listen, stopServer } from "../../../../platform/src/http/listen.ts";
import { createApp } from "../../../../server/src/app/app.ts";
import { recordLog } from "../../../../server/test-kit/bare-features.ts";
import { codeOf } from "../../../../server/test-kit/http/vault.ts";
import { holderOf, type Recipient } from "../../../test-kit/disclosure.ts";
import { custodian, openDisclosureFixture, sampleArchive } from "../../../test-kit/disclosure-fixture.ts";
import type { Disclosure } from "../disclosure-collections.ts";
import { createDisclosureService } from "../disclosure-service.ts";
import { createDisclosures } from "../disclosures.ts";
import { buildArchive } from "../package/archive.ts";
import { disclosureLinkOf } from "../recipient-mails.ts";

const ana = custodian("Ana");
const wrongSignIn = { code: "POLICY_SIGN_IN" };

/** Every request of a recipient. The last three need the pass. */
const requests: Record<string, (recipient: Recipient) => Promise<unknown>> = {
  link: (recipient) => recipient.readLink(),
  code: (recipient) => recipient.sendCode(),
  session: (recipient) => recipient.signIn("ticket", "code"),
  passkey: (recipient) => recipient.signInWithPasskey(recipient.member.sign, true),
  receipt: (recipient) => recipient.confirmReceipt(),
  contents: (recipient) => recipient.readContents(),
  package: (recipient) => recipient.readFile({ path: "", offset: 0, size: 1 }),
};

test("the recipient's routes", async (t) => {
  const { deps, mailsTo, store, custody, addRow } = await openDisclosureFixture(t);
  const { notary, access, vault } = deps;
  const disclosureService = createDisclosureService(deps);
  t.after(disclosureService.close);
  const { disclosures, archiveStore } = disclosureService;
  const [{ logger, lines }, securityEvents] = [recordLog(), [] as unknown[]];
  const securityLog = { write: (event: unknown) => void securityEvents.push(event), failedLineCount: 0, close() {} };
  const app = await createApp({ notary, access, disclosureService, logger, securityLog });
  const url = await listen(app, "127.0.0.1", 0);
  t.after(() => stopServer(app, 0));

  /** A disclosure of a new object, and somebody who has its link. */
  async function disclose(members: Partial<Disclosure> = {}) {
    const { id: object, size } = await store();
    const row = await addRow({ exhibits: object, objects: object, ...members });
    const archive = buildArchive(sampleArchive(row.id), [{ path: "video.mp4", object, size, checksum: 0 }]);
    await archiveStore.put("disclosure", archive, row.expires_at);
    const link = disclosureLinkOf(deps, row);
    return { row, link, archive, counsel: holderOf(url, link) };
  }
  async function enterByCode(recipient: Recipient, { address }: Disclosure): Promise<void> {
    const ticket = await recipient.sendCode();
    await recipient.signIn(ticket, /\d{8}/.exec(String(mailsTo(address).at(-1)?.paragraphs))?.[0] ?? "");
  }
  async function discloseAndEnter() {
    const made = await disclose();
    await enterByCode(made.counsel, made.row);
    return made;
  }
  const post = (path: string, body: object, headers = {}) =>
    fetch(`${url}/receive/${path}`, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify(body),
    });

  await t.test("show the holder of a link only the agency and a hint at the address", async () => {
    const { counsel } = await disclose({ address: "counsel@defense.example" });
    assert.deepEqual(await counsel.readLink(), {
      agency: "County Recorder",
      isIn: false,
      address: "c…@defense.example",
    });
    const handed = await disclose({ address: null });
    assert.deepEqual(await handed.counsel.readLink(), { agency: "County Recorder", isIn: false });
  });

  await t.test(
    "give neither files nor a receipt for the link alone, a wrong code, or another link's pass",
    async () => {
      const [{ row, link }, other] = [await disclose(), await discloseAndEnter()];
      const thief = holderOf(url, link, other.counsel.member);
      const { browser } = thief.member;
      for (const [name, { value }] of [...browser.cookies(url)])
        browser.setCookie(url, name.replace(other.row.id, row.id), value);
      await assert.rejects(thief.signIn(await thief.sendCode(), "12345678"), wrongSignIn);
      for (const [name, request] of Object.entries(requests).slice(-3))
        await assert.rejects(request(thief), { code: "POLICY_UNAUTHORISED" }, name);
      assert.deepEqual([(await thief.readLink()).isIn, await custody(row.objects)], [false, []]);
    },
  );

  await t.test("refuse a wrong secret, even from a browser that has the pass", async () => {
    const { row, link, counsel } = await discloseAndEnter();
    const guesser = holderOf(url, link.replace(/.{8}$/, "AAAAAAAA"), counsel.member);
    for (const [name, request] of Object.entries(requests).slice(0, -2))
      await assert.rejects(request(guesser), { code: "NOT_FOUND" }, name);
    assert.deepEqual([mailsTo(row.address).length, await custody(row.objects)], [1, []]);
  });

  await t.test("refuse another site's page", async () => {
    const { row, link } = await disclose();
    for (const act of ["link", "code", "challenge", "receipt"])
      for (const headers of [{ origin: "https://evil.example" }, { "sec-fetch-site": "cross-site" }])
        assert.equal(
          await codeOf(await post(`${row.id}/${act}`, { secret: link.slice(-43) }, headers)),
          "POLICY_CROSS_SITE",
        );
    assert.deepEqual(mailsTo(row.address), []);
  });

  await t.test("all refuse a recipient who was let in, once the disclosure is withdrawn", async () => {
    const { row, counsel } = await discloseAndEnter();
    assert.equal((await counsel.readLink()).isIn, true);
    await disclosures.withdraw(ana, row.id);
    for (const [name, request] of Object.entries(requests))
      await assert.rejects(request(counsel), { code: "NOT_FOUND" }, name);
  });

  await t.test("record a receipt once, in the recipient's name", async () => {
    const { row, counsel } = await discloseAndEnter();
    assert.deepEqual([await counsel.confirmReceipt(), await counsel.confirmReceipt()], [deps.now(), deps.now()]);
    assert.deepEqual(await custody(row.objects), ["delivered by Ana", "received by D. Counsel"]);
  });

  await t.test("add a passkey to a mailed link only after a code", async () => {
    const { row, link, counsel } = await disclose();
    const thief = holderOf(url, link);
    await assert.rejects(thief.signInWithPasskey(thief.member.sign, true), wrongSignIn);
    await enterByCode(counsel, row);
    await counsel.signInWithPasskey(counsel.member.sign, true);
    const later = holderOf(url, link);
    await later.signInWithPasskey(counsel.member.sign, false);
    assert.deepEqual([(await later.readLink()).isIn, (await thief.readLink()).isIn], [true, false]);
    assert.deepEqual([...later.member.browser.cookies(url).keys()], [`attestry-received-${row.id}`]);
  });

  await t.test("give a link that was handed over to the first single passkey that claims it", async () => {
    const { link, counsel } = await disclose({ address: null });
    const other = holderOf(url, link);
    await assert.rejects(other.signInWithPasskey(other.member.sign, false), wrongSignIn);
    const signTwice: typeof other.member.sign = async (...args) => [
      ...(await other.member.sign(...args)),
      ...(await newMember(url).sign(...args)),
    ];
    await assert.rejects(other.signInWithPasskey(signTwice, true), wrongSignIn);
    await counsel.signInWithPasskey(counsel.member.sign, true);
    await assert.rejects(other.signInWithPasskey(other.member.sign, true), wrongSignIn);
  });

  await t.test("refuse a passkey's answer from a browser that did not get the challenge", async () => {
    const { link, counsel } = await disclose({ address: null });
    const withoutCookies = createDisclosureRecipientClient({ url }, new URL(link).hash.slice(1));
    await assert.rejects(withoutCookies.signInWithPasskey(counsel.member.sign, true), wrongSignIn);
  });

  await t.test("do not show the vault's ids, and let no browser keep or run a file", async () => {
    const { row, counsel } = await discloseAndEnter();
    assert.ok(!JSON.stringify(await counsel.readContents()).includes(row.objects));
    const download = await counsel.download();
    await download.bytes();
    const names = ["cache-control", "content-disposition", "content-security-policy", "x-content-type-options"];
    assert.deepEqual(
      names.map((name) => download.headers.get(name)),
      ["no-store", 'attachment; filename="evidence.zip"', "default-src 'none'; sandbox", "nosniff"],
    );
  });

  await t.test("read nothing for a HEAD request", async (t) => {
    const { archive, counsel } = await discloseAndEnter();
    const read = t.mock.method(vault, "readWithoutLogging");
    const { headers } = await counsel.member.fetch(url + counsel.packagePath, { method: "HEAD" });
    assert.deepEqual([headers.get("content-length"), read.mock.callCount()], [String(archive.size), 0]);
  });

  await t.test("say so if the package is lost", async () => {
    const { row, counsel } = await discloseAndEnter();
    await archiveStore.remove(row.id);
    await assert.rejects(counsel.readContents(), { code: "UNAVAILABLE_MISMATCH" });
  });

  const interruptions: [string, (row: Disclosure) => Promise<unknown>, number, boolean][] = [
    ["break off a download that is withdrawn", ({ id }) => disclosures.withdraw(ana, id), 0, false],
    [
      "break off a download within a second if another notary withdraws it",
      ({ id }) => createDisclosures(deps, archiveStore).withdraw(ana, id),
      1000,
      false,
    ],
    ["complete a download that is still open after a second", async () => {}, 1000, true],
  ];
  for (const [name, interrupt, elapsedMs, isWhole] of interruptions)
    await t.test(name, async (t) => {
      const { row, counsel } = await discloseAndEnter();
      const realNow = performance.now.bind(performance);
      const { readWithoutLogging } = vault;
      t.mock.method(vault, "readWithoutLogging", async function* (...args: Parameters<typeof readWithoutLogging>) {
        await interrupt(row);
        t.mock.method(performance, "now", () => realNow() + elapsedMs);
        yield* readWithoutLogging(...args);
      });
      const download = counsel.download().then((response) => response.bytes());
      await (isWhole ? download : assert.rejects(download, TypeError));
    });

  await t.test("leave no trace in the notary's logs and metrics", async () => {
    const { row, link, counsel } = await disclose();
    const traces = async () => [securityEvents.length, await notary.metrics.refusals.get()];
    const before = structuredClone(await traces());
    await assert.rejects(counsel.readContents(), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(counsel.signIn("ticket", "code"), wrongSignIn);
    assert.ok((await post(`${row.id}/link`, { secret: link.slice(-43) }, { authorization: "Bearer unknown" })).ok);
    await enterByCode(counsel, row);
    await (await counsel.download()).bytes();
    assert.deepEqual(structuredClone(await traces()), before);
    assert.deepEqual(await custody(row.objects), []);
    assert.doesNotMatch(lines.join(), /receive/);
    assert.match(lines.join(), /\/v1\/session/, "other requests are logged");
  });
});
