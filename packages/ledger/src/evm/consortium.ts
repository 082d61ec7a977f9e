/**
 * Changes that a contract's members decide together: members, writers, and keys of logs.
 *
 * Registering a log takes a vote too. If names were first come, first served, one stolen account could take and block
 * the name of somebody else's log.
 */
import type { PublicKey, Signer } from "@attestry/core";
import { type ContractEventName, decodeFunctionData, encodeEventTopics, parseEventLogs } from "viem";
import { abi } from "./anchors-abi.ts";
import {
  type Address,
  type ContractRef,
  encodeCall,
  encodeRotationMessage,
  type Hex,
  hashOrigin,
  keyCoordinates,
  readContract,
  signForContract,
} from "./anchors-contract.ts";
import { notInRoleError, type Role, roleIds } from "./contract-errors.ts";
import { readEventPages } from "./event-pages.ts";
import type { EvmAccount } from "./evm-account.ts";
import { sendVote } from "./send-vote.ts";
import { type TransactionReceipt, transact } from "./transact.ts";

/** The coordinates of a log's P-256 key, 32 bytes each. */
export interface LogKey {
  readonly x: Hex;
  readonly y: Hex;
}

export type ConsortiumAction =
  | { readonly kind: "add-member"; readonly member: Address }
  /** The member's writers are removed too. */
  | { readonly kind: "remove-member"; readonly member: Address }
  | { readonly kind: "add-writer"; readonly member: Address; readonly account: Address }
  | { readonly kind: "remove-writer"; readonly account: Address }
  /** Registers a log, or replaces a lost key. */
  | { readonly kind: "set-log-key"; readonly origin: string; readonly key: LogKey };

export interface Proposal {
  readonly id: Hex;
  /** Undefined for an unknown call, which would fail. */
  readonly action: ConsortiumAction | undefined;
  readonly approvals: number;
  /** Whole seconds since 1970. */
  readonly deadline: number;
}

export interface Consortium {
  readonly members: readonly Address[];
  readonly writers: readonly { readonly member: Address; readonly account: Address }[];
  readonly logs: readonly { readonly origin: string; readonly key: LogKey; readonly size: number }[];
  /** Proposals that can still be approved. */
  readonly proposals: readonly Proposal[];
}

/** @throws UNAVAILABLE_LEDGER, POLICY_LEDGER */
export async function readConsortium(contractRef: ContractRef): Promise<Consortium> {
  // Proposals come first. One that is decided meanwhile then shows as carried out, and nobody proposes it again.
  const proposalEvents = await readEvents(contractRef, "Proposed");
  const proposals = await Promise.all(proposalEvents.map(({ args }) => readAnyProposal(contractRef, args.id)));
  const members = await readContract(contractRef, "getMembers", []);
  const accounts = await readContract(contractRef, "getWriters", []);
  const writers = await Promise.all(
    accounts.map(async (account) => ({ account, member: await readContract(contractRef, "memberOf", [account]) })),
  );
  const registrations = await readEvents(contractRef, "LogRegistered");
  const logs = await Promise.all(
    registrations.map(async ({ args }) => {
      const { keyX, keyY, latestSize } = await readContract(contractRef, "logOf", [args.originHash]);
      return { origin: args.origin, key: { x: keyX, y: keyY }, size: Number(latestSize) };
    }),
  );
  const now = Date.now() / 1000;
  return { members, writers, logs, proposals: proposals.filter(({ deadline }) => deadline >= now) };
}

/** The result of a proposal or an approval: `executed`, or how many of how many members have approved so far. */
export interface Decision {
  readonly id: Hex;
  readonly executed: boolean;
  readonly approvals: number;
  readonly members: number;
}

/**
 * Proposes an action, and approves it for the account's member; if that is the only member, the action is carried out.
 * @throws POLICY_LEDGER with the reason `not-a-member`, or why the action cannot be carried out; UNAVAILABLE_LEDGER
 */
export async function proposeAction(
  contractRef: ContractRef,
  account: EvmAccount,
  action: ConsortiumAction,
): Promise<Decision> {
  return readDecision(contractRef, proposalIdOf(await sendCall(contractRef, account, encodeProposal(action))));
}

export const encodeProposal = (action: ConsortiumAction): Hex => encodeCall("propose", [encodeAction(action)]);

/** The id of the proposal that a transaction made. */
export function proposalIdOf({ topics }: TransactionReceipt): Hex {
  const [topic] = encodeEventTopics({ abi, eventName: "Proposed" });
  return topics.find((event) => event[0] === topic)?.[1] as Hex;
}

/**
 * The proposal with that id; undefined when it was decided, or never existed.
 * @throws UNAVAILABLE_LEDGER, POLICY_LEDGER
 */
export async function readProposal(contractRef: ContractRef, id: Hex): Promise<Proposal | undefined> {
  const proposal = await readAnyProposal(contractRef, id);
  return proposal.deadline === 0 ? undefined : proposal;
}

/**
 * Approves another member's proposal.
 * @throws POLICY_LEDGER with the reason `not-a-member`, `UnknownProposal` or `ProposalLapsed`
 */
export async function approveProposal(contractRef: ContractRef, account: EvmAccount, id: Hex): Promise<Decision> {
  const isOpen = async (): Promise<boolean> => (await readProposal(contractRef, id)) !== undefined;
  const wasOpen = await isOpen();
  await sendVote(
    () => sendCall(contractRef, account, encodeCall("approve", [id])),
    async () => wasOpen && !(await isOpen()),
  );
  return readDecision(contractRef, id);
}

/** Whether the log is registered in the contract with this key. It reads no events. @throws UNAVAILABLE_LEDGER */
export async function hasLogKey(contractRef: ContractRef, origin: string, { x, y }: LogKey): Promise<boolean> {
  const { keyX, keyY } = await readContract(contractRef, "logOf", [hashOrigin(origin)]);
  return keyX === x && keyY === y;
}

/** Whether the account may anchor. @throws UNAVAILABLE_LEDGER */
export async function isWriter(contractRef: ContractRef, account: string): Promise<boolean> {
  const writers = await readContract(contractRef, "getWriters", []);
  return writers.some((writer) => writer.toLowerCase() === account.toLowerCase());
}

/** Whether the log is registered in the contract with a key other than this one. @throws UNAVAILABLE_LEDGER */
export async function hasOtherLogKey(contractRef: ContractRef, origin: string, { x, y }: LogKey): Promise<boolean> {
  const { keyNumber, keyX, keyY } = await readContract(contractRef, "logOf", [hashOrigin(origin)]);
  return keyNumber !== 0n && (keyX !== x || keyY !== y);
}

/**
 * Replaces a log's key, with a signature of the current one; a writer sends it.
 * @throws POLICY_LEDGER, UNAVAILABLE_LEDGER
 */
export async function rotateLogKey(
  contractRef: ContractRef,
  account: EvmAccount,
  { origin, present, next }: { origin: string; present: Signer; next: PublicKey },
): Promise<void> {
  const key = keyCoordinates({ publicKey: next });
  const { keyNumber } = await readContract(contractRef, "logOf", [hashOrigin(origin)]);
  const { r, s } = await signForContract(present, encodeRotationMessage(contractRef, { origin, keyNumber, next: key }));
  await sendCall(contractRef, account, encodeCall("rotateLogKey", [hashOrigin(origin), key.x, key.y, r, s]));
}

/**
 * Gives up a role of the sending account; a member's writers are removed too.
 * @throws POLICY_LEDGER when it does not have the role; UNAVAILABLE_LEDGER
 */
export async function resignRole(contractRef: ContractRef, account: EvmAccount, role: Role): Promise<void> {
  const { address } = account;
  const holders = await readContract(contractRef, role === "member" ? "getMembers" : "getWriters", []);
  if (!holders.includes(address)) throw notInRoleError(role, address);
  await sendCall(contractRef, account, encodeCall("renounceRole", [roleIds[role], address]));
}

function sendCall(contractRef: ContractRef, account: EvmAccount, data: Hex): ReturnType<typeof transact> {
  return transact({ ...contractRef, account, to: contractRef.contract, getCallData: async () => data });
}

export async function readDecision(contractRef: ContractRef, id: Hex): Promise<Decision> {
  const { deadline, approvals } = await readAnyProposal(contractRef, id);
  const members = await readContract(contractRef, "getMembers", []);
  return { id, executed: deadline === 0, approvals, members: members.length };
}

async function readAnyProposal(contractRef: ContractRef, id: Hex): Promise<Proposal> {
  const [action, deadline] = await readContract(contractRef, "proposals", [id]);
  const approvals = await readContract(contractRef, "approvalsOf", [id]);
  return { id, action: parseAction(action), approvals: Number(approvals), deadline: Number(deadline) };
}

function encodeAction(action: ConsortiumAction): Hex {
  switch (action.kind) {
    case "add-member":
      return encodeCall("addMember", [action.member]);
    case "remove-member":
      return encodeCall("removeMember", [action.member]);
    case "add-writer":
      return encodeCall("addWriter", [action.member, action.account]);
    case "remove-writer":
      return encodeCall("removeWriter", [action.account]);
    case "set-log-key":
      return encodeCall("setLogKey", [action.origin, action.key.x, action.key.y]);
  }
}

function parseAction(data: Hex): ConsortiumAction | undefined {
  let decoded: ReturnType<typeof decodeFunctionData<typeof abi>>;
  try {
    decoded = decodeFunctionData({ abi, data });
  } catch {
    return undefined; // harmless: probe
  }
  const { functionName, args } = decoded;
  switch (functionName) {
    case "addMember":
      return { kind: "add-member", member: args[0] };
    case "removeMember":
      return { kind: "remove-member", member: args[0] };
    case "addWriter":
      return { kind: "add-writer", member: args[0], account: args[1] };
    case "removeWriter":
      return { kind: "remove-writer", account: args[0] };
    case "setLogKey":
      return { kind: "set-log-key", origin: args[0], key: { x: args[1], y: args[2] } };
    default:
      return undefined;
  }
}

async function readEvents<N extends ContractEventName<typeof abi>>({ rpc, contract }: ContractRef, eventName: N) {
  const topics = encodeEventTopics({ abi, eventName } as Parameters<typeof encodeEventTopics>[0]);
  const pages = await Array.fromAsync(readEventPages(rpc, { address: contract, topics, anchorsContract: contract }));
  const logs = pages.reverse().flat() as Parameters<typeof parseEventLogs>[0]["logs"];
  return parseEventLogs({ abi, eventName, logs });
}
