/** A recorder that publishes its feed, and the ways in which the public reads it. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { type CounterClient, createCounterClient, createVaultClient, type FeedCounts } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import type { ServerOptions } from "../../../../packages/server/src/app/server.ts";
import { countsOf, type FeedOffice, startFeedOffice, tiffOf } from "./feeds.ts";

export const register = "instruments";
export const usual = { code: "L", name: "ALDER, MONA", parcel: "10-20-A", day: "1/5/2026", refers: "", mark: "" };
/** By number. `image` is what the image is made from; empty for none. */
export type Rows = Record<string, Partial<typeof usual> & { readonly image?: string }>;

export const mappingWith = (codes: Record<string, string> = {}): FeedMapping => ({
  scope: "full",
  tables: [
    {
      file: "index.txt",
      separator: "|",
      number: "{no}",
      correction: "{mark}",
      fields: {
        kind: { from: "{code}", codes: { L: "lien", R: "release", ...codes }, otherwise: "other" },
        "old-kind": "{code}",
        recorded: "{day|date}",
      },
      entries: [
        { kind: "grantor", name: "{name}" },
        { kind: "parcel", name: "{parcel}" },
      ],
      refers: ["{refers}"],
      files: ["{no}.tif"],
    },
  ],
});

export interface PublishingOffice extends FeedOffice {
  readonly visitor: CounterClient;
  readonly clerk: CounterClient;
  send(rows: Rows): Promise<Partial<FeedCounts>>;
  /** Says in the settings that an export has only new and changed images. */
  stopRepeatingFiles(): Promise<void>;
  decideAll(state: "accepted" | "rejected"): Promise<void>;
  /** Empties the feed's folder, so that an accepted group must wait for the next export. */
  deleteExports(): void;
  /** The numbers that a visitor's search finds. */
  find(text: string): Promise<string[]>;
  /** The records whose scans a reader of stored files gets. */
  listPublicImages(): Promise<(string | undefined)[]>;
  /** The day book, news, names and applications, and the pages of these records. */
  readPublicText(numbers: readonly string[]): Promise<string>;
}

export async function startRecorder(t: TestContext, options: Partial<ServerOptions> = {}): Promise<PublishingOffice> {
  const office = await startFeedOffice(t, options);
  const { server, anybody, registrar } = office;
  const vault = createVaultClient({ url: server.url, token: await tokenWith(server, "reader") });
  await office.setUp(register, mappingWith());
  return {
    ...office,
    visitor: createCounterClient(register, { url: server.url }),
    clerk: createCounterClient(register, { url: server.url, token: office.registrarToken }),
    async send(rows: Rows) {
      const lines = Object.entries(rows).map(([no, { image: _, ...row }]) => [
        no,
        ...Object.values({ ...usual, ...row }),
      ]);
      const images = Object.entries(rows).flatMap(([no, { image = no }]) =>
        image ? [[`${no}.tif`, tiffOf(image)]] : [],
      );
      const index = [["no", ...Object.keys(usual)], ...lines].map((cells) => cells.join("|")).join("\n");
      return countsOf(await office.deliver(register, { "index.txt": index, ...Object.fromEntries(images) }));
    },
    async stopRepeatingFiles() {
      const { settings = assert.fail() } = await office.admin.get(register);
      await office.admin.propose(register, { ...settings, repeatsFiles: false });
    },
    async decideAll(state: "accepted" | "rejected") {
      for (const { id } of await registrar.listAlarms(register, { state: "open" }))
        await registrar.decide(register, id, state, "I asked");
    },
    deleteExports: () => rmSync(join(office.root, register), { recursive: true }),
    find: async (text: string) => (await anybody.search(register, text)).map(({ number }) => number).sort(),
    listPublicImages: async () => (await vault.find({})).objects.map(({ paper }) => paper?.records[0]?.number).sort(),
    async readPublicText(numbers: readonly string[]) {
      const paths = [
        "day-book?from=2020-01-01",
        "news",
        "names?from=a",
        ...numbers.map((number) => `records/${number}`),
      ];
      const texts = await Array.fromAsync(paths, async (path) => {
        const response = await server.fetch(`/v1/registers/${register}/${path}`);
        assert.equal(response.status, 200, path);
        return response.text();
      });
      for (let number = 1; number <= 12; number++)
        texts.push(await (await server.fetch(`/v1/registers/${register}/applications/${number}`)).text());
      return texts.join();
    },
  };
}
