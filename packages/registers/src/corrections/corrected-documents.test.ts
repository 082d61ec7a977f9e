// After a correction, a record's documents answer as if the mistake had not been made.

import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sealPdf, sha256 } from "@attestry/core";
import {
  createRegisterClient,
  createRegisterDataClient,
  createVaultClient,
  type MistakeCorrection,
} from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { noPdfText, paper, textOf } from "../../test-kit/counter.ts";
import { createPeople, populate } from "../../test-kit/county.ts";
import { caption, codeAddressOf, judgeAsOfficer, openCourt, register as orders } from "../../test-kit/court.ts";
import { clientOf, type Person, tokenWith } from "../../test-kit/register.ts";
import { vitalOfficeAt } from "../../test-kit/vital.ts";

const hashOfFile = (file: Uint8Array): string => encodeHex(sha256(file));

const needsText = { skip: noPdfText };

test("documents after a correction", async (t) => {
  const server = await startTestServer(t);
  const people = createPeople();
  const { officer, senior, clerk, judge, owner, lender, mother, stranger } = people;
  const office = vitalOfficeAt(server, people);
  const { admin, take } = office;
  await populate(office, people);
  const court = await openCourt(server, { judge, clerk });
  const today = new Date().toISOString().slice(0, 10);

  /** Corrects the record's last step of that name. */
  async function correct(register: string, number: string, step: string, values: Partial<MistakeCorrection>) {
    const mistaken = (await admin.record(register, number)).steps.findLast(({ name }) => name === step);
    const correction = { application: mistaken?.application ?? 0, reason: "A slip of the pen.", ...values };
    const { application } = await admin.correctMistake(register, number, correction);
    const thirdSigner = register === "births" ? judge : owner;
    for (const person of register === orders ? [judge, clerk] : [officer, senior, thirdSigner])
      if ((await admin.application(register, application)).state !== "registered")
        await office.approve(register, application, person);
    assert.equal((await admin.application(register, application)).state, "registered");
    return application;
  }
  const cancel = (register: string, number: string, step: string) => correct(register, number, step, { cancel: true });

  async function standingOf(exhibit: Uint8Array | URL): Promise<string> {
    const { standing } = await judgeAsOfficer(server, exhibit);
    return standing.state === "ended" ? `${standing.reason}${standing.isMistake ? " in error" : ""}` : standing.state;
  }
  const standingsOf = (original: Uint8Array, copy: Uint8Array) =>
    Promise.all([original, copy, codeAddressOf(copy)].map(standingOf));

  await t.test(
    "an order with a misspelled name stays in force and served, and shows the right name",
    needsText,
    async () => {
      const original = await court.enter("PO-1", { respondent: "Dale Vraga" });
      const code = codeAddressOf(await court.issueCopy("PO-1"));
      await court.take("PO-1", "serve", { change: [{ verb: "add", kind: "service" }] }, clerk);
      await correct(orders, "PO-1", "enter", { fields: { respondent: "Dale Varga" } });

      const { standing, behindSteps } = await judgeAsOfficer(server, code);
      const order = { service: "served", servedOn: today, correctedOn: today };
      assert.deepEqual(standing, { state: "in_force", order });
      assert.equal(behindSteps?.[0]?.caption?.find(({ name }) => name === "respondent")?.value, "Dale Varga");

      const newCopy = await court.issueCopy("PO-1");
      assert.match(textOf(newCopy), /Dale Varga/);
      for (const exhibit of [original, newCopy, codeAddressOf(newCopy)])
        assert.deepEqual((await judgeAsOfficer(server, exhibit)).standing, {
          state: "in_force",
          order: { service: "served", servedOn: today },
        });

      await correct(orders, "PO-1", "enter", { fields: { petitioner: "Marisol Quimby" } });
      assert.deepEqual((await judgeAsOfficer(server, newCopy)).standing, { state: "in_force", order });
    },
  );

  await t.test(
    "a judge's correction of the caption reaches earlier copies, but names nobody who was added",
    async () => {
      await court.enter("PO-8", { respondent: "Dale Vraga" });
      const code = codeAddressOf(await court.issueCopy("PO-8"));
      await court.take("PO-8", "serve", { change: [{ verb: "add", kind: "service" }] }, clerk);
      const readNames = async () => {
        const [step] = (await judgeAsOfficer(server, code)).behindSteps ?? [];
        return step?.caption
          ?.filter(({ name }) => ["petitioner", "respondent"].includes(name))
          .map(({ value }) => value);
      };

      await court.take("PO-8", "correct-slip", { set: { respondent: "Dale Varga" } });
      const order = { service: "served", servedOn: today, correctedOn: today };
      assert.deepEqual((await judgeAsOfficer(server, code)).standing, { state: "in_force", order });
      assert.deepEqual(await readNames(), [caption.petitioner, "Dale Varga"]);

      await court.take("PO-8", "vary", { set: { petitioner: "Marisol Quenby and Lia Qenby" } });
      await court.take("PO-8", "correct-slip", { set: { petitioner: "Marisol Quenby and Lia Quenby" } });
      assert.deepEqual(await readNames(), [caption.petitioner, "Dale Varga"]);
    },
  );

  await t.test("a canceled service, extension, stay or vacatur leaves no trace", needsText, async () => {
    const original = await court.enter("PO-2", { "last-day": "2090-01-01" });
    const { standing } = await judgeAsOfficer(server, original);
    const mistakes: Record<string, Parameters<typeof court.take>[2]> = {
      serve: { change: [{ verb: "add", kind: "service" }], set: { "served-on": today } },
      extend: { set: { "last-day": "2091-01-01" } },
      stay: { change: [{ verb: "add", kind: "stay" }] },
      "set-aside": { set: { effect: "vacated" } },
    };
    for (const [step, details] of Object.entries(mistakes)) {
      const document = await court.take("PO-2", step, details, step === "serve" ? clerk : judge);
      await cancel(orders, "PO-2", step);
      assert.deepEqual((await judgeAsOfficer(server, original)).standing, standing, step);
      assert.equal(await standingOf(document), "revoked in error", step);
    }

    const { pdf, proof } = await admin.extract(orders, "PO-2");
    assert.doesNotMatch(Buffer.from(proof).toString("latin1"), /slip of the pen/);
    assert.match(textOf(pdf), /Recorded in error, and canceled in version 3/);
    assert.doesNotMatch(textOf(pdf), /—|slip of the pen/);
  });

  await t.test("a canceled entry marks only the copies that were issued while it stood", async () => {
    const mistakes = { extend: { "last-day": "2091-01-01" }, "correct-slip": { respondent: "Dale Vraga" } };
    for (const [step, set] of Object.entries(mistakes)) {
      const original = await court.enter(step, { "last-day": "2090-01-01" });
      const copies = [await court.issueCopy(step)];
      await court.take(step, step, { set });
      copies.push(await admin.orderCopy(orders, step, "en", hashOfFile(original)));
      await cancel(orders, step, step);
      copies.push(await court.issueCopy(step));

      const days = await Array.fromAsync(copies, async (copy) => {
        const { behindSteps } = await judgeAsOfficer(server, codeAddressOf(copy));
        return behindSteps?.[0]?.order?.correctedOn;
      });
      assert.deepEqual(days, [undefined, today, undefined], step);
    }
  });

  await t.test("a canceled order was recorded in error, with all its documents", needsText, async () => {
    const original = await court.enter("PO-3");
    const amendment = await court.take("PO-3", "vary", { set: { judge: "Hon. Bo Lee" } });
    const copy = await court.issueCopy("PO-3");
    await cancel(orders, "PO-3", "enter");

    assert.deepEqual(new Set(await standingsOf(amendment, copy)), new Set(["revoked in error"]));
    assert.equal(await standingOf(original), "revoked in error");
    await assert.rejects(court.issueCopy("PO-3"), { message: /in error/ });
    const { pdf } = await admin.extract(orders, "PO-3");
    assert.match(textOf(pdf), /: Recorded in error/i);
    assert.equal(await standingOf(pdf), "closed in error");
  });

  await t.test("a wrong file is withdrawn from its order, and counts in its own", needsText, async () => {
    const [wrong, right] = [await court.enter("PO-4"), await paper("The right order")];
    const wrongCopy = await court.issueCopy("PO-4");
    const application = (await admin.record(orders, "PO-4")).steps[0]?.application ?? 0;
    const [{ object = "" } = {}] = await admin.documents(orders, application);
    const accountOf = async (...roles: Parameters<typeof tokenWith>[1][]) => ({
      url: server.url,
      token: await tokenWith(server, ...roles),
    });
    const registrar = await accountOf("registrar", "reader");
    const readStored = async () => Array.fromAsync(await createVaultClient(registrar).read(object, "A request"));
    await readStored();
    const correction = await correct(orders, "PO-4", "enter", { documents: [hashOfFile(right)] });
    await admin.addDocument(orders, correction, right, "order.pdf");

    const withdrawn = ["replaced in error", "replaced in error", "replaced in error"];
    assert.deepEqual(await standingsOf(wrong, wrongCopy), withdrawn);
    const rightCopy = await court.issueCopy("PO-4");
    assert.match(textOf(rightCopy), /The right order/);
    assert.deepEqual(await standingsOf(right, rightCopy), ["in_force", "in_force", "in_force"]);
    assert.equal((await judgeAsOfficer(server, right)).recordStanding?.isAncillary, undefined);

    const read = (client: typeof admin) => client.readDocument(orders, application, hashOfFile(wrong));
    await assert.rejects(admin.orderCopy(orders, "PO-4", "en", hashOfFile(wrong)), { message: /in error/ });
    await assert.rejects(read(createRegisterClient(registrar)), { code: "POLICY_FORBIDDEN" });
    await assert.rejects(read(clientOf(server, judge)), { code: "POLICY_FORBIDDEN" });
    assert.deepEqual(await read(createRegisterClient(await accountOf("auditor"))), new Uint8Array(wrong));
    await assert.rejects(readStored(), { code: "NOT_FOUND" });

    await court.take("PO-5", "enter", { change: [{ verb: "open", holders: [] }], set: caption, document: wrong });
    assert.deepEqual(await standingsOf(wrong, wrongCopy), ["in_force", ...withdrawn.slice(1)]);
    assert.equal((await judgeAsOfficer(server, wrong)).behindSteps?.length, 1);
  });

  await t.test("a copy of a wrong file stays withdrawn although another register has that file", async () => {
    const [deed, right] = [await court.enter("PO-6"), await paper("The order, and not a deed")];
    const wrongCopy = await court.issueCopy("PO-6");
    await correct(orders, "PO-6", "enter", { documents: [hashOfFile(right)] });
    const change: Change[] = [{ verb: "add", kind: "mortgage", party: lender.party, amount: 5, currency: "USD" }];
    await take({ about: ["land", "1", "charge"], change, instrument: hashOfFile(deed) }, owner, officer);

    assert.deepEqual(await standingsOf(deed, wrongCopy), ["in_force", "replaced in error", "replaced in error"]);
  });

  await t.test("a canceled order's document is withdrawn although it has a seal of its own", async () => {
    const pages = await paper("A notarized order");
    const claims = { subject: "order", digest: sha256(pages), issuedAt: Math.floor(Date.now() / 1000) };
    const { outcomes } = await server.notary.register([await server.issuer.statement(claims)], { isSignedHere: true });
    assert.ok(outcomes[0] !== undefined && "index" in outcomes[0]);
    const document = sealPdf(pages, await server.notary.proofFile(outcomes[0].index));
    await court.take("PO-7", "enter", { change: [{ verb: "open", holders: [] }], set: caption, document });
    assert.equal(await standingOf(document), "in_force");

    await cancel(orders, "PO-7", "enter");
    assert.equal(await standingOf(document), "revoked in error");
  });

  await t.test("a mortgage's deed follows its entry through a canceled discharge", async () => {
    const [deed, release] = [await paper("Mortgage"), await paper("Release")];
    const change: Change[] = [{ verb: "add", kind: "mortgage", party: lender.party, amount: 5, currency: "USD" }];
    await take({ about: ["land", "1", "charge"], change, instrument: hashOfFile(deed) }, owner, officer);
    async function discharge(instrument = "2".repeat(64)): Promise<void> {
      const change = (await admin.record("land", "1")).entries.map(({ id }): Change => ({ verb: "end", entry: id }));
      await take({ about: ["land", "1", "discharge"], change, instrument }, lender, officer);
    }

    await discharge(hashOfFile(release));
    await cancel("land", "1", "discharge");
    assert.deepEqual([await standingOf(deed), await standingOf(release)], ["in_force", "revoked in error"]);
    await discharge();
    assert.equal(await standingOf(deed), "released");
  });

  await t.test("only the certificates that rest on a canceled right or order end", async () => {
    async function orderCertificate(person: Person): Promise<Uint8Array> {
      await take({ about: ["births", "B1", "certify"] }, person, officer);
      return admin.certificate("births", "B1");
    }
    await take(
      { about: ["births", "B1", "entitle"], change: [{ verb: "add", kind: "entitled", party: stranger.party }] },
      clerk,
    );
    const certificates = [await orderCertificate(stranger), await orderCertificate(mother), await office.certify("B1")];
    const isCurrent = () =>
      Promise.all(certificates.map(async (pdf) => (await judgeAsOfficer(server, pdf)).verdict === "verified"));

    await cancel("births", "B1", "entitle");
    assert.deepEqual(await isCurrent(), [false, true, true]);
    await cancel("births", "B1", "certify-on-paper");
    assert.deepEqual(await isCurrent(), [false, true, false]);
  });

  await t.test("a corrected name is found and exported, and the reason is no field", async () => {
    await correct("births", "B2", "take-over", { fields: { name: "Imogen Varga" } });

    assert.match(JSON.stringify(await admin.search("births", "Imogen")), /"B2"/);
    const exported = JSON.stringify(
      await createRegisterDataClient({ url: server.url, token: server.token }).exportRecords("births"),
    );
    assert.match(exported, /Imogen Varga/);
    assert.doesNotMatch(exported, /slip of the pen/);
  });

  await t.test("a corrected birth can be adopted, and a canceled opening no longer opens its original", async () => {
    await office.adopt("B2", { name: "Eva Lund" });
    const { application } = await take({ about: ["births", "B2", "open-original"] }, judge);
    const readOpening = async () => JSON.stringify(await clientOf(server, judge).application("births", application));
    assert.match(await readOpening(), /Imogen Varga/);
    assert.doesNotMatch(await readOpening(), /slip of the pen/);

    await cancel("births", "B2", "change");
    assert.doesNotMatch(await readOpening(), /Imogen Varga/);
  });
});
