// The notary's operator cannot change the rules or the office holders alone, and a pending sale survives a change of
// officers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Change, newVersion, parseRules, rulesContentType, rulesSubject } from "@attestry/core/register";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { createPerson, type Person, startRegister } from "../../test-kit/register.ts";
import { openRegisterStore } from "../store/register-store.ts";
import { addPendingEntries, commitPending } from "../store/tables/pending-entries.ts";

test("a pending sale survives the replacement of an officer, and only a current officer can approve it", async (t) => {
  const { anybody, registrar, administrator, officer, senior, apply, approve, ownTitle, server } =
    await startRegister(t);
  const [owner, buyer, successor] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sale = await apply({ record: "1", name: "transfer", change }, owner);

  const { proposal, inForce } = await administrator.proposeOfficials("land", { officer: [successor.party] });
  assert.ok(proposal);
  assert.deepEqual(
    [proposal.missing, proposal.changes],
    [
      [{ as: "officer" }, { as: "senior" }],
      [`officer: ${successor.party} comes into office`, `officer: ${officer.party} leaves office`],
    ],
  );
  assert.deepEqual(await anybody.proposals("land"), [proposal]);
  const approveRules = async (who: typeof owner) =>
    anybody.approveRules("land", proposal.id, await who.sign(proposal.id));
  await assert.rejects(approveRules(successor), { code: "POLICY_FORBIDDEN" });
  await approveRules(officer);
  assert.equal((await approveRules(senior)).inForce.version, inForce.version + 1);

  assert.equal((await approve(sale, buyer, officer)).state, "waiting", "that officer has left");
  assert.equal((await approve(sale, successor)).state, "registered");
  const { pdf } = await registrar.extract("land", "1");
  assert.ok(pdf.length > 0);
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("offices are filled one after the other, and a pending appointment carries over to the new version", async (t) => {
  const { anybody, administrator, officer, senior } = await startRegister(t);
  const [judge, surveyor] = [createPerson(), createPerson()];
  const approve = async (): Promise<number> => {
    const [{ id } = { id: "" }] = await anybody.proposals("land");
    await anybody.approveRules("land", id, await officer.sign(id));
    await anybody.approveRules("land", id, await senior.sign(id));
    return (await anybody.proposals("land")).length;
  };
  await administrator.proposeOfficials("land", { court: [judge.party] });
  await administrator.proposeOfficials("land", { surveyor: [surveyor.party] });
  assert.deepEqual([await approve(), await approve()], [1, 0]);
  const { officials } = parseRules((await anybody.rules("land")).text);
  assert.deepEqual([officials["court"], officials["surveyor"]], [[judge.party], [surveyor.party]]);
});

test("the audit reports rules that the notary changed without the office holders' approval", async (t) => {
  const { anybody, server } = await startRegister(t);
  const { text, version } = await anybody.rules("land");
  await server.close();
  const { data } = server;
  const folder = dataFolder(data);
  const notary = await createNotary({ data });
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now: () => Math.floor(Date.now() / 1000) });
  const store = await openRegisterStore(filesIn(folder.folder));
  const forged = newVersion(text, version + 1, { officer: [createPerson().party] });
  const body = new TextEncoder().encode(forged);
  const about = { contentType: rulesContentType, subject: rulesSubject("land") };
  const statement = await issuer.sign(body, about);
  const pending = {
    kind: "rules",
    register: "land",
    number: version + 1,
    statement,
    body,
    after: [],
    changes: [],
  } as const;
  await commitPending(store, await addPendingEntries(store, [pending], []), [(await issuer.submit(statement)).index]);
  await store.close();
  await notary.close();
  const found = await Array.fromAsync(auditData({ data }));
  assert.match(found[0]?.message ?? "", /changed against themselves: .* lacks the approval of: officer, senior/);
  assert.equal(found.length, 1);
});

test("at most 16 changes of the rules are pending, and one of those can be proposed again", async (t) => {
  const { administrator } = await startRegister(t);
  const propose = ({ party }: Person) => administrator.proposeOfficials("land", { officer: [party] });
  const first = createPerson();
  const { proposal } = await propose(first);
  for (let count = 1; count < 16; count++) await propose(createPerson());
  await assert.rejects(propose(createPerson()), { code: "POLICY_TOO_LARGE" });
  assert.deepEqual((await propose(first)).proposal, proposal);
});
