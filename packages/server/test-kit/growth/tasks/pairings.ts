/** Pairings, and the office as a witness of its partner. */
import assert from "node:assert/strict";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createPairingClient, type PairingList } from "@attestry/core/client";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { startOffice } from "../../pairing.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";

const newestOf = ({ pairings }: PairingList) => pairings.at(-1) ?? assert.fail("There is no pairing.");

export async function preparePairingWork({ t, server, contact, get }: GrowingOffice): Promise<Work> {
  const client = createPairingClient(contact);
  const partner = await startOffice(t, "Birch County");
  async function cosign(): Promise<void> {
    await partner.batch([await partner.issuer.statement()]);
    const { size } = partner.notary.status.head;
    await waitUntil(async () => partner.notary.status.witnesses.some(({ lastSize }) => (lastSize ?? 0) >= size));
  }
  /** Only the partner asks for cosignatures, so that the office's other work causes no requests of a witness. */
  async function pair(): Promise<string> {
    const { id, invitation = "" } = newestOf(await client.invite(false));
    const { code = "" } = newestOf(await partner.client.accept(invitation, true));
    await client.confirm(id, code);
    await uncounted(async () => {
      await partner.client.confirm(id, code);
      await waitUntil(async () => (await partner.newest()).state === "active");
      await cosign();
      await waitUntil(async () => newestOf(await client.list()).state === "active");
    });
    return id;
  }
  /** It waits for the entry in the office's log, since asking for the pairing's state would add reads. */
  async function endAsPartner(id: string): Promise<void> {
    const { size } = server.notary.status.head;
    await partner.client.end(id);
    await waitUntil(() => server.notary.status.head.size > size);
    await client.withdraw(id);
  }
  return {
    filling: { "invite an office, and cancel": async () => client.end(newestOf(await client.invite(false)).id) },
    others: {
      async "pair with an office"() {
        const id = await pair();
        await uncounted(() => endAsPartner(id));
      },
      "withdraw a pairing that the partner has ended": async () => endAsPartner(await uncounted(pair)),
      async "cosign a partner's checkpoint, and show it"() {
        const id = await uncounted(pair);
        await cosign();
        await get(`/witness/${encodeHex(sha256(encodeUtf8(partner.notary.origin)))}/checkpoint`);
        for (const path of ["/witness", "/witness/"])
          await get(`${path}?${new URLSearchParams({ log: partner.notary.origin })}`);
        await uncounted(() => endAsPartner(id));
      },
      "replace the keys of the witness": () => client.replaceWitnessKeys(),
    },
  };
}
