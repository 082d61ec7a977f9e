/**
 * A recorder's counter: the notary's processor time to record a scan in Group 4, and to copy it with one area black.
 * The first copy's time is mostly PDFium drawing the covered page. For a PDF of text, it is the check of each letter.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createLongScan } from "../packages/notary/test-kit/long-scan.ts";
import { createTextPdf, officeAt, secretArea, startInstruments } from "../packages/registers/test-kit/counter.ts";
import type { Bench, Figure } from "./figure.ts";
import { processorSeconds, startNotary } from "./notary-process.ts";

export const benchCounter: Bench = async ({ folder, quick }) => {
  await using stack = new AsyncDisposableStack();
  const data = join(folder, "counter");
  const { url, pid } = stack.adopt(await startNotary(data, ["--no-ledger"]), (notary) => notary.stop());
  const adminToken = readFileSync(join(data, "admin.token"), "utf8").trim();
  const { clerk, stranger, record } = officeAt(url, await startInstruments({ url, token: adminToken }));

  async function measure(name: string, run: () => Promise<unknown>): Promise<Figure> {
    const before = processorSeconds(pid);
    await run();
    return { name: `${name}: processor time`, value: processorSeconds(pid) - before, unit: "s" };
  }
  let number = "";
  const measureRecording = (pages: number): Promise<Figure> =>
    measure(`store, record and stamp ${pages} pages`, async () => {
      ({ number } = await record(createLongScan(pages), "deed", "WREN, OTTO", "LARK, IDA", { hidden: [secretArea] }));
      await clerk.paper(number, "stamped-copy");
    });
  const copy = (): Promise<unknown> => stranger.paper(number, "certified-copy");

  // Starts the threads, which then stay.
  await measureRecording(1);
  await copy();
  await clerk.storeScan(await createTextPdf(21));
  const text = await createTextPdf(20);
  const figures = [
    { ...(await measureRecording(20)), row: "processor time to store, record and stamp a scan of 20 pages" },
    await measure("their first certified copy", copy),
    await measure("a repeated copy", copy),
    {
      ...(await measure("store 20 pages of text, and prepare their copy", () => clerk.storeScan(text))),
      row: "processor time to store a PDF with 20 full pages of text, and to prepare its copy",
    },
  ];
  if (quick) return figures;
  const limit = await measureRecording(50);
  return [...figures, { ...(await measureRecording(500)), limit, target: { of: "ratio", atMost: 12 } }];
};
