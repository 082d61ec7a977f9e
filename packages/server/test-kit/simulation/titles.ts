/** The simulation's titles: imported, and then sold to one of two buyers who compete for them. */
import assert from "node:assert/strict";
import { type ApplicationState, createRegisterClient } from "@attestry/core/client";
import { encodeStep } from "@attestry/core/register";
import { createPerson, hashOf, type Person } from "../../../registers/test-kit/register.ts";
import { sale } from "../insider/scene.ts";
import { type Contact, createFact, type Fact, type Kind, on } from "./model.ts";

interface Sale {
  readonly buyer: Person;
  /** Those whose approval is not acknowledged yet. */
  readonly unsigned: Person[];
  /** Whether the notary has every approval. Without that, the sale must not be registered. */
  readonly approved: Fact;
  /** Whether a notary has said that it is registered. */
  isRegistered: boolean;
  isRefused?: true;
  lodged?: ApplicationState;
}

export function titles(officer: Person): Kind {
  return (name) => {
    const number = name.replace(/\D+/, "T");
    const owner = createPerson();
    const imported = createFact(`${name} is imported`);
    const sales: Sale[] = [1, 2].map((which) => {
      const buyer = createPerson();
      const approved = createFact(`sale ${which} of ${name} is approved`);
      return { buyer, unsigned: [owner, buyer, officer], approved, isRegistered: false };
    });

    async function bringIn(at: Contact): Promise<void> {
      const holders = [{ name: `Owner of ${name}`, key: owner.party, share: [1, 1] as const }];
      const answer = await createRegisterClient(at).importRecords("land", { records: [{ number, holders }] });
      assert.ok(answer.imported === 1, `${name} is not imported: ${JSON.stringify(answer)}`);
    }

    /** Lodges the sale, and sends the approvals of owner and buyer; the next time, the officer's. */
    async function advance(at: Contact, one: Sale): Promise<void> {
      const client = createRegisterClient(at);
      if (one.lodged === undefined) {
        const about = { register: "land", rules: (await client.rules("land")).hash, record: number, version: 1 };
        const by = { instruments: ["1".repeat(64)], applicant: owner.party, at: { number: 0, time: 0 } };
        const step = encodeStep({ ...about, name: "transfer", change: sale(owner, one.buyer), ...by });
        const lodged = await client.apply("land", step, []);
        if (lodged.state === "refused") return giveUp(one);
        one.lodged = lodged;
      }
      const { application } = one.lodged;
      for (const who of one.unsigned.length > 1 ? one.unsigned.slice(0, -1) : [...one.unsigned]) {
        const approval = await who.sign(hashOf(one.lodged));
        // A decided application takes no approval. An earlier attempt, or the rival's sale, may have decided it.
        const send = async (): Promise<ApplicationState> =>
          (await client.approve("land", application, approval).catch(on("CONFLICT_EXISTS"))) ??
          client.application("land", application);
        // The rival's sale ends an application that nobody has signed, without a trace.
        const unlessEnded = (error: unknown): undefined =>
          (who === owner && hasRival(one) ? on("NOT_FOUND") : on())(error);
        const answer = await (who === officer ? one.approved.attempt(send) : send().catch(unlessEnded));
        if (answer === undefined || answer.state === "refused") return giveUp(one);
        if (answer.state === "registered") observe(one, true);
        one.unsigned.shift();
      }
    }

    const hasRival = (one: Sale): boolean => sales.some((other) => other !== one && other.approved.state !== "no");

    function giveUp(one: Sale): void {
      assert.ok(hasRival(one), `a sale of ${name} is refused without a reason`);
      one.isRefused = true;
    }

    function observe(one: Sale, isRegistered: boolean): void {
      if (isRegistered) one.approved.observe(true);
      assert.ok(isRegistered || !one.isRegistered, `lost or denied: the sale of ${name}`);
      one.isRegistered = isRegistered;
    }

    return {
      name,
      actions: () => ({
        import: imported.state === "no" && ((at) => imported.attempt(() => bringIn(at))),
        ...Object.fromEntries(
          sales.map((one, at) => [
            `advance sale ${at + 1} of`,
            imported.state === "yes" &&
              one.unsigned.length > 0 &&
              !one.isRefused &&
              ((contact: Contact) => advance(contact, one)),
          ]),
        ),
      }),
      async check(at) {
        const client = createRegisterClient(at);
        const record = await client.record("land", number).catch(on("NOT_FOUND"));
        imported.observe(record !== undefined);
        if (record === undefined) return;
        const winner = sales.find(({ buyer }) => buyer.party === record.holders[0]?.party);
        const expected = [[(winner?.buyer ?? owner).party], winner === undefined ? 1 : 2];
        assert.deepEqual([record.holders.map(({ party }) => party), record.version], expected, name);
        if (winner === undefined) assert.equal(record.holders[0]?.name, `Owner of ${name}`);
        for (const one of sales) observe(one, one === winner);
        for (const one of sales) {
          // An application that nobody has signed is not in the log, and may be dropped.
          if (one.lodged === undefined || one.unsigned.includes(owner)) continue;
          const { step, state, message } = await client.application("land", one.lodged.application);
          assert.equal(step, one.lodged.step, `an application for ${name}`);
          observe(one, state === "registered");
          assert.ok(state !== "refused" || hasRival(one), `an application for ${name} is refused: ${message}`);
        }
      },
    };
  };
}
