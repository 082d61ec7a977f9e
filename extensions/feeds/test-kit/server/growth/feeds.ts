/** Feeds, with their nights, alarms and refusals. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { createAccessClient, createFeedClient } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { uncounted } from "../../../../../packages/server/test-kit/growth/count-reads.ts";
import {
  fedRegister,
  type GrowingOffice,
  readSuccess,
  type Work,
} from "../../../../../packages/server/test-kit/growth/growing-office.ts";
import { browardExport, browardMapping, writeExport } from "../feeds.ts";

/** It names no images. Each night would look for those that are still missing, up to the limit on waiting rows. */
const mapping: FeedMapping = {
  scope: "changes",
  isFileOptional: true,
  tables: browardMapping.tables.map(({ files: _files, ...table }) => table),
};
const caseMapping: FeedMapping = {
  scope: "changes",
  tables: [{ file: "files.csv", number: "{Name}", fields: { case: "{Case}" }, files: ["videos/{Name}.*"] }],
};

export async function prepareFeedWork(office: GrowingOffice): Promise<Work> {
  const { server, contact, feedsFolder, get, newNumber } = office;
  const admin = createFeedClient({ ...contact, token: await server.tokenFor("feeds", "administrator") });
  const registrar = createFeedClient({ ...contact, token: await server.tokenFor("alarms", "registrar") });
  await office.addCounterRegister(fedRegister);
  const custodian = createFeedClient({ ...contact, token: await server.tokenFor("cases", "custodian") });
  await admin.propose(fedRegister, { target: "register", publishes: "records", folder: fedRegister, mapping });

  async function takeExport(name: string, files: ReturnType<typeof browardExport>) {
    writeExport(join(feedsFolder, fedRegister, name), files);
    let feed = await admin.takeNow(fedRegister);
    while (feed.lastNight?.state === "running") feed = await admin.takeNow(fedRegister);
    return feed.lastNight;
  }

  let lastDocument = 100;
  let undatedNumbers: string[] = [];

  /** A night looks at each open refusal, up to the limit on listed rows. So nights are measured without these refusals. */
  async function correctUndatedRows(): Promise<void> {
    if (undatedNumbers.length === 0) return;
    const files = browardExport(undatedNumbers.map((number) => ({ number, image: "" })));
    await takeExport(`night-${lastDocument}-with-dates`, files);
    undatedNumbers = [];
  }

  /** Each night has a new document, and alters that of the night before, which raises an alarm. */
  async function takeNight(): Promise<string> {
    await uncounted(correctUndatedRows);

    const documents = [{ number: String(lastDocument), grantor: "FORGER,FRED" }, { number: String(++lastDocument) }];
    const files = browardExport(documents.map((document) => ({ ...document, image: "" })));
    const night = await takeExport(`night-${lastDocument}`, files);
    assert.equal(night?.counts.added, lastDocument === 101 ? 2 : 1, JSON.stringify(night));
    return night?.id ?? "";
  }
  const oldNight = await takeNight();

  const sentRegister = "sent";
  await office.addCounterRegister(sentRegister);
  const sender = await createAccessClient(contact).addToken({ name: "Exporter", roles: ["creator"] });
  const { token = "" } = sender;
  await admin.propose(sentRegister, { target: "register", publishes: "records", sender: sender.id, mapping });

  return {
    filling: { "take a night": takeNight },
    async fillBeforeRoutes() {
      undatedNumbers = Array.from({ length: lastDocument - 100 }, (_, index) => String(100 + index));
      const files = browardExport(undatedNumbers.map((number) => ({ number, day: "never", image: "" })));
      const night = await takeExport(`night-${lastDocument}-undated`, files);
      assert.equal(night?.counts.refused, undatedNumbers.length, JSON.stringify(night));
    },
    others: {
      "read a night": () => registrar.getNight(fedRegister, oldNight),
      async "decide an alarm"() {
        const [alarm] = await uncounted(async () => {
          await takeNight();
          return registrar.listAlarms(fedRegister, { state: "open" });
        });
        await registrar.decide(fedRegister, alarm?.id ?? assert.fail("No alarm"), "accepted", "The office confirms it");
      },
      async "dismiss a refused row"() {
        const { version } = await uncounted(async () => {
          const number = `9000${newNumber()}`;
          await takeExport(
            `night-${lastDocument}-refused-${number}`,
            browardExport([{ number, day: "never", image: "" }]),
          );
          return registrar.listRefusals(fedRegister);
        });
        await registrar.dismiss(fedRegister, { version }, "A test row");
      },
      async "send an export"() {
        await get(`/v1/feeds/${sentRegister}/settings`, token);
        const headers = { "content-type": "application/vnd.attestry.feed-export" };
        const path = `/v1/feeds/${sentRegister}/exports?name=night-${newNumber()}`;
        await readSuccess(await server.ask("POST", path, { token, headers, body: '{"isEnd":true}\n' }));
      },
      async "set up a feed of cases, and stop it"() {
        const { proposed } = await admin.propose("cases", { target: "cases", folder: "cases", mapping: caseMapping });
        await custodian.approve("cases", proposed?.proposal ?? "");
        await admin.stop("cases");
      },
    },
  };
}
