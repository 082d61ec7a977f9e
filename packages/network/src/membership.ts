/**
 * Members join and leave by a vote of the others. A newcomer gets an invitation, makes its keys on its own machine, and
 * sends a request that contains no private key. The invitation and the request are untrusted: each kind of network
 * parses its part of them strictly.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { kindForPlan } from "./kind-registry.ts";
import {
  checkRequest,
  readJsonFields,
  readMembershipRequest,
  readRequestTimes,
  saveRequestTimes,
  withFileContext,
  writeMembershipRequest,
  wrongFileError,
} from "./membership-requests.ts";
import { type NetworkFolder, networkPathsOf, writeJson, writePlan } from "./network-folder.ts";
import type { Ballot, JsonFields } from "./network-kind.ts";
import { loadNetworkFolder, loadNetworkToQuery } from "./network-operations.ts";
import {
  buildMember,
  findMember,
  findPlannedNode,
  formatPlan,
  type NetworkPlan,
  type PlanMember,
  toPublicMember,
  withMember,
  withNodes,
  withoutMember,
} from "./network-plan.ts";
import { withPinnedBesu } from "./quorum/besu-versions.ts";
import { checkPlan, parsePlan } from "./read-plan.ts";

/** Writes the file that lets somebody join. @throws UNAVAILABLE_LEDGER if no node runs here */
export async function writeInvitation(path: string, file: string): Promise<void> {
  const network = await loadNetworkFolder(path);
  const { plan } = network;
  const sharedPlan = { ...plan, members: plan.members.map(toPublicMember) };
  const requestTimes = Object.fromEntries(await readRequestTimes(path));
  await writeJson(file, {
    version: 1,
    plan: formatPlan(sharedPlan),
    requests: requestTimes,
    ...(await kindForPlan(plan).invite(network)),
  });
}

export interface JoinOptions {
  readonly invitation: string;
  /** A new folder, on the newcomer's own machine. */
  readonly path: string;
  readonly member: string;
  readonly nodes: number;
  readonly region?: string | undefined;
  /**
   * The hosts at which the other members reach the newcomer's nodes, one for each node. Only for nodes on dedicated
   * machines.
   */
  readonly hosts?: readonly string[] | undefined;
  /** The addresses that its nodes' connections come from. */
  readonly outbound?: readonly string[] | undefined;
  /** Where the request is written. */
  readonly request: string;
}

/**
 * Makes the newcomer's folder and keys, and the request for the members.
 * @returns the request's fingerprint
 * @throws USAGE_FILE, CONFLICT_EXISTS, USAGE
 */
export async function joinNetwork(options: JoinOptions): Promise<string> {
  const { path, request } = options;
  const invitation = await readJsonFields(options.invitation, "an invitation");
  if (typeof invitation["plan"] !== "string") throw wrongFileError(options.invitation, "an invitation");
  const invitationPlan = parsePlan(invitation["plan"], `the plan in ${options.invitation}`);
  // Others must not choose the addresses that this machine contacts.
  const plan = { ...invitationPlan, members: invitationPlan.members.map(toPublicMember) };
  const member = withPinnedBesu(plan.kind, buildMember(options));
  const network = { path, plan: checkPlan(withMember(plan, member)) };
  const fields = await withFileContext(options.invitation, "an invitation", () =>
    kindForPlan(plan).join(network, member, invitation),
  );
  await saveRequestTimes(path, Object(invitation["requests"]));
  return writeMembershipRequest(network, member, fields, request);
}

/**
 * Replaces a lost or expiring node key, and writes the request for the members.
 * @returns the request's fingerprint
 * @throws USAGE, NOT_FOUND
 */
export async function replaceNode(path: string, name: string, requestFile: string): Promise<string> {
  const network = await loadNetworkFolder(path);
  const { plan } = network;
  const node = findPlannedNode(plan, name);
  const { replace } = kindForPlan(plan);
  if (replace === undefined) throw new AttestryError("USAGE", `Nodes of kind ${plan.kind} keep their keys.`);
  return writeMembershipRequest(
    network,
    findLocalMember(network, node.member),
    await replace(network, node),
    requestFile,
  );
}

/**
 * Reissues a member's certificates, and makes the request for the others.
 * @returns the request's fingerprint
 * @throws USAGE, NOT_FOUND
 */
export async function renewMember(path: string, name: string, requestFile: string): Promise<string> {
  const network = await loadNetworkFolder(path);
  const { kind } = network.plan;
  const { renew } = kindForPlan(network.plan);
  if (renew === undefined) {
    const message = `Nodes of kind ${kind} have no certificates to renew. For a new key: attestry network replace`;
    throw new AttestryError("USAGE", message);
  }
  return writeMembershipRequest(network, findLocalMember(network, name), await renew(network, name), requestFile);
}

function findLocalMember({ path, plan }: NetworkFolder, name: string): PlanMember {
  const member = findMember(plan, name);
  if (existsSync(networkPathsOf(path).keysFolder(name))) return member;
  throw new AttestryError(
    "NOT_FOUND",
    `The keys of ${name} are not here. Run the command on the machine that has them.`,
  );
}

export interface VoteOutcome extends Omit<Ballot, "signaturesToCarry"> {
  readonly member: string;
  /** The file with the signatures so far, which the next member votes with. */
  readonly ballot?: string;
}

/**
 * Votes for a newcomer, or for a member's request.
 * @param fingerprint The request's fingerprint, as its author reported it.
 * @throws USAGE, USAGE_FILE, CONFLICT_INCOMPLETE while its nodes are not connected, UNAVAILABLE_LEDGER
 */
export async function acceptMember(path: string, file: string, fingerprint?: string): Promise<VoteOutcome> {
  const network = await loadNetworkToQuery(path);
  const request = await readMembershipRequest(file);
  const { member, fields, carriedSignatures } = request;
  const normalize = (text: string): string => text.toLowerCase().replace(/[\s:-]/g, "");
  if (fingerprint !== undefined && normalize(fingerprint) !== normalize(request.fingerprint)) {
    const message = `${file} has another fingerprint: ${request.fingerprint}. Nothing was voted. Ask ${member.name} for its request again.`;
    throw new AttestryError("USAGE", message);
  }
  const isSigned = await checkRequest(network, request);
  const plan = checkPlan(applyMemberRequest(network.plan, member, isSigned));
  const isMember = plan.members.length === network.plan.members.length;
  const saveRequestTime = () => saveRequestTimes(path, isSigned ? { [member.name]: request.createdAt } : {});
  if (isMember) await saveRequestTime(); // voids the member's earlier requests, even if this vote fails
  const ballot = await withFileContext(file, "a request to join", () =>
    kindForPlan(plan).accept(network, member, fields, carriedSignatures),
  );
  if (!isMember) await saveRequestTime();
  await writePlan(network, plan);
  return toVoteOutcome(path, member.name, ballot, fields);
}

/**
 * Returns the plan with the member's nodes as requested. A member may move its nodes but not add any, since each node
 * has a vote.
 */
function applyMemberRequest(plan: NetworkPlan, member: PlanMember, isSigned: boolean): NetworkPlan {
  const existingMember = plan.members.find(({ name }) => name === member.name);
  if (existingMember === undefined) return withMember(plan, member);
  const namesOf = ({ nodes }: PlanMember): string => nodes.map(({ name }) => name).join(", ");
  if (namesOf(existingMember) !== namesOf(member)) {
    throw new AttestryError(
      "USAGE",
      `${member.name} has the nodes ${namesOf(existingMember)}, and its request names others. Nothing was voted.`,
    );
  }
  return isSigned
    ? withNodes(plan, (node) => ({ ...node, ...member.nodes.find(({ name }) => name === node.name) }))
    : plan;
}

/**
 * Votes to remove a member.
 * @param file the ballot of the member who voted before, where the kind has ballots
 * @throws USAGE if there is none of that name, UNAVAILABLE_LEDGER
 */
export async function removeMember(path: string, name: string, file?: string): Promise<VoteOutcome> {
  const network = await loadNetworkToQuery(path);
  const { plan } = network;
  findMember(plan, name);
  if (plan.members.length === 1)
    throw new AttestryError("USAGE", `${name} is the only member. Stop the network instead.`);
  const vote = (carriedSignatures?: unknown) => kindForPlan(plan).remove(network, name, carriedSignatures);
  const voteWithBallotFile = async (ballotFile: string): Promise<Ballot> => {
    const description = `a ballot for ${name} to leave`;
    const { leaving, votes } = await readJsonFields(ballotFile, description);
    if (leaving !== name) throw wrongFileError(ballotFile, description);
    return withFileContext(ballotFile, description, () => vote(votes));
  };
  const ballot = await (file === undefined ? vote() : voteWithBallotFile(file));
  if (ballot.decided) {
    await saveRequestTimes(path, { [name]: ((await readRequestTimes(path)).get(name) ?? 0) + 1 });
    await writePlan(network, withoutMember(plan, name));
  }
  return toVoteOutcome(path, name, ballot, { version: 1, leaving: name });
}

async function toVoteOutcome(
  path: string,
  member: string,
  { signaturesToCarry, ...vote }: Ballot,
  ballotFields: JsonFields,
): Promise<VoteOutcome> {
  if (signaturesToCarry === undefined) return { member, ...vote };
  const ballotFile = join(path, `ballot-${member}.json`);
  await writeJson(ballotFile, { ...ballotFields, votes: signaturesToCarry });
  return { member, ...vote, ballot: ballotFile };
}
