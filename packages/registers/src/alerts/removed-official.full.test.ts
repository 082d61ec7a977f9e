import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clientOf, createPerson, fillOffices } from "../../test-kit/register.ts";
import { startOnLedger } from "../../test-kit/voting-ledger.ts";

test("a removed official is no longer asked by mail to approve", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const { server, votes } = await startOnLedger(t, data);
  const { administrator, anybody, officer, senior, apply, ownTitle } = await fillOffices(server);
  const [owner, heir] = [createPerson(), createPerson()];
  const { version } = await eventually(
    () => anybody.rules("land"),
    ({ text }) => text.includes(officer.party),
  );
  await ownTitle("1", owner);
  for (const [name, who] of Object.entries({ officer, senior })) {
    await clientOf(server, who).followByMail("land", `${name}@example.org`);
    const { body } = await smtp.mailTo(`${name}@example.org`, /#confirm=/);
    await anybody.confirmMail(/#confirm=(\S+)/.exec(body)?.[1] ?? "");
  }
  votes.lastVersion = version;
  const { id } = (await administrator.proposeOfficials("land", { officer: [heir.party] })).proposal ?? assert.fail();
  for (const who of [officer, senior]) await anybody.approveRules("land", id, await who.sign(id));

  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: heir.party }, share: [1, 1] }];
  await apply({ record: "1", name: "correct", change }, owner);
  await smtp.mailTo("senior@example.org", /applications\//);
  using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  await eventually(
    async () => db.prepare("SELECT 1 FROM deliveries WHERE sent_at = 0").get(),
    (unsent) => unsent === undefined,
  );
  const recipients = smtp.received.filter(({ body }) => /applications\//.test(body)).flatMap(({ to }) => to);
  assert.deepEqual(recipients, ["senior@example.org"]);
});
