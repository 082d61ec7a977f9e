import assert from "node:assert/strict";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clientOf, createPerson, type Person, startRegister } from "../../test-kit/register.ts";

test("the buyer in a sale that has become impossible is told, and is not asked to approve it again", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const { server, anybody, officer, apply, approve, ownTitle } = await startRegister(t, { data });
  const [owner, buyer, rival] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  await ownTitle("2", rival);
  await clientOf(server, rival).followByMail("land", "rival@example.org");
  const confirmation = await smtp.mailTo("rival@example.org", /#confirm=/);
  await anybody.confirmMail(/#confirm=(\S+)/.exec(confirmation.body)?.[1] ?? "");

  const sellTo = (who: Person) => {
    const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: who.party }, share: [1, 1] }];
    return apply({ record: "1", name: "transfer", change }, owner, who);
  };
  const sale = await sellTo(buyer);
  await sellTo(rival);
  await approve(sale, officer);

  const { body } = await smtp.mailTo("rival@example.org", /since you approved/);
  assert.match(body, /whether it can still be registered/);
});
