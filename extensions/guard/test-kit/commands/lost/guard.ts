/** The commands of a guard that report to the notary, or use its vault. */

import type { Office, Scenario } from "../../../../../packages/cli/test-kit/lost/trial.ts";
import type { Json } from "../../../../../packages/cli/test-kit/program.ts";
import { moveToServerVault } from "../../moved-values.ts";
import { guardOf, sqliteIn } from "../guard.ts";

/** Guards a table, scans it, and then changes a row. */
export async function changed({ home, data, url }: Office, id: string, ...options: string[]): Promise<void> {
  const { deeds, sql } = sqliteIn(home, data);
  await guardOf(id, home, ["--server", url, "--data", data]).begin(...deeds(id, 2), ...options);
  sql(`${id}.db`, "UPDATE deeds SET owner = 'another' WHERE id = 1");
}

async function stateOf(office: Office, id: string): Promise<Json> {
  return (await office.get("/v1/guards")).guards.find(({ name }: Json) => name === id);
}

async function objectsOf(office: Office, id: string): Promise<Json[]> {
  return (await office.get("/v1/objects")).objects.filter(({ subject }: Json) => subject.includes(id));
}

export const guardScenarios: Readonly<Record<string, Scenario>> = {
  async "guard scan"(office, id) {
    await changed(office, id);
    return {
      args: id,
      isDone: async () => (await stateOf(office, id)).scans.some((scan: Json) => scan.changed === 1),
    };
  },

  async "guard suggest"(office, id) {
    await changed(office, id);
    await office.must(`guard scan ${id}`);
    return {
      args: `${id} --accept rules`,
      writesFolder: true,
      isDone: async () => JSON.stringify((await stateOf(office, id)).alarms).includes("rule-accepted"),
    };
  },

  async "guard accept"(office, id) {
    await changed(office, id);
    sqliteIn(office.home, office.data).sql(`${id}.db`, "ALTER TABLE deeds RENAME owner TO holder");
    await office.ask(`guard scan ${id}`);
    return {
      args: `${id} --all`,
      writesFolder: true,
      isDone: async () => JSON.stringify((await stateOf(office, id)).alarms).includes("rows-accepted"),
    };
  },

  async "guard move-rule"(office, id) {
    await changed(office, id, "--rule", "deeds:fixed:price");
    return {
      args: `${id} deeds price --to status`,
      writesFolder: true,
      isDone: async () => JSON.stringify((await stateOf(office, id)).alarms).includes("rule-moved"),
    };
  },

  async "guard acknowledge"(office, id) {
    await changed(office, id, "--rule", "deeds:append-only");
    await office.ask(`guard scan ${id}`);
    return { args: `${id} --all --reason known`, isDone: async () => (await stateOf(office, id)).openAlarms === 0 };
  },

  async "guard retire"(office, id) {
    await changed(office, id);
    return { args: `${id} --reason gone`, isDone: async () => (await stateOf(office, id)).retired !== undefined };
  },

  async "guard prove"(office, id) {
    await changed(office, id, "--keep");
    await office.must(`guard scan ${id}`);
    await moveToServerVault(id, office);
    const [object] = await objectsOf(office, id);
    return {
      args: `${id} deeds 1 --scan 1 --out ${id}.json`,
      isDone: async () => (await office.get(`/v1/objects/${object.id}/custody`)).events.at(-1).action !== "stored",
    };
  },

  async "guard erase"(office, id) {
    await changed(office, id, "--keep");
    await office.must(`guard scan ${id}`);
    await moveToServerVault(id, office);
    return {
      args: `${id} deeds 1 --order 12 --purpose sealed --yes`,
      isDone: async () => (await objectsOf(office, id)).map(({ state }) => state).join() === "erased",
    };
  },
};
