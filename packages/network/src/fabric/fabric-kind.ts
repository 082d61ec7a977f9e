/** The kind `fabric`: Hyperledger Fabric with BFT ordering. Each node is an orderer with a peer beside it. */
import { AttestryError } from "@attestry/core";
import { parseConfiguration, parseFabricBlock } from "@attestry/core/fabric";
import { createDeploymentTargets } from "../deploy/deployment-targets.ts";
import { networkPathsOf } from "../network-folder.ts";
import type { NetworkKind } from "../network-kind.ts";
import { connectFabricProgram } from "./connect-fabric-program.ts";
import { createMemberKeys, mspIdOf } from "./fabric-members.ts";
import { blockFileOf, loadFabricNetwork, writeBlockFile } from "./fabric-network.ts";
import { ordererQuorumOf } from "./orderer-quorum.ts";

// These load Fabric's message definitions, which takes a tenth of a second, so they are imported only when used.
const loadRuntime = () => import("./fabric-runtime.ts");
const loadMembership = async () => (await import("./fabric-membership.ts")).membership;

/** Fabric's rule for channels' names. */
const isChannelName = (value: unknown): boolean => typeof value === "string" && /^[a-z][a-z0-9.-]{0,248}$/.test(value);

export const fabric: NetworkKind = {
  settings: {
    channel: {
      initialValue: () => "records",
      description: "a channel's name: letters, digits, dots and hyphens",
      accepts: isChannelName,
    },
    proofsFrom: {
      initialValue: () => undefined,
      description: "the number of a configuration block",
      accepts: (value) => value === undefined || (Number.isSafeInteger(value) && Number(value) >= 0),
    },
  },
  faultTolerance: { requiredNodes: ordererQuorumOf, minByzantineNodes: 4 },
  async create({ path, plan }) {
    const members = [];
    for (const member of plan.members) members.push(await createMemberKeys(path, member));
    const { createFirstBlock } = await import("./first-block.ts");
    const block = createFirstBlock(String(plan.settings["channel"]), members);
    await writeBlockFile(blockFileOf(path, "first"), block);
  },
  async check({ path, plan }) {
    const { firstBlock } = await loadFabricNetwork({ path, plan });
    const { channel } = parseConfiguration(parseFabricBlock(firstBlock, "USAGE_FILE"));
    if (channel === plan.settings["channel"]) return;
    const message = `${networkPathsOf(path).planFile}: the channel cannot be renamed. Write channel: ${channel}`;
    throw new AttestryError("USAGE_FILE", message);
  },
  start: async (...args) => (await loadRuntime()).start(...args),
  observe: async (...args) => (await loadRuntime()).observe(...args),
  sendTestAnchor: async (folder, node, timeoutMs) => (await loadRuntime()).sendTestAnchor(folder, node, timeoutMs),
  findAnchoringProblem: async (folder, node) => (await loadRuntime()).findAnchoringProblem(folder, node),
  openMember: async (...args) => (await loadRuntime()).openMember(...args),
  connectProgram: connectFabricProgram,
  readSigners: async (_network, { name }) => [mspIdOf(name)],
  invite: async (...args) => (await loadMembership()).invite(...args),
  join: async (...args) => (await loadMembership()).join(...args),
  accept: async (...args) => (await loadMembership()).accept(...args),
  remove: async (...args) => (await loadMembership()).remove(...args),
  replace: async (...args) => (await loadMembership()).replace(...args),
  renew: async (...args) => (await loadMembership()).renew(...args),
  requestSigner: {
    sign: async (...args) => (await loadMembership()).requestSigner.sign(...args),
    verify: async (...args) => (await loadMembership()).requestSigner.verify(...args),
  },
  targets: createDeploymentTargets(async (folder) => (await import("./fabric-deployment.ts")).describeFabric(folder)),
};
