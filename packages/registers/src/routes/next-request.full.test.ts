// What one request has changed in a register, the next one shows. These are the routes whose other stories need a browser,
// or look into the data folder. This story uses only HTTP, so `three-notaries.full.test.ts` can run it too.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, createNotaryClient, createRegisterClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { type Mail, startMailServer } from "../../../notary/test-kit/mail.ts";
import { askThrice, contactOf, textOf } from "../../../server/test-kit/cluster/ask.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { officeAt, startInstruments } from "../../test-kit/counter.ts";
import { clientOf, createPerson, fillOffices } from "../../test-kit/register.ts";

test("the next request to a register", async (t) => {
  const [data, mail] = [temporaryFolder(t), await startMailServer(t)];
  mail.configure(data, { alerts: true });
  const server = await startVaultServer(t, { data });
  const admin = createRegisterClient(contactOf(server));
  const { clerk, anybody, record } = officeAt(server.url, await startInstruments(server));
  const items = [{ label: "Recording", for: ["record" as const], amount: 1000, waivedBy: ["county"] }];
  const fees = { currency: "USD", items, exemptions: { county: "The county" } };
  const { version = 0 } = await admin.profile("instruments");
  await createCounterClient("instruments", contactOf(server)).changeTerms({ version, fees, access: {} });
  const { number } = await record(testPdf("Deed"), "deed", "OAK, BEN", "ELM, ADA");
  const path = `/v1/registers/instruments/records/${number}`;

  await t.test("an instrument's new scan and fee are listed, and its image is public once released", async () => {
    const exemptions = [{ name: "county", reason: "The county's own deed" }];
    const versionOf = async () => (await admin.record("instruments", number)).version;
    const { scan } = await clerk.storeScan(testPdf("Deed, unfolded"));
    await clerk.rescan(number, { version: await versionOf(), note: "Folded", scan });
    await clerk.correctFee(number, { version: await versionOf(), note: "Exempt", exemptions });
    assert.equal((await askThrice(() => clerk.versions(number))).versions.length, 3);
    await clerk.shield(number, { version: await versionOf(), isWithheld: true });
    await clerk.release(number, { version: await versionOf() });
    assert.match(await textOf(server.fetch(`${path}/pages/1`)), /PNG/);
    assert.deepEqual(await askThrice(() => anybody.lostNumbers("instruments")), []);
  });

  await t.test("somebody who was appointed to one office is in its rules", async () => {
    const { party } = createPerson();
    await admin.appoint("births", "officer", [party]);
    assert.ok(JSON.stringify(await askThrice(() => anybody.rules("births"))).includes(party));
  });

  await t.test("an imported title is counted, found and followed", async () => {
    const holders = [{ name: "Ida Owner", share: [1, 1] as const }];
    await admin.importRecords("land", { records: [{ number: "1", holders, parcels: [{ number: "P-1" }] }] });
    assert.match(JSON.stringify(await askThrice(() => admin.unidentified("land", "Ida Owner"))), /Ida Owner/);
    await askThrice(() => admin.counts("land"));
    await askThrice(() => anybody.neighbours("land", "1"));
    await askThrice(() => anybody.parcelInstruments("land", "1"));
    await askThrice(() => admin.linkedFrom("land", "1"));
    assert.equal(await askThrice(() => admin.rulesUpdate("land")), undefined);
    for (const feed of ["feed.atom", "records/1/feed.atom"])
      assert.match(await textOf(server.fetch(`/v1/registers/land/${feed}`)), /<feed/);
    assert.ok(
      (await createNotaryClient(contactOf(server)).recordStatusProof({ register: "land", record: "1" })).length > 0,
    );
    await textOf(server.ask("POST", "/v1/registers/land/records/1/credentials", { body: {} }));
  });

  await t.test("a subscription by mail is confirmed, listed and ended", async () => {
    const [stage, owner, buyer] = [await fillOffices(server), createPerson(), createPerson()];
    await stage.ownTitle("2", owner);
    const sale: Change = { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] };
    const follower = clientOf(server, buyer);
    const tokenIn = ({ body }: Mail): string => /#(?:confirm|stop)=(\S+)/.exec(body)?.[1] ?? "";
    const countSubscriptions = () =>
      askThrice(async () => (await follower.mailSubscriptions("land")).subscriptions.length);
    await follower.followByMail("land", "ida@example.org");
    await anybody.confirmMail(tokenIn(await mail.mailTo("ida@example.org", /#confirm=/)));
    assert.equal(await countSubscriptions(), 1);
    await stage.apply({ record: "2", name: "transfer", change: [sale] }, owner);
    await anybody.stopMail(tokenIn(await mail.mailTo("ida@example.org", /#stop=/)));
    assert.equal(await countSubscriptions(), 0);
  });

  await t.test("a certificate is previewed", async () => {
    const { rules = "", profile = "" } = (await admin.templates()).find(({ name }) => name === "births") ?? {};
    assert.ok((await admin.previewCertificate({ rules, profile })).length > 0);
  });
});
