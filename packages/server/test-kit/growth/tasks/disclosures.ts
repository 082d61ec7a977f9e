/** Packages for courts, disclosures, and their recipients. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { holderOf, linkMailedTo, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { uncounted } from "../count-reads.ts";
import { type GrowingOffice, readSuccess, type Work } from "../growing-office.ts";

/** The mail with the link may have eight digits too. */
const codePattern = /^(?!.*\/receive#).*?\b(\d{8})\b/s;

export function prepareDisclosureWork(office: GrowingOffice): Work {
  const { server, smtp, get, newNumber, storeExhibit } = office;
  const disclose = async (address?: string) =>
    server.sender.disclose(wishFor([(await uncounted(storeExhibit)).id], address));
  async function inviteByMail() {
    const address = `counsel${newNumber()}@example.org`;
    await disclose(address);
    return { address, recipient: holderOf(server.url, await linkMailedTo(smtp, address)) };
  }
  return {
    filling: { "disclose an exhibit": () => disclose() },
    others: {
      async "receive a disclosure"() {
        const { address, recipient } = await uncounted(inviteByMail);
        await recipient.readLink();
        const ticket = await recipient.sendCode();
        const { body } = await smtp.mailTo(address, codePattern);
        await recipient.signIn(ticket, codePattern.exec(body)?.[1] ?? assert.fail());
        await recipient.signInWithPasskey(recipient.member.sign, true);
        await recipient.readContents();
        await readSuccess(await recipient.download());
        await recipient.confirmReceipt();
      },
      "withdraw a disclosure": async () => server.sender.withdraw((await uncounted(disclose)).disclosure.id),
      async "export a package"() {
        const exhibits = [(await uncounted(storeExhibit)).id];
        const { id } = await server.sender.export({ key: randomUUID(), exhibits, purpose: "Trial" });
        await get(`/v1/packages/${id}`);
      },
    },
  };
}
