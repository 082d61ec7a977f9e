/**
 * Several organizations found a Besu network together, so that each deploys its nodes only once. Each founder makes its
 * own keys, and sends the others a public file. From the same files, every founder derives the same network.
 */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { AttestryError, encodeUtf8, sha256 } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { anyObject } from "@attestry/core/internal/schema";
import { checkOneCloud, checkRegion } from "./deploy/azure/azure-regions.ts";
import { parseMemberCard } from "./evm/evm-invitation.ts";
import { createMemberKeys } from "./evm/evm-keys.ts";
import { hasOwnAddresses } from "./evm/evm-membership.ts";
import { type EvmMemberCard, evmPathsOf } from "./evm/evm-network.ts";
import type { JoinOptions } from "./membership.ts";
import { fingerprintOf, readJsonFields, withFileContext, wrongFileError } from "./membership-requests.ts";
import { checkEmpty, networkPathsOf, readJson, writeFileAtomic, writeJson } from "./network-folder.ts";
import {
  areTrialNodes,
  buildMember,
  formatPlan,
  type NetworkPlan,
  type PlanMember,
  toPublicMember,
} from "./network-plan.ts";
import { withPinnedBesu } from "./quorum/besu-versions.ts";
import { createQbftGenesis } from "./quorum/qbft-genesis.ts";
import { checkPlan, readMember } from "./read-plan.ts";

interface Founder {
  readonly member: PlanMember;
  readonly card: EvmMemberCard;
}

const founderFileOf = (path: string, member: string): string => join(path, `founder-${member}.json`);

/**
 * Makes a founder's keys in a new folder.
 * @returns the path of the file for the other founders
 * @throws USAGE, CONFLICT_EXISTS
 */
export async function prepareFounder(options: Omit<JoinOptions, "invitation" | "request">): Promise<string> {
  const { path } = options;
  const member = withPinnedBesu("quorum", buildMember(options));
  checkPlacement(member);
  await checkEmpty(path);

  const file = founderFileOf(path, member.name);
  await writeJson(file, { version: 1, founder: member, card: await createMemberKeys(path, member) });
  return file;
}

/** A node without a host runs on Azure. One founder's misspelled region would stop every founder's deployment files. */
function checkPlacement({ name, nodes }: PlanMember): void {
  if (areTrialNodes(nodes))
    throw new AttestryError("USAGE", "Give --region or --host. For a trial on this machine, run attestry network new.");

  const regions = nodes.filter(({ host }) => host === undefined).map(({ region }) => region);
  for (const region of regions) checkRegion(region, "with --region, or give --host outside Azure");
  checkOneCloud(name, regions);
}

/**
 * Writes the plan and the first block into a folder that `prepareFounder` made.
 * @param files the other founders' files, in any order
 * @returns a fingerprint, which is the same for all founders only if they have the same network
 * @throws USAGE, USAGE_FILE, NOT_FOUND, CONFLICT_EXISTS if the folder has another network
 */
export async function assembleNetwork(
  path: string,
  files: readonly string[],
): Promise<{ readonly plan: NetworkPlan; readonly fingerprint: string }> {
  const ownFounder = await readOwnFounder(path);
  const otherFounders = (await Promise.all(files.map(readFounder))).filter(
    (founder) => !isDeepStrictEqual(founder, ownFounder),
  );
  if (otherFounders.length === 0) throw new AttestryError("USAGE", "Name the file of each other founder.");

  const founders = [ownFounder, ...otherFounders].sort((a, b) => (a.member.name < b.member.name ? -1 : 1));
  const cards = founders.map(({ card }) => card);
  const plan = createFoundersPlan(founders);
  const genesis = createQbftGenesis(plan, cards);
  const result = { plan, fingerprint: fingerprintOf({ plan: formatPlan(plan), cards, genesis }) };
  if (await hasNetwork(path, genesis)) return result;

  const { cardFile, planFile } = networkPathsOf(path);
  for (const { card } of otherFounders) await writeJson(cardFile(card.name), card);
  await writeJson(evmPathsOf(path).genesisFile, genesis);
  await writeFileAtomic(planFile, formatPlan(plan)); // last, since the plan marks the folder as a network
  return result;
}

async function readOwnFounder(path: string): Promise<Founder> {
  const members = await readdir(join(path, "keys")).catch(fallbackIf(isMissing, []));
  const file = members.map((member) => founderFileOf(path, member)).find(existsSync);
  if (file !== undefined) return readFounder(file);
  throw new AttestryError("NOT_FOUND", `${path} has no founder's keys. Make them first: attestry network prepare`);
}

async function readFounder(file: string): Promise<Founder> {
  const description = "a founder's file from attestry network prepare";
  const fields = await readJsonFields(file, description);
  const member = await Promise.try(() => toPublicMember(readMember(fields["founder"]))).catch((cause: unknown) => {
    throw wrongFileError(file, description, cause);
  });
  if (member.nodes.length === 0) throw wrongFileError(file, description);

  return { member, card: await withFileContext(file, description, async () => parseMemberCard(fields, member)) };
}

/** The chain's id follows from the founders' keys, so that nobody has to choose it. */
function createFoundersPlan(founders: readonly Founder[]): NetworkPlan {
  const cards = founders.map(({ card }) => card);
  const digest = Buffer.from(sha256(encodeUtf8(cards.map(({ account }) => account).join())));
  const settings = { chainId: 100_000 + (digest.readUInt32BE() % 2 ** 30), blockPeriod: 1, maySend: "members" };
  const plan = checkPlan({ kind: "quorum", settings, members: founders.map(({ member }) => member) });

  const suspects = cards.filter((card) => !hasOwnAddresses(cards, card)).map(({ name }) => name);
  if (suspects.length === 0) return plan;
  const message = `A key in the file of ${suspects.join(" or ")} is damaged, or is not that founder's. Ask for the file again.`;
  throw new AttestryError("USAGE_FILE", message);
}

/** @throws CONFLICT_EXISTS if the folder's network has another first block, since that network may be running */
async function hasNetwork(path: string, genesis: object): Promise<boolean> {
  const { planFile } = networkPathsOf(path);
  if (!existsSync(planFile)) return false;
  if (isDeepStrictEqual(await readJson(evmPathsOf(path).genesisFile, anyObject), genesis)) return true;

  const message = `${path} has another network already. If that network is deployed, add members with attestry network invite. If not, delete ${planFile}, and run this again.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}
