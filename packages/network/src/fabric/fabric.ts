/** The kind `fabric`: Hyperledger Fabric with BFT ordering. Each node is an orderer with a peer beside it. */
import { AttestryError } from "@attestry/core";
import { parseConfiguration, parseFabricBlock } from "@attestry/core/fabric";
import { targetsOf } from "../deploy/targets.ts";
import { pathsOf } from "../folder.ts";
import type { NetworkKind } from "../kind.ts";
import { describeFabric } from "./deployment.ts";
import { makeFirstBlock, quorumOf } from "./first-block.ts";
import { blockFile, openFabric, writeBlock } from "./folder.ts";
import { createMember } from "./members.ts";
import { membership } from "./membership.ts";
import { observe, openMember, start } from "./running.ts";

/** Fabric's rule for channels' names. */
const isChannel = (value: unknown): boolean => typeof value === "string" && /^[a-z][a-z0-9.-]{0,248}$/.test(value);

export const fabric: NetworkKind = {
  settings: {
    channel: {
      initial: () => "records",
      form: "a channel's name: letters, digits, dots and hyphens",
      accepts: isChannel,
    },
  },
  survival: { needed: quorumOf, fewest: 4 },
  async create({ path, plan }) {
    const members = [];
    for (const member of plan.members) members.push(await createMember(path, member));
    const block = makeFirstBlock(String(plan.settings["channel"]), members);
    await writeBlock(blockFile(path, "first"), block);
  },
  async check({ path, plan }) {
    const { firstBlock } = await openFabric({ path, plan });
    const { channel } = parseConfiguration(parseFabricBlock(firstBlock, "USAGE_FILE"));
    if (channel === plan.settings["channel"]) return;
    const message = `${pathsOf(path).plan}: the channel cannot be renamed. Write channel: ${channel}`;
    throw new AttestryError("USAGE_FILE", message);
  },
  start,
  observe,
  openMember,
  ...membership,
  targets: targetsOf(describeFabric),
};
