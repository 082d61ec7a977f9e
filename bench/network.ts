/** The time from an empty folder to a notary's first anchor on a consortium's ledger. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { createNetwork, createPlan, targetNames, writeDeploymentFiles } from "@attestry/network";
import { findGeth } from "../packages/network/src/ethereum/geth.ts";
import type { Bench, Figure } from "./figure.ts";
import { loadLocalSigner, makeStatements, startNotary } from "./notary-process.ts";
import { registerBatches } from "./registration.ts";

const attestry = join(import.meta.dirname, "../packages/cli/bin/attestry");
const run = promisify(execFile);

export const benchNetwork: Bench = async ({ folder }) => [
  ...(await timeFirstAnchor(folder)),
  ...(await timeFiles(folder)),
];

/** Times the largest possible plan, from making its keys to writing its files. */
async function timeFiles(folder: string): Promise<Figure[]> {
  const members = Array.from({ length: 10 }, (_, index) => `member${index}`);
  const regions = Array.from({ length: 10 }, (_, index) => `eastus${index}`);
  const figures: Figure[] = [];
  for (const kind of ["quorum", "fabric"]) {
    const times: number[] = [];
    for (const target of targetNames) {
      const path = join(folder, `${kind}-${target}`);
      const before = process.cpuUsage();
      const domain = target === "azure" ? undefined : "ledger.invalid";
      await createNetwork(path, createPlan({ kind, members, nodes: 5, regions, domain }));
      await writeDeploymentFiles(path, target, `${path}-files`);
      const { user, system } = process.cpuUsage(before);
      times.push((user + system) / 1e6);
    }
    const name = `${kind}: keys and files of 50 nodes in 10 regions, slowest target, processor time`;
    figures.push({ name, value: Math.max(...times), unit: "s", target: { of: "value", atMost: 10 } });
  }
  return figures;
}

async function timeFirstAnchor(folder: string): Promise<Figure[]> {
  const geth = await findGeth().catch(() => undefined);
  if (geth === undefined) {
    console.error("bench: a network's first anchor is skipped: there is no geth (scripts/get-geth.sh)");
    return [];
  }
  const network = join(folder, "network");
  const data = join(folder, "anchoring-on-a-network");
  const start = performance.now();
  const elapsedSeconds = (): number => (performance.now() - start) / 1000;
  try {
    await run(attestry, ["network", "new", network, "--kind", "ethereum", "--members", "county,court,police,state"]);
    await run(attestry, ["network", "up", network]);
    const startSeconds = elapsedSeconds();
    const notary = await startNotary(data, ["--network", network, "--anchor-every", "1"]);
    try {
      await registerBatches(notary, await makeStatements(loadLocalSigner(data), 1));
      await waitForFirstAnchor(notary.url);
      return [
        { name: "a network of four organizations starts", value: startSeconds, unit: "s" },
        {
          name: "from nothing to a notary's first anchor on it",
          row: "from an empty folder to the first final anchor, on four geth nodes",
          value: elapsedSeconds(),
          unit: "s",
          target: { of: "value", atMost: 15 },
        },
      ];
    } finally {
      await notary.stop();
    }
  } finally {
    await run(attestry, ["network", "down", network]).catch(() => {});
  }
}

async function waitForFirstAnchor(url: string): Promise<void> {
  for (const deadline = Date.now() + 120_000; Date.now() < deadline; await sleep(50)) {
    const { anchoring } = (await (await fetch(`${url}/v1/status`)).json()) as {
      anchoring: { places: { finalSize: number }[] };
    };
    if (anchoring.places.some(({ finalSize }) => finalSize >= 1)) return;
  }
  throw new Error("no anchor became final within two minutes");
}
