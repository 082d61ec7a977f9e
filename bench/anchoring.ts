/** Measures how much anchoring slows registration, its cost on the ledger, and the time to verify an anchored proof. */
import { join } from "node:path";
import {
  emptyTrust,
  parseEvmAnchor,
  parseProofFile,
  parseThumbprintUri,
  parseVerifierKey,
  verify,
} from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { defaultSchedule } from "@attestry/server";
import { type Bench, measureSeconds, median } from "./figure.ts";
import { loadLocalSigner, makeStatements, startNotary } from "./notary-process.ts";
import { registerBatches } from "./registration.ts";

export const benchAnchoring: Bench = async ({ folder, quick }) => {
  const plainData = join(folder, "plain");
  const anchoredData = join(folder, "anchored");
  const plainNotary = await startNotary(plainData, ["--no-ledger"]);
  const anchoredNotary = await startNotary(anchoredData);
  try {
    const count = 512 * (quick ? 20 : 40);
    const ratios: number[] = [];
    const rates: number[] = [];
    const sides = [
      { notary: plainNotary, signer: loadLocalSigner(plainData) },
      { notary: anchoredNotary, signer: loadLocalSigner(anchoredData) },
    ] as const;
    // Warm up both notaries before measuring.
    for (const { notary, signer } of sides) await registerBatches(notary, await makeStatements(signer, count));
    for (let round = 0; round < (quick ? 3 : 5); round++) {
      const rateOff = await measureRate(sides[0], count);
      const rateOn = await measureRate(sides[1], count);
      ratios.push(rateOn / rateOff);
      rates.push(rateOn);
    }
    const rate = median(rates);
    const { gas, verifyMs } = await measureAnchoredProof(anchoredNotary.url);
    const transactionsPerMillion = (perSecond: number): number =>
      Math.ceil(Math.max(1e6 / perSecond / (defaultSchedule.everyMs / 1000), 1e6 / defaultSchedule.everyEntries));
    return [
      {
        name: "registration with anchoring on",
        row: "register batches while anchoring",
        value: rate,
        unit: "/s",
        limit: { name: "without a ledger", value: rate / median(ratios) },
        target: { of: "ratio", atLeast: 0.97 },
      },
      {
        name: "gas of one anchor",
        row: "an anchor, on a chain with the P-256 precompile (EIP-7951)",
        value: gas,
        unit: "gas",
      },
      { name: "transactions per million thumbprints at full rate", value: transactionsPerMillion(rate), unit: "tx" },
      { name: "transactions per million thumbprints at 100/s", value: transactionsPerMillion(100), unit: "tx" },
      { name: "gas per million thumbprints at 100/s", value: gas * transactionsPerMillion(100), unit: "gas" },
      {
        name: "verify statement, receipt and anchor, warm",
        value: verifyMs,
        unit: "ms",
        target: { of: "value", atMost: 5 },
      },
    ];
  } finally {
    await plainNotary.stop();
    await anchoredNotary.stop();
  }
};

async function measureRate(
  { notary, signer }: { notary: { url: string }; signer: ReturnType<typeof loadLocalSigner> },
  count: number,
): Promise<number> {
  return registerBatches(notary, await makeStatements(signer, count));
}

/** Waits until an anchor is final, then times verifying the anchored proof of entry 0, with the block's hash pinned. */
async function measureAnchoredProof(url: string): Promise<{ gas: number; verifyMs: number }> {
  const client = createNotaryClient({ url });
  const anchor = await awaitAnchor(client);
  const nodeUrl = String(anchor.about["url"]);
  const block = (await rpc(nodeUrl, "eth_getBlockByNumber", [`0x${(anchor.block ?? 0).toString(16)}`, true])) as {
    hash: string;
    transactions: { hash: string }[];
  };
  const receipt = (await rpc(nodeUrl, "eth_getTransactionReceipt", [block.transactions[0]?.hash])) as {
    gasUsed: string;
  };
  const bytes = await client.proofFile(0);
  const proof = parseProofFile(bytes);
  const evm = parseEvmAnchor(proof.receipts.flatMap(({ evidence }) => evidence.anchors ?? [])[0] ?? new Uint8Array());
  const status = await client.status();
  const firstAnchorBlock = (await rpc(nodeUrl, "eth_getBlockByNumber", [
    `0x${(await findFirstAnchorBlock(client)).toString(16)}`,
    false,
  ])) as {
    hash: string;
  };
  const ledger = {
    kind: "evm",
    name: "local",
    chainId: evm.chainId,
    contract: evm.contract,
    blockHashes: [Uint8Array.fromHex(firstAnchorBlock.hash.slice(2))],
    basis: "this run",
  } as const;
  const log = {
    origin: status.origin,
    verifierKeys: status.verifierKeys.map(parseVerifierKey),
    receiptKeys: [parseThumbprintUri(status.receiptKey) ?? new Uint8Array()],
    basis: "this run",
  };
  const trust = { ...emptyTrust, logs: [log], ledgers: [ledger] };
  const digest = proof.statement.digest;
  const verifyOnce = async (): Promise<void> => {
    const report = await verify({ proof: bytes, digest, trust });
    const isVerified =
      report.verdict === "verified" &&
      report.checks.some(({ name, status: checkStatus }) => name === "anchors" && checkStatus === "pass");
    if (!isVerified) throw new Error(JSON.stringify(report.checks));
  };
  for (let i = 0; i < 50; i++) await verifyOnce();
  const times: number[] = [];
  for (let i = 0; i < 300; i++) times.push(1000 * (await measureSeconds(verifyOnce)));
  return { gas: Number(receipt.gasUsed), verifyMs: median(times) };
}

type Client = ReturnType<typeof createNotaryClient>;

async function awaitAnchor(client: Client): Promise<Awaited<ReturnType<Client["anchors"]>>[number]> {
  for (const deadline = Date.now() + 60_000; Date.now() < deadline;) {
    const finalAnchor = (await client.anchors(500)).find(({ state }) => state === "final");
    if (finalAnchor !== undefined) return finalAnchor;
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
  throw new Error("no anchor became final within a minute");
}

/** The block of the first anchor, which covers entry 0. */
async function findFirstAnchorBlock(client: Client): Promise<number> {
  const finalAnchors = (await client.anchors(500)).filter(({ state }) => state === "final");
  return finalAnchors.at(-1)?.block ?? 0;
}

async function rpc(url: string, method: string, params: readonly unknown[]): Promise<unknown> {
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
  const response = await fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body });
  return ((await response.json()) as { result: unknown }).result;
}
