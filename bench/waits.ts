/**
 * Measures how long a record's page and a verdict wait behind the long work on the notary's main thread: an import, the
 * indexing and the saving of the map that follow it, and an export. It uses only the HTTP API, so
 * `bench:compare --notary-only` can run it against an earlier release.
 *
 * What limits the figures: a request waits for the running slice of the work, and for the import's commits that are
 * already under way.
 */
import { join } from "node:path";
import { createRegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { type BusyNotary, createWaitMeter, withBusyNotary } from "./busy-notary.ts";
import { type Bench, type Figure, measureSeconds } from "./figure.ts";

export const benchWaits: Bench = ({ folder, quick }) =>
  withBusyNotary(join(folder, "waits"), async (notary) => {
    const count = quick ? 16_000 : 100_000;
    await notary.importTitles(count / 4);
    const aloneSeconds = await measureSeconds(() => notary.importTitles(count / 2));
    await finishIndexing(notary);
    const meter = await createWaitMeter(notary, count / 2, quick ? 10_000 : 30_000);
    const figures: Figure[] = [...meter.idleFigures];
    const busySeconds = await measureSeconds(async () => {
      figures.push(...(await meter.measureDuring("an import", notary.importTitles(1.5 * count))));
    });
    return [
      ...figures,
      ...(await meter.measureDuring("indexing", finishIndexing(notary))),
      ...(await meter.measureDuring("an export", exportTitles(notary))),
      { name: "import, alone", value: count / 4 / aloneSeconds, unit: "/s" },
      { name: "import, beside these requests", value: count / busySeconds, unit: "/s" },
    ];
  });

/** A search starts the indexing, and says whether it has ended. */
async function finishIndexing({ notary: { url }, token }: BusyNotary): Promise<void> {
  const client = createRegisterClient({ url, token });
  while ((await client.lookUp("land", "Nobody")).incomplete) await pause(1000);
}

async function exportTitles({ request }: BusyNotary): Promise<void> {
  const readPage = (query: string) => request<{ next?: string }>(`/v1/registers/land/export${query}`);
  for (let page = await readPage(""); page.next !== undefined; ) page = await readPage(`?after=${page.next}`);
}
