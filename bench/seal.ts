/** Sealing a PDF, with and without a signature: processor time for 1 MB, and memory for 200 MB. */
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { loadKey, seal } from "../packages/cli/src/library/index.ts";
import { testPdf } from "../packages/core/test-kit/pdf.ts";
import { createPdfEditor } from "../packages/notary/src/pdf/pades/pdf/pdf-editor.ts";
import { startCertificateAuthority } from "../packages/platform/test-kit/certificate-authority.ts";
import { type Bench, type Figure, measureTime, median } from "./figure.ts";
import { startNotary } from "./notary-process.ts";

const attestry = join(import.meta.dirname, "../node_modules/.bin/attestry");
const portal = "https://deeds.example.gov";
/** Makes a process print its processor time in ms and its peak memory in MB as it ends. */
const reporter = `process.on("exit", () => {
  const { user, system } = process.cpuUsage();
  const [, peak] = /VmHWM:\\s+(\\d+)/.exec(require("node:fs").readFileSync("/proc/self/status", "utf8"));
  console.error(JSON.stringify({ time: (user + system) / 1000, memory: (peak * 1024) / 1e6 }));
});`;

export const benchSeal: Bench = async ({ folder: parent }) => {
  const folder = join(parent, "seal");
  mkdirSync(folder);
  await using stack = new AsyncDisposableStack();
  const data = join(folder, "notary");
  const { url: server } = stack.adopt(await startNotary(data, ["--no-ledger"]), (notary) => notary.stop());
  const ca = await startCertificateAuthority({ after: (clean) => stack.defer(clean) }, folder);
  const agency = await ca.certify("Deeds", { kind: "RSA 2048" });
  const commonOptions = { server, data, key: await loadKey(undefined, { data }), force: true };
  const signingOptions = { pdfCertificate: agency.file, pdfKey: await loadKey(agency.keyFile), printAddress: portal };
  const variants = [
    ["with the proof alone", {}, []],
    ["signed with RSA, with a QR code", signingOptions, [...agency.options, "--print-address", portal]],
  ] as const;

  const path = join(folder, "scan.pdf");
  writeFileSync(join(folder, "reporter.cjs"), reporter);
  const env = { ...process.env, NODE_OPTIONS: `--require "${join(folder, "reporter.cjs")}"` };
  async function runCommand(options: readonly string[]): Promise<{ time: number; memory: number }> {
    const args = ["seal", path, "--force", "--server", server, "--data", data, ...options];
    return JSON.parse((await promisify(execFile)(attestry, args, { env })).stderr);
  }
  const figures: Figure[] = [];
  for (const [variant, options, cliArgs] of variants) {
    const times: number[] = [];
    for (let round = 0; round < 15; round++) {
      writeScan(path, 1e6);
      times.push((await measureTime(() => seal(path, { ...commonOptions, ...options }))).cpuSeconds * 1000);
    }
    const name = `seal a PDF of 1 MB, ${variant}: processor time`;
    figures.push({ name, value: median(times), unit: "ms", target: { of: "value", atMost: 100 } });
    await runCommand(cliArgs); // fills the compile cache
    figures.push({
      name: "… as a command of its own, with Node's start",
      value: (await runCommand(cliArgs)).time,
      unit: "ms",
    });
  }
  writeScan(path, 200e6);
  const limit = { name: "the file", value: statSync(path).size / 1e6 };
  for (const [variant, , cliArgs] of variants) {
    const value = (await runCommand(cliArgs)).memory;
    figures.push({
      name: `seal a PDF of 200 MB, ${variant}: peak memory`,
      value,
      unit: "MB",
      limit,
      target: { of: "ratio", atMost: 3 },
    });
  }
  rmSync(path);
  return figures;
};

/** A PDF whose bulk is a hundred streams that cannot be compressed, as a scan's pictures are. */
function writeScan(path: string, length: number): void {
  const pdf = createPdfEditor(testPdf("Deed"));
  const picture = randomBytes(length / 100);
  for (let page = 0; page < 100; page++) pdf.addStream(picture);
  pdf.save();
  writeFileSync(path, Buffer.concat(pdf.chunks));
}
