// What a passkey set in motion ends with it: an offer for a wallet, and alerts by mail.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import type { Member } from "../../../../notary/test-kit/access/staff.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { countyAt } from "../../../../registers/test-kit/county.ts";
import { clientOf, createPerson } from "../../../../registers/test-kit/register.ts";
import { createWallet } from "../../../../registers/test-kit/wallet.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { eventually } from "../../../test-kit/bare-features.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";

test("two members of staff own a title, and one loses the passkey", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const { server, staff, hire } = await openOffice(t, { data, registers: ["land"] });
  const county = countyAt(server);
  const [ana, ben] = [await hire("Ana"), await hire("Ben")];
  await county.admin.proposeOfficials("land", { officer: [createPerson().party], senior: [createPerson().party] });
  const holders = [ana, ben].map(({ party }, index) => ({
    name: `Owner ${index}`,
    key: party,
    share: [1, 2] as const,
  }));
  await county.admin.importRecords("land", { records: [{ number: "1", holders }] });
  const wallet = createWallet();

  /** Subscribes to alerts, and lets a wallet accept an offer. */
  async function begin({ party, approve }: Member, address: string) {
    const client = clientOf(server, { party, sign: async (hash) => approve(hash) });
    await client.followByMail("land", address);
    const { body } = await smtp.mailTo(address, /#confirm=/);
    await county.anybody.confirmMail(/#confirm=(\S+)/.exec(body)?.[1] ?? "");
    return { client, fetchCredential: await wallet.accept((await client.walletOffer("land", "1")).offer) };
  }
  const [lost, kept] = [await begin(ana, "ana@example.org"), await begin(ben, "ben@example.org")];
  await staff.resetPasskey(ana.id);

  await t.test("its wallet gets no credential, even for an earlier offer", async () => {
    await assert.rejects(lost.client.walletOffer("land", "1"), /passkey has ended/);
    await assert.rejects(lost.fetchCredential(), /credential_request_denied.*passkey has ended/s);
    assert.match(await kept.fetchCredential(), /^ey/);
  });

  await t.test("its address gets no more alerts", async () => {
    const stranger = createPerson();
    const change = [{ verb: "add", kind: "notice", party: stranger.party }] as const;
    await county.apply({ about: ["land", "1", "notify"], change }, stranger);
    await smtp.mailTo("ben@example.org", /has applied/);
    using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
    await eventually("all alerts are sent", () => !db.prepare("SELECT 1 FROM deliveries WHERE sent_at = 0").get());
    const recipients = smtp.received.filter(({ body }) => /has applied/.test(body)).flatMap(({ to }) => to);
    assert.deepEqual(recipients, ["ben@example.org"]);
  });
});
