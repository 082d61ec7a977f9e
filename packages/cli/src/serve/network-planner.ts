/**
 * Data for the portal's page of ledger networks: advice, a new network's files, and the status of the notary's network.
 */
import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import type { NetworkRequest, Networks } from "@attestry/server";
import { packTar } from "modern-tar";

// Imported on demand, since it loads slowly.
const importNetworkPackage = (): Promise<typeof import("@attestry/network")> => import("@attestry/network");

/** @param folder the folder of the network that the notary anchors on */
export function createNetworkPlanner(folder: string | undefined): Networks {
  return {
    kinds: async () => (await importNetworkPackage()).listKinds(),
    status: async () => (folder === undefined ? undefined : (await importNetworkPackage()).readStatus(resolve(folder))),
    async advise(request) {
      const { assessPlan, createPlan, nodesOf } = await importNetworkPackage();
      const plan = createPlan(request);
      const nodes = nodesOf(plan).map(({ name, member, region }) => ({ name, member, region }));
      return { nodes, ...assessPlan(plan, request.target === undefined ? undefined : "deployment") };
    },
    create: buildNetworkArchive,
  };
}

async function buildNetworkArchive(request: NetworkRequest): Promise<Uint8Array> {
  const { areTrialNodes, createNetwork, createPlan, nodesOf, writeDeploymentFiles } = await importNetworkPackage();
  const tempDir = await mkdtemp(join(tmpdir(), "attestry-network-"));
  try {
    const network = join(tempDir, "network");
    const { target, withNotary = false } = request;
    const isComposeTrial = target === "compose" && areTrialNodes(nodesOf(createPlan(request)));
    const needsHosts = target !== undefined && target !== "azure" && !isComposeTrial;
    // The portal's form asks for no host names. The ending .internal is reserved for private networks.
    const domain = needsHosts ? "ledger.internal" : undefined;
    await createNetwork(network, createPlan({ ...request, domain }));
    if (target !== undefined) await writeDeploymentFiles(network, target, join(tempDir, target), { withNotary });
    return await archiveFolder(tempDir);
  } finally {
    await rm(tempDir, { recursive: true, force: true });
  }
}

async function archiveFolder(folder: string): Promise<Uint8Array> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const files = await Promise.all(
    paths.toSorted().map(async (path) => {
      const [body, { mode }] = await Promise.all([readFile(path), stat(path)]);
      const name = relative(folder, path).replaceAll("\\", "/");
      return { header: { name, size: body.length, mode: mode & 0o777 }, body };
    }),
  );
  return gzipSync(await packTar(files));
}
