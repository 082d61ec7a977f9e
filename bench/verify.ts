/**
 * Times offline verification in a warmed-up process, against its signature checks alone, and the installed command's start.
 *
 * Verifying takes four signature checks, and a third more time for parsing and hashing.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  emptyTrust,
  encodeUtf8,
  parseProofFile,
  parseThumbprintUri,
  parseVerifierKey,
  sha256,
  type Trust,
  verify,
} from "@attestry/core";
import { type Bench, type Figure, measureSeconds, median } from "./figure.ts";
import { measureVerifyRate } from "./limits.ts";
import { buildInstalledCommand, startNotary } from "./notary-process.ts";

const command = join(import.meta.dirname, "../node_modules/.bin/attestry");

export const benchVerify: Bench = async ({ folder, quick }) => {
  const data = join(folder, "verify");
  const notary = await startNotary(data, ["--no-ledger"]);
  const file = join(folder, "deed.pdf");
  writeFileSync(file, "%PDF-1.7 a deed");
  let trust: Trust;
  try {
    execFileSync(command, ["notarize", file, "--server", notary.url, "--data", data], { stdio: "pipe" });
    const status = (await (await fetch(`${notary.url}/v1/status`)).json()) as {
      origin: string;
      verifierKeys: string[];
      receiptKey: string;
    };
    const log = {
      origin: status.origin,
      verifierKeys: status.verifierKeys.map(parseVerifierKey),
      receiptKeys: [parseThumbprintUri(status.receiptKey) ?? new Uint8Array()],
      basis: "this run",
    };
    trust = { ...emptyTrust, logs: [log] };
  } finally {
    await notary.stop();
  }
  const proof = new Uint8Array(readFileSync(`${file}.proof`));
  const digest = sha256(encodeUtf8("%PDF-1.7 a deed"));
  const receiptCount = parseProofFile(proof).receipts.length;
  if (receiptCount !== 1) throw new Error("the bench expects a proof with one receipt");
  const rates: number[] = [];
  const limits: number[] = [];
  for (let round = 0; round < (quick ? 3 : 7); round++) {
    // A proof carries two ES256 signatures (statement, receipt), one Ed25519 and one ML-DSA-44 (checkpoint).
    const secondsPerProof =
      2 / measureVerifyRate("ES256", 500) +
      1 / measureVerifyRate("EdDSA", 500) +
      1 / measureVerifyRate("ML-DSA-44", 500);
    limits.push(1 / secondsPerProof);
    const count = 1000;
    const elapsedSeconds = await measureSeconds(async () => {
      for (let i = 0; i < count; i++) {
        const report = await verify({ proof, digest, trust });
        if (report.verdict !== "verified") throw new Error(report.summary);
      }
    });
    rates.push(count / elapsedSeconds);
  }
  return [
    await measureCommandStart(["verify", file, "--offline", "--data", data]),
    {
      name: "verify a proof offline, warm",
      row: "verify proofs in a running program, on one core",
      value: median(rates),
      unit: "/s",
      limit: { name: "four signature checks alone", value: median(limits) },
      target: { of: "ratio", atLeast: 0.7 },
    },
  ];
};

/** The installed command and an empty Node program take turns. The first round fills the compile cache. */
async function measureCommandStart(args: readonly string[]): Promise<Figure> {
  const installedCommand = buildInstalledCommand();
  const measure = async (program: string, programArgs: readonly string[]): Promise<number> =>
    1000 * (await measureSeconds(() => execFileSync(program, programArgs, { stdio: "pipe" })));
  const [, ...rounds] = await Array.fromAsync({ length: 22 }, async () => ({
    command: await measure(installedCommand, args),
    node: await measure(process.execPath, ["-e", "0"]),
  }));

  return {
    name: "attestry verify, cold",
    row: "`attestry verify --offline` on one file",
    value: median(rounds.map((round) => round.command)),
    unit: "ms",
    limit: { name: "`node -e 0`", value: median(rounds.map((round) => round.node)) },
    target: { of: "ratio", atMost: 4 },
  };
}
