// Two sales of one title: one succeeds and the other becomes impossible, even if the notary is interrupted.

import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import { type Change, encodeStep, recordSubject, writeApproval } from "@attestry/core/register";
import { pino } from "pino";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createPerson, hashOf, type Person, startRegister } from "../../test-kit/register.ts";
import { openRegisters } from "../open-registers.ts";
import { anonymousViewer as publicViewer } from "../records/audience/viewer.ts";

const give = (from: string, to: Person): Change[] => [
  { verb: "move", from: { party: from }, to: { party: to.party }, share: [1, 1] },
];

test("when the last approvals of two sales arrive at the same moment, the earlier one is registered", async (t) => {
  const { anybody, officer, apply, approve, ownTitle } = await startRegister(t);
  const [owner, first, second] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const sell = (buyer: Person): Promise<ApplicationState> =>
    apply({ record: "1", name: "transfer", change: give(owner.party, buyer) }, owner, buyer);
  const sales = [await sell(first), await sell(second)] as const;
  await Promise.allSettled([approve(sales[1], officer), approve(sales[0], officer)]);
  assert.equal((await anybody.record("land", "1")).holders[0]?.party, first.party);
  const told = await anybody.application("land", sales[1].application);
  assert.deepEqual([told.state, told.reason], ["waiting", "IMPOSSIBLE"]);
});

test("a buyer who signs alone does not keep the owner from selling to somebody else", async (t) => {
  const { apply, approve, officer, ownTitle } = await startRegister(t);
  const [owner, first, second] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const alone = await apply({ record: "1", name: "transfer", change: give(owner.party, first) }, first);
  assert.equal(alone.state, "waiting");
  const sale = await apply({ record: "1", name: "transfer", change: give(owner.party, second) }, owner, second);
  assert.equal(sale.reason, "APPROVALS");
  await approve(alone, owner); // from now on this application has priority
  assert.equal((await approve(sale, officer)).reason, "EARLIER");
});

test("strangers' signatures on an application do not prevent others from signing", async (t) => {
  const { apply, approve, officer, ownTitle } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const sale = await apply({ record: "1", name: "transfer", change: give(owner.party, buyer) }, owner);
  await approve(sale, ...Array.from({ length: 64 }, createPerson));
  assert.equal((await approve(sale, buyer, officer)).state, "registered");
});

/** With `heard`, the log accepts the entry but its answer is lost. Without it, the request never reaches the log. */
for (const heard of [false, true]) {
  test(`a sale that was interrupted ${heard ? "after" : "before"} the log accepted it is registered once, and announced once`, async (t) => {
    const data = temporaryFolder(t);
    const folder = dataFolder(data);
    const now = () => Math.floor(Date.now() / 1000);
    const notary = await createNotary({ data, origin: "log.example.gov/1" });
    const own = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
    let isCut = false;
    const issuer: typeof own = {
      ...own,
      async submitAll(statements) {
        if (!isCut) return own.submitAll(statements);
        if (heard) await own.submitAll(statements);
        throw new AttestryError("UNAVAILABLE_STORAGE");
      },
    };
    const logger = pino({ level: "silent" });
    const registers = await openRegisters({ folder, notary, issuer, now, logger });
    const [owner, buyer, rival, officer, senior, clerk] = [
      createPerson(),
      createPerson(),
      createPerson(),
      createPerson(),
      createPerson(),
      createPerson(),
    ];
    const settled = async (): Promise<void> => {};
    await registers.proposeOfficials(
      "land",
      { officer: [officer.party], senior: [senior.party], clerk: [clerk.party] },
      settled,
    );
    await registers.importRecords("land", { records: [{ number: "1", holders: [{ name: "A", share: [1, 1] }] }] });
    const approve = async (state: ApplicationState, who: Person): Promise<ApplicationState> =>
      registers.approve("land", state.application, writeApproval(await who.sign(hashOf(state))));
    const apply = async (name: string, change: Change[], people: readonly Person[]): Promise<ApplicationState> => {
      const { version } = await registers.getRecord("land", "1", publicViewer);
      const about = { register: "land", rules: registers.getRules("land").hash, record: "1", version, name, change };
      const by = { instruments: ["1".repeat(64)], applicant: people[0]?.party ?? "", at: { number: 0, time: 0 } };
      let state: ApplicationState = await registers.lodge("land", encodeStep({ ...about, ...by }), []);
      for (const who of people) state = await approve(state, who);
      return state;
    };
    const [holder] = (await registers.getRecord("land", "1", publicViewer)).holders;
    await apply("identify", give(holder?.party ?? "", owner), [owner, clerk, officer, senior]);
    const sale = await apply("transfer", give(owner.party, buyer), [owner, buyer]);
    const other = await apply("transfer", give(owner.party, rival), [owner, rival]);
    isCut = true;
    await assert.rejects(approve(sale, officer), { code: "UNAVAILABLE_STORAGE" });
    await registers.close();

    const again = await openRegisters({ folder, notary, issuer: own, now, logger });
    const { holders, steps } = await again.getRecord("land", "1", publicViewer);
    assert.deepEqual([holders[0]?.party, steps.length], [buyer.party, 3]);
    const news = (await again.listNews("land", { record: "1" }, "", publicViewer)).map(
      ({ application, type }) => `${application} ${type}`,
    );
    assert.equal(news.filter((one) => one === `${sale.application} registered`).length, 1);
    assert.equal((await again.getApplication("land", other.application, publicViewer)).reason, "IMPOSSIBLE");
    const { entries } = await notary.find({ subject: recordSubject("land", "1"), limit: 10 });
    assert.equal(entries.length, 3, "its step is in the log once");
    await again.close();
    await notary.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
  });
}
