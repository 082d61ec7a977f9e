/** The commands of feeds. */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Office, Scenario } from "../../../../../packages/cli/test-kit/lost/trial.ts";
import type { Json } from "../../../../../packages/cli/test-kit/program.ts";
import { writeExport } from "../../server/feeds.ts";

const feed = "births";
const feedPath = `/v1/feeds/${feed}`;
const mapping = { scope: "changes", tables: [{ file: "births.csv", number: "{number}", fields: { name: "{name}" } }] };

/** Writes the feed's settings, and returns their file. */
async function writeSettings(office: Office, id: string): Promise<string> {
  const sender = await office.once("feed sender", () => office.must("token add feed-sender --role creator"));
  office.write("feed.token", sender.token);
  return office.write(
    `${id}.json`,
    JSON.stringify({ target: "register", publishes: "records", folder: id, sender: sender.id, mapping }),
  );
}

/** Sets the feed up, and writes an export of one record. Returns the arguments that send it. */
async function prepareExport(office: Office, id: string, name: string): Promise<string> {
  await office.must(`feed set ${feed} ${await office.once("feed settings", () => writeSettings(office, "feed"))}`);
  writeExport(join(office.home, id + name), { "births.csv": `number,name\n${id},${name}\n` });
  return `${feed} ${id + name} --token-file feed.token`;
}

const decisionScenario =
  (state: string): Scenario =>
  async (office, id) => {
    for (const name of ["Al", "Bo"]) await office.ask(`feed send ${await prepareExport(office, id, name)}`);
    const readAlarm = async (): Promise<Json> =>
      (await office.get(`${feedPath}/alarms`)).alarms.find(({ number }: Json) => number === id);
    return {
      args: `${feed} ${(await readAlarm()).id} --reason known`,
      isDone: async () => (await readAlarm()).state === state,
    };
  };

export const feedScenarios: Readonly<Record<string, Scenario>> = {
  "feed set": async (office, id) => ({
    args: `${feed} ${await writeSettings(office, id)}`,
    isDone: async () => (await office.get(feedPath)).settings.folder === id,
  }),
  async "feed approve"(office, id) {
    const custodian = await office.once("feed custodian", () =>
      office.must("token add feed-custodian --role custodian"),
    );
    const tables = [{ file: "videos.csv", number: "{file}", files: ["{file}"] }];
    const settings = JSON.stringify({ target: "cases", folder: id, mapping: { scope: "full", tables } });
    const { proposed } = await office.must(`feed set cases ${office.write(`${id}.json`, settings)}`);
    return {
      args: `cases ${proposed.proposal} --token-file ${office.write("custodian.token", custodian.token)}`,
      isDone: async () => (await office.get("/v1/feeds/cases")).settings?.folder === id,
    };
  },
  async "feed stop"(office, id) {
    await prepareExport(office, id, "Al");
    return { args: feed, isDone: async () => (await office.get(feedPath)).settings === undefined };
  },
  async "feed take"(office, id) {
    await office.must(`feed set ${feed} ${await writeSettings(office, id)}`);
    return { args: feed, isDone: async () => (await office.get(feedPath)).waiting.name === id };
  },
  "feed send": async (office, id) => ({
    args: await prepareExport(office, id, "Al"),
    isDone: async () => (await office.get(`/v1/registers/${feed}/records/${id}`)).number === id,
  }),
  async "feed dismiss"(office, id) {
    const args = await prepareExport(office, id, "Al,stray");
    await office.ask(`feed send ${args}`);
    const countOpen = async (): Promise<number> => (await office.get(`${feedPath}/refusals`)).count;
    assert.equal(await countOpen(), 1);
    return { args: `${feed} --all --reason known`, isDone: async () => (await countOpen()) === 0 };
  },
  "feed accept": decisionScenario("accepted"),
  "feed reject": decisionScenario("rejected"),
};
