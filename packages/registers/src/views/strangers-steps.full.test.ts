// Values that a stranger chose are not published, and a right in one record gives no power over another.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBase64Url } from "@attestry/core";
import { type Change, parseStep } from "@attestry/core/register";
import { answer, clientOf, createPerson, hashOf, startRegister } from "../../test-kit/register.ts";
import { defaultStrangerLimits } from "../store/state/stranger-quota.ts";

test("applications that no official or holder has signed", async (t) => {
  const stage = await startRegister(t, { strangerLimits: { ...defaultStrangerLimits, maxOpenObjections: 2 } });
  const { server, apply, approve, anybody, registrar, officer } = stage;
  const [owner, neighbour, thief, objector] = [createPerson(), createPerson(), createPerson(), createPerson()];
  const records = [owner, neighbour].map(({ party }, at) => ({
    number: `${at + 1}`,
    holders: [{ name: `Holder ${at}`, key: party, share: [1, 1] as const }],
    parcels: [{ number: `P${at}`, area: 100 }],
    entries: at === 0 ? [{ kind: "mortgage", name: "Old Savings Bank" }] : [], // a party without a key lets anybody object
  }));
  await registrar.importRecords("land", { records });
  const sale: Change = { verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] };

  await t.test("the public gets none of the strangers' keys, hashes or amounts, and can still object", async () => {
    const [lender, instrument, amount] = ["c0ffee".padEnd(64, "1"), "decade".padEnd(64, "2"), 5_550_199];
    const change: Change[] = [sale, { verb: "add", kind: "mortgage", party: lender, amount, currency: "EUR" }];
    const theft = await apply({ record: "1", name: "transfer", change, instruments: [instrument] }, thief);
    const { application: number } = theft;
    const shown = await anybody.application("land", number);
    const objected = await anybody.object("land", number, await answer(objector, "objection", hashOf(shown), "Stop"));
    assert.deepEqual([shown.withheld, objected.withheld, objected.reason], [true, true, "OBJECTION"]);

    const paths = ["applications", `applications/${number}`, "records/1", "news", "feed.atom", "records/1/map"];
    for (const path of paths) {
      const text = await (await server.fetch(`/v1/registers/land/${path}`)).text();
      const step = /"step":"([\w-]{40,})"/.exec(text)?.[1];
      const read = text + JSON.stringify(step && parseStep(decodeBase64Url(step)));
      for (const chosen of [thief.party, objector.party, lender, instrument, `${amount}`, "EUR"])
        assert.ok(!read.includes(chosen), `${path} has ${chosen}`);
    }
    for (const client of [registrar, ...[owner, thief, officer].map((who) => clientOf(server, who))])
      assert.equal((await client.application("land", number)).step, theft.step);
    await assert.rejects(approve(shown, owner), { code: "VERIFY_SIGNATURE", message: /stand-in.*pass/ });

    await anybody.object("land", number, await answer(createPerson(), "objection", hashOf(shown), "Stop"));
    const withdrawal = await answer(objector, "withdrawal", hashOf(shown), "Go on");
    await assert.rejects(anybody.withdraw("land", number, withdrawal), /Only a registrar/, "while many are open");
    await approve(theft, owner);
    assert.equal((await anybody.application("land", number)).step, theft.step);
    await registrar.refuse("land", number, "Not this one");
  });

  await t.test("a neighbour's application that names the owner's title beside their own blocks nobody", async () => {
    const entries = (await anybody.record("land", "1")).entries.map(({ id }) => id);
    const parts = ["2a", "2b"].map(
      (record, at): Change => ({
        verb: "open",
        record,
        entries,
        holders: [{ party: neighbour.party, share: [1, 1] }],
        parcels: [{ number: `P${at}`, area: 100 }],
      }),
    );
    const change: Change[] = [{ verb: "close" }, { verb: "close", record: "1", version: 1 }, ...parts];
    const grab = await apply({ record: "2", name: "split", change }, neighbour);
    assert.equal(grab.state, "received", grab.message);
    assert.equal(
      (await apply({ record: "1", name: "transfer", change: [sale] }, owner, thief, officer)).state,
      "registered",
    );
  });
});
