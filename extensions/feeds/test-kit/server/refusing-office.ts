/** A recorder with a feed in Broward's layout, and what that feed has not taken. */
import type { TestContext } from "node:test";
import type { FeedCounts } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { listConditions } from "../../src/server/model/feed-conditions.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  countsOf,
  type ExportFiles,
  type FeedOffice,
  startFeedOffice,
} from "./feeds.ts";

export const register = "instruments";

export interface RefusingOffice extends FeedOffice {
  send(documents: readonly BrowardDocument[], more?: ExportFiles): Promise<Partial<FeedCounts>>;
  /** Each open refusal's problem, or its number and code. */
  listOpen(): Promise<string[]>;
  readConditions(): Promise<string[]>;
  dismissAll(): Promise<void>;
}

export async function startRefusingOffice(t: TestContext, mapping: Partial<FeedMapping> = {}): Promise<RefusingOffice> {
  const office = await startFeedOffice(t);
  await office.setUp(register, { ...browardMapping, ...mapping }, "proofs");
  return {
    ...office,
    send: async (documents, more = {}) =>
      countsOf(await office.deliver(register, { ...browardExport(documents), ...more })),
    listOpen: async () =>
      (await office.registrar.listRefusals(register)).refusals.map(
        ({ number, refusal, problem }) => problem ?? `${number} ${refusal?.code}`,
      ),
    readConditions: async () => listConditions(await office.admin.get(register)).map(({ condition }) => condition),
    async dismissAll() {
      const { version } = await office.registrar.listRefusals(register);
      await office.registrar.dismiss(register, { version }, "Known");
    },
  };
}
