// An officer and a senior officer, who have a registrar's account, try to take a title for an accomplice.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient, type MistakeCorrection } from "@attestry/core/client";
import { changeHash, encodeStep, orderHash } from "@attestry/core/register";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import {
  type Action,
  type Correction,
  evidence,
  openCorrectionOffice,
  people,
  type TestRecord,
} from "../../test-kit/correction-office.ts";
import * as example from "../../test-kit/mistakes.ts";
import { clientOf, type Person, tokenWith } from "../../test-kit/register.ts";

const { add, identify, keyedTitle, keylessTitle, mortgage, moveTo } = example;
const { officer, senior, owner, buyer, lender, judge, stranger: accomplice } = people;

const accompliceTitle: Action = {
  ...keyedTitle,
  row: { ...keyedTitle.row, holders: [{ name: "Mal Fox", key: accomplice.party, share: [1, 1] }] },
};
const saleTo = (taker: Person): Action => ({ step: "transfer", change: [moveTo(taker)] });
const toFox: MistakeCorrection["holders"] = [{ name: "Mal Fox", share: [1, 1] }];

test("two dishonest officials", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const office = await openCorrectionOffice(t, ["land"], { data });
  const { server, anybody } = office;
  const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });

  /** A title after these steps, and the number of the last one. */
  async function titleAfter(...actions: readonly Action[]): Promise<[TestRecord, number]> {
    const record = await office.open("land", ...actions);
    return [record, (await record.read()).steps.at(-1)?.application ?? 0];
  }

  /** The three sign all that they can. */
  async function attempt({ number }: TestRecord, correction: Correction) {
    const request = { reason: "A typing error.", documents: [evidence], ...correction };
    let state = await registrar.correctMistake("land", number, request);
    for (const person of [officer, senior, accomplice])
      if (state.state !== "registered" && state.state !== "refused")
        state = await office.approve("land", state, person);
    return state;
  }

  async function checkWaitsFor(record: TestRecord, correction: Correction, who: Person | "order"): Promise<void> {
    const before = await record.describe();
    const { state, application, missing = [] } = await attempt(record, correction);

    assert.equal(state, "waiting");
    assert.ok(
      missing.some(({ as, party }) => (who === "order" ? as === who : party === who.party)),
      JSON.stringify(missing),
    );
    assert.deepEqual(await record.describe(), before);
    await registrar.refuse("land", application, "Nobody consents.");
  }

  async function checkNotReopened(record: TestRecord, application: number): Promise<void> {
    const outcome = await attempt(record, { application, cancel: true }).then(JSON.stringify, String);

    assert.equal((await record.read()).state, "closed");
    assert.match(outcome, /Cancel the first entry of that record first|The land is in/);
  }

  await t.test("an owner with a key keeps the title, its shares and the name on it", async () => {
    const [title, application] = await titleAfter(keyedTitle);
    const half = [
      { party: owner.party, share: [1, 2] },
      { name: "Mal Fox", share: [1, 2] },
    ] as const;

    for (const correction of [
      { holders: toFox },
      { holders: half },
      { names: { [owner.party]: "Mal Fox" } },
      { cancel: true },
    ])
      await checkWaitsFor(title, { application, ...correction }, owner);
  });

  await t.test("an owner with a key keeps the parcel", async () => {
    const [title, application] = await titleAfter(keyedTitle);
    await checkWaitsFor(title, { application, parcels: [{ number: "Swamp" }] }, owner);

    const [other, entry] = await titleAfter(accompliceTitle);
    const before = await other.describe();
    const outcome = await attempt(other, { application: entry, parcels: (await title.read()).parcels }).then(
      JSON.stringify,
      String,
    );
    assert.match(outcome, /PARCEL|two open titles/);
    assert.deepEqual(await other.describe(), before);
  });

  await t.test("no key that is new to a title is among its corrected holders", async () => {
    const [title, application] = await titleAfter(keylessTitle);
    const holders = [{ party: accomplice.party, share: [1, 1] }] as const;

    await assert.rejects(attempt(title, { application, holders }), /one of the present holders, or have a name/);
  });

  await t.test("a co-owner with a key gets no share of somebody without one", async () => {
    const holders = [
      { name: "Bo Varga", share: [1, 2] },
      { name: "Mal Fox", key: accomplice.party, share: [1, 2] },
    ] as const;
    const [title, application] = await titleAfter({ ...keyedTitle, row: { holders } });

    await checkWaitsFor(title, { application, holders: [{ party: accomplice.party, share: [1, 1] }] }, "order");
  });

  await t.test("owners with keys decide whether the survivor takes all", async () => {
    for (const joint of [undefined, 1]) {
      const [title, application] = await titleAfter(example.halfTitle(joint));
      const holders = [owner, buyer].map(({ party }) => ({
        party,
        share: [1, 2] as const,
        ...(!joint && { joint: 1 }),
      }));
      await checkWaitsFor(title, { application, holders }, owner);
    }
  });

  const cancellations: Record<string, readonly [Person | "order", ...Action[]]> = {
    "an identification": [owner, keylessTitle, identify(owner)],
    "a key's replacement": [owner, accompliceTitle, { step: "replace-key", by: owner, change: [moveTo(owner)] }],
    "a sale": [owner, accompliceTitle, saleTo(owner)],
    "a sale to somebody without a key": [
      "order",
      accompliceTitle,
      { step: "dealing-on-paper", change: [moveTo("Bo Varga")] },
    ],
    "a mortgage": [lender, accompliceTitle, mortgage],
    "a discharge": [owner, keyedTitle, { step: "charge", change: [add("mortgage", accomplice)] }, example.discharge],
    "a restriction": [lender, accompliceTitle, { step: "restrict", change: [add("restriction", lender)] }],
    "a freeze": ["order", accompliceTitle, example.freeze],
    "a court's transfer": ["order", keylessTitle, { step: "carry-out-order", change: [moveTo("Ed Lund")] }],
  };
  for (const [name, [who, ...actions]] of Object.entries(cancellations))
    await t.test(`they cannot cancel ${name}`, async () => {
      const [title, application] = await titleAfter(...actions);
      await checkWaitsFor(title, { application, cancel: true }, who);
    });

  await t.test("they cannot cancel the cancellation of a sale", async () => {
    const [title, application] = await titleAfter(keyedTitle, saleTo(accomplice));
    await checkWaitsFor(title, { application: await title.cancel(application), cancel: true }, owner);
  });

  await t.test("they cannot cancel a cancellation that a court has approved", async () => {
    const [title, application] = await titleAfter(keylessTitle, {
      step: "carry-out-order",
      change: [moveTo("Mal Fox")],
    });
    await checkWaitsFor(title, { application: await title.cancel(application), cancel: true }, "order");
  });

  await t.test("they cannot cancel a step in which a court has stood in for the owner", async () => {
    const [title] = await titleAfter(keylessTitle);
    const lodged = await title.lodge({ step: "correct", change: [moveTo("Ed Lund")] });
    const { application } = await office.approve("land", lodged, judge, officer, senior);
    await checkWaitsFor(title, { application, cancel: true }, "order");
  });

  await t.test("they cannot reopen a title whose land has been divided again and sold", async () => {
    const [title, application] = await titleAfter(accompliceTitle, {
      step: "split",
      change: [example.divideInto("a")],
    });
    const successor = office.recordAt("land", `${title.number}a`);
    for (const action of [saleTo(owner), example.split]) await successor.take(action);

    await checkNotReopened(title, application);
  });

  await t.test("they cannot reopen a part of a title whose division was canceled", async () => {
    const [title, application] = await titleAfter(accompliceTitle, {
      step: "split",
      change: [example.divideInto("a")],
    });
    const successor = office.recordAt("land", `${title.number}a`);
    const cancellation = await successor.cancel(application);
    await title.cancel(application);
    await title.take(saleTo(owner));

    await checkNotReopened(successor, cancellation);
  });

  await t.test("they cannot reopen a canceled title whose land has another title, divided or not", async () => {
    const [title, application] = await titleAfter(accompliceTitle);
    const cancellation = await title.cancel(application);
    const [rightTitle] = await titleAfter({
      ...keyedTitle,
      row: { ...keyedTitle.row, parcels: (await title.read()).parcels },
    });

    await checkNotReopened(title, cancellation);
    await rightTitle.take(example.split);
    await checkNotReopened(title, cancellation);
  });

  await t.test("they cannot write the step themselves, or pass it off as a court's order", async () => {
    const [title] = await titleAfter(keylessTitle);
    const { holders, version, rules } = await title.read();
    const from = { party: holders[0]?.party ?? "" };
    const change = [{ verb: "move", from, to: { party: accomplice.party }, share: [1, 1] }] as const;
    const name = "correct-mistake by name";
    await assert.rejects(title.lodge({ step: name, by: accomplice, change }), { code: "MALFORMED_STEP" });

    const about = { register: "land", rules, record: title.number, version, name, change, instruments: [] };
    const steps = [{ step: encodeStep({ ...about, applicant: accomplice.party, at: { number: 0, time: 0 } }) }];
    const order = { number: "1", register: "land", records: [title.number], changes: [changeHash(change)], lifts: [] };
    for (const [signer, code] of [
      [senior, "POLICY_FORBIDDEN"],
      [judge, "MALFORMED_STEP"],
    ] as const)
      await assert.rejects(
        registrar.order("land", { order, steps, approvals: [await signer.sign(orderHash(order))] }),
        { code },
      );
    await assert.rejects(registrar.proposeOfficials("land", { court: [accomplice.party] }), {
      code: "POLICY_FORBIDDEN",
    });
  });

  await t.test(
    "an owner without a key keeps the title during a notice period, and its followers are told",
    async () => {
      const [title, application] = await titleAfter(keylessTitle);
      const before = await title.describe();
      const names = { [(await title.read()).holders[0]?.party ?? ""]: "Mal Fox" };

      for (const correction of [{ names }, { holders: toFox }, { cancel: true }]) {
        const filed = await attempt(title, { application, ...correction });
        const news = await anybody.news("land", { record: title.number });
        const events = news.filter((item) => item.application === filed.application);
        assert.deepEqual([filed.reason, events.map(({ type }) => type)], ["NOTICE", ["lodged"]]);
        assert.deepEqual(await title.describe(), before);
        await registrar.refuse("land", filed.application, "The owner objects.");
      }
    },
  );

  await t.test("the owner and a follower get mail about a correction that needs no consent", async () => {
    const [title, application] = await titleAfter(keyedTitle);
    await clientOf(server, owner).followByMail("land", "owner@example.org");
    await anybody.followByMail("land", "follower@example.org", "en", title.number);
    const addresses = ["owner@example.org", "follower@example.org"];
    for (const address of addresses)
      await anybody.confirmMail(/#confirm=(\S+)/.exec((await smtp.mailTo(address, /#confirm=/)).body)?.[1] ?? "");

    const filed = await attempt(title, { application, fields: { place: "Mill Lane 8" } });
    assert.equal(filed.state, "registered");
    for (const address of addresses) await smtp.mailTo(address, new RegExp(`applications/${filed.application}\\b`));
  });

  await office.audit();
});
