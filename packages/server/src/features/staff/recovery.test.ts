// Recovering offices takes a second party, or else 30 days of notice, and then fails the audit.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import { createRecoveryCode, recoverySignerOf } from "@attestry/core/internal/recovery-key";
import { partyOf } from "@attestry/core/register";
import { newMember } from "../../../../notary/test-kit/access/staff.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { dayMs, setRecoveryScene, signWithCode } from "../../../test-kit/access/recovery.ts";
import { findingsOf } from "../../../test-kit/backup.ts";

const forbidden = { code: "POLICY_FORBIDDEN" };
const partyOfCode = (code: string): string => partyOf(recoverySignerOf(code).publicKey);

async function setScene(t: TestContext) {
  const clock = { ms: Date.now() - 200 * dayMs };
  const { server, staff, hire } = await openOffice(t, { registers: ["land"], clock: () => clock.ms });
  const [auditor, admin] = [await hire("Ida", "auditor"), await hire("Ira", "administrator")];
  const checklistCode = async () =>
    (await createAccessClient({ url: server.url, token: server.token }).checklist()).items.find(
      ({ check }) => check === "recovery",
    )?.code;
  return { ...(await setRecoveryScene(server, staff)), server, clock, auditor, admin, checklistCode };
}

test("two officers make the recovery key, and without it the operator recovers nothing", async (t) => {
  const { server, clock, ana, eva, admin, submit, state, resetBoth, checklistCode } = await setScene(t);
  const [oldCode, code] = [createRecoveryCode(), createRecoveryCode()];
  const oldKey = { kind: "key", about: partyOfCode(oldCode) } as const;
  await assert.rejects(submit(oldKey, admin.sign), forbidden);
  await assert.rejects(
    submit(oldKey, () => ana.sign("0".repeat(64))),
    { code: "VERIFY_SIGNATURE" },
  );
  await submit(oldKey, ana.sign);
  await submit(oldKey, ana.sign);
  await assert.rejects(submit(oldKey, admin.sign), forbidden);
  assert.equal(await checklistCode(), "recovery-key-missing");
  await submit(oldKey, eva.sign);
  assert.equal(await checklistCode(), "recovery-key-set");
  const key = { kind: "key", about: partyOfCode(code), previousKey: oldKey.about } as const;
  assert.equal((await submit(key, ana.sign)).key?.party, oldKey.about);
  await submit(key, eva.sign);
  await assert.rejects(submit(oldKey, ana.sign), { code: "CONFLICT_EXISTS" });

  const { recover, successors } = await resetBoth();
  for (const { sign } of [ana, ...successors])
    await assert.rejects(submit({ ...oldKey, previousKey: key.about }, sign), forbidden);
  assert.equal(await recover(), "too-early");
  clock.ms += 45 * dayMs;
  assert.equal(await recover(), "key-missing");
  assert.deepEqual((await state()).announcements, []);
  const { id } = (await createRegisterClient({ url: server.url }).proposals("land")).at(-1) ?? assert.fail();
  for (const sign of [signWithCode(oldCode), ana.sign, successors[0].sign])
    await assert.rejects(submit({ kind: "approval", about: id }, sign), forbidden);
  await submit({ kind: "approval", about: id }, signWithCode(code.toLowerCase().replaceAll("-", " ")));
  assert.equal(await recover(), "done");
  assert.equal(await checklistCode(), "recovery-key-missing", "the key lapses with its last signer");
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("without a key, a recovery is announced, can be stopped, and must be acknowledged", async (t) => {
  const { server, clock, ana, auditor, admin, hire, submit, state, resetBoth, checklistCode } = await setScene(t);
  const newcomer = await hire("New", "auditor");
  const { recover, changes, successors } = await resetBoth();
  const newest = async () => (await state()).announcements.at(-1) ?? assert.fail();
  await assert.rejects(submit({ kind: "address", about: "it@example.gov" }, ana.sign), /passkey has ended/);
  await assert.rejects(submit({ kind: "address", about: "it@example.gov" }, successors[0].sign), forbidden);
  assert.equal(await recover(), "announced");
  assert.partialDeepStrictEqual(await newest(), { state: "announced", unreached: ["Ana", "Eva"] });
  assert.equal(await checklistCode(), "recovery-announced");
  const objection = { kind: "objection", about: (await newest()).id } as const;
  await assert.rejects(submit(objection, newMember(server.url).sign), forbidden);
  await submit(objection, ana.sign);
  assert.equal(await checklistCode(), "recovery-objected");

  clock.ms += 30 * dayMs;
  assert.equal(await recover(), "announced", "the objection starts the 30 days again");
  const acknowledgment = { kind: "acknowledgment", about: (await newest()).id } as const;
  await assert.rejects(submit(acknowledgment, auditor.sign), forbidden);
  clock.ms += 30 * dayMs - 1000;
  assert.equal(await recover(), "announced");
  clock.ms += 1000;
  const otherChanges = changes.map((change) =>
    change.party === successors[0].party ? { ...change, party: newcomer.party } : change,
  );
  assert.equal(await recover(otherChanges), "announced", "other successors need their own announcement");
  assert.equal(await recover(), "done");
  assert.equal(await checklistCode(), "recovery-unacknowledged");
  assert.match((await findingsOf({ data: server.data })).join(), /operator alone replaced the officers/);

  for (const { sign } of [...successors, admin, newcomer])
    await assert.rejects(submit(acknowledgment, sign), forbidden);
  await submit(acknowledgment, auditor.sign);
  assert.deepEqual(await findingsOf({ data: server.data }), []);
  const events = readFileSync(join(server.data, "security.log"), "utf8").match(/(?<="event":")[\w-]*recover[\w-]*/g);
  assert.deepEqual(
    [...new Set(events)],
    ["recovery-announced", "recovery-objected", "office-recovered", "recovery-acknowledged"],
  );
});
