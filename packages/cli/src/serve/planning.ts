/**
 * Data for the portal's page of ledger networks: advice, a new network's files, and the status of the notary's network.
 */
import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import type { NetworkRequest, Networks } from "@attestry/server";
import { createTarGz } from "../files/tar.ts";

// Imported on demand, since it loads slowly.
const load = (): Promise<typeof import("@attestry/network")> => import("@attestry/network");

/** @param folder the folder of the network that the notary anchors on */
export function planNetworks(folder: string | undefined): Networks {
  return {
    kinds: async () => (await load()).listKinds(),
    status: async () => (folder === undefined ? undefined : (await load()).readStatus(resolve(folder))),
    async advise(wish) {
      const { assessPlan, makePlan, nodesOf } = await load();
      const plan = makePlan(wish);
      const nodes = nodesOf(plan).map(({ name, member, region }) => ({ name, member, region }));
      return { nodes, ...assessPlan(plan) };
    },
    make,
  };
}

async function make(wish: NetworkRequest): Promise<Uint8Array> {
  const { createNetwork, makePlan, writeFiles } = await load();
  const made = await mkdtemp(join(tmpdir(), "attestry-network-"));
  try {
    const network = join(made, "network");
    const { target, withNotary = false } = wish;
    // These two targets need host names, and the portal's form asks for none. The ending .internal is reserved for
    // private networks.
    const domain = target === "kubernetes" || target === "systemd" ? "ledger.internal" : undefined;
    await createNetwork(network, makePlan({ ...wish, domain }));
    if (target !== undefined) await writeFiles(network, target, join(made, target), { withNotary });
    return await archive(made);
  } finally {
    await rm(made, { recursive: true, force: true });
  }
}

async function archive(folder: string): Promise<Uint8Array> {
  const found = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = found.filter((one) => one.isFile()).map((one) => join(one.parentPath, one.name));
  const files = await Promise.all(
    paths.toSorted().map(async (path) => {
      const [bytes, { mode }] = await Promise.all([readFile(path), stat(path)]);
      return { name: relative(folder, path).replaceAll("\\", "/"), bytes, mode: mode & 0o777 };
    }),
  );
  return createTarGz(files, new Date());
}
