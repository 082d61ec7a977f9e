/** The notary's processor time for an entry's certificate, and for a court's package, which has one for each exhibit. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { storeExhibit } from "./exhibits.ts";
import type { Bench, Figure } from "./figure.ts";
import { processorSeconds, startNotary } from "./notary-process.ts";

const repeatCount = 20;

export const benchPapers: Bench = async ({ folder, quick }) => {
  await using stack = new AsyncDisposableStack();
  const data = join(folder, "papers");
  const { url, pid } = stack.adopt(await startNotary(data, ["--no-ledger"]), (running) => running.stop());
  const notary = { url, data, token: readFileSync(join(data, "admin.token"), "utf8").trim() };
  const exhibits = await Array.fromAsync({ length: quick ? 12 : 60 }, (_, index) =>
    storeExhibit(notary, `note-${index}.txt`, Buffer.from(`Note ${index}`)),
  );

  async function download(path: string): Promise<void> {
    const response = await fetch(url + path, { headers: { authorization: `Bearer ${notary.token}` } });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    await response.bytes();
  }
  async function measure(name: string, count: number, run: () => Promise<void>): Promise<Figure> {
    const before = processorSeconds(pid);
    for (let done = 0; done < count; done++) await run();
    return { name: `${name}: processor time`, value: (processorSeconds(pid) - before) / count, unit: "s" };
  }
  const downloadCertificate = (): Promise<void> => download("/v1/entries/1/certificate.pdf");

  return [
    await measure("a first certificate", 1, downloadCertificate),
    await measure("a repeated certificate", repeatCount, downloadCertificate),
    await measure(`a package of ${exhibits.length} small exhibits`, 1, async () => {
      const request = { key: randomUUID(), exhibits, purpose: "measuring" };
      await download(`/v1/packages/${(await createDisclosureSenderClient(notary).export(request)).id}`);
    }),
  ];
};
