/** Those who follow a name or a record, by mail or by webhook. */
import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { serve } from "../../../../notary/test-kit/tsa.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";
import { importTitle } from "./applications.ts";

export async function prepareAlertWork(office: GrowingOffice): Promise<Work> {
  const { t, smtp, counter, newName, newNumber } = office;
  const { anybody } = counter;
  const echoUrl = await serve(t, async (request, response) => void response.end(await text(request)));
  async function readToken(address: string, pattern: RegExp): Promise<string> {
    return pattern.exec((await smtp.mailTo(address, pattern)).body)?.[1] ?? assert.fail();
  }
  async function followName() {
    const address = `${newNumber()}@example.org`;
    const name = newName();
    await anybody.followName("instruments", address, name);
    await anybody.confirmMail(await readToken(address, /#confirm=(\S+)/));
    return { address, name };
  }
  const followTitle = async () =>
    anybody.follow("land", `${echoUrl}/${newNumber()}`, await uncounted(() => importTitle(office)));
  return {
    filling: { "follow a name by mail": followName, "follow a title by webhook": followTitle },
    others: {
      async "get an alert by mail, and unsubscribe"() {
        const { address, name } = await uncounted(followName);
        await counter.record(testPdf(name), "deed", name, newName());
        await anybody.stopMail(await readToken(address, /#stop=(\S+)/));
      },
      "stop following a title": async () => anybody.unfollow("land", await uncounted(followTitle)),
    },
  };
}
