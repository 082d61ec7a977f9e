/**
 * Asks a verifier's own nodes about a proof: whether its blocks are on their chains, and whether the register's contract
 * has a later version of an extract's record (docs/format/standing.md#a-ledgers-answer).
 */
import { anchorStorageSlot } from "../../anchor/evm/check-evm-anchor.ts";
import type { TrustedLedger } from "../../anchor/trusted-ledger.ts";
import { decodeHex, encodeHex } from "../../bytes.ts";
import { isAttestryError } from "../../errors.ts";
import { v } from "../../json/json-schema.ts";
import { recordSubject } from "../../register/register-step.ts";
import { anchorsOf } from "../../statement/proof-anchors.ts";
import type { ProofFile } from "../../statement/proof-file.ts";
import { registerEntryName } from "../../trust/register-entry-name.ts";
import type { Trust } from "../../trust/trust-file.ts";
import { verify } from "../../verify/verify.ts";
import { type LedgerNode, queryLedgers } from "../ledger-nodes.ts";
import type { GatheredTrust } from "./gathered-trust.ts";
import type { JudgeContext, JudgeResult, LedgerAnswer } from "./judge-types.ts";
import { downgrade, isGenuine } from "./verdict-precedence.ts";

/** The facts of the check `register`, for a record on a ledger. */
const recordFactsSchema = v.object({
  ...v.entriesFromList(["register", "record", "contract", "blockHash", "head"], v.string()),
  ...v.entriesFromList(["chainId", "block", "ledgerVersion", "isContractSigned"], v.number()),
});
type RecordFacts = v.InferOutput<typeof recordFactsSchema>;

interface RecordFindings {
  /** The register's contract, with a node's block. */
  readonly ledger?: TrustedLedger;
  readonly answer?: LedgerAnswer;
  readonly warnings: readonly string[];
}

/** Adds the nodes' blocks to the trust. Does not throw on a bad proof or answer. @param bytes the same proof, encoded */
export async function askLedgers(
  bytes: Uint8Array,
  proof: ProofFile,
  { trust, namedOrigins, warnings: earlierWarnings }: GatheredTrust,
  { ledgers: nodes = [], cache, now = Math.floor(Date.now() / 1000) }: JudgeContext,
): Promise<GatheredTrust> {
  const checks = proof.evidence.history === undefined ? [] : (await verify({ proof: bytes, trust, cache })).checks;
  const facts = checks.find(({ name, status }) => name === "register" && status === "pass")?.facts;
  const record = v.is(recordFactsSchema, facts) ? await askAboutRecord(nodes, facts, trust, now) : undefined;
  const hasOnlyRecord = record !== undefined && anchorsOf(proof).length === 0;
  const anchors = hasOnlyRecord ? { ledgers: [], warnings: [] } : await queryLedgers(nodes, proof);
  const warnings = [...new Set([...anchors.warnings, ...(record?.warnings ?? [])])];
  return {
    trust: {
      ...trust,
      ledgers: [...trust.ledgers, ...anchors.ledgers],
      ...(record?.ledger && { registers: [...(trust.registers ?? []), record.ledger] }),
    },
    namedOrigins,
    warnings: [...earlierWarnings, ...warnings.map((detail) => ({ kind: "ledger", detail }) as const)],
    addLedgerAnswer: (result) => (record?.answer && isGenuine(result) ? withAnswer(result, record.answer) : result),
  };
}

function withAnswer(result: JudgeResult, ledgerAnswer: LedgerAnswer): JudgeResult {
  if (ledgerAnswer.isCurrent) return { ...result, ledgerAnswer };
  const answered: JudgeResult = { ...result, ledgerAnswer, recordStanding: { ended: { reason: "replaced" } } };
  return downgrade(answered, "superseded", "It was right when it was issued, and is no longer current.");
}

async function askAboutRecord(
  nodes: readonly LedgerNode[],
  facts: RecordFacts,
  trust: Trust,
  now: number,
): Promise<RecordFindings> {
  const doubt = findContractDoubt(facts, trust);
  if (doubt !== undefined) return { warnings: [`${doubt} So no node was asked whether the extract is current.`] };
  const findings: RecordFindings[] = [];
  for (const node of nodes)
    findings.push(
      await askNode(node, facts, now).catch((error: unknown) => {
        if (!isAttestryError(error)) throw error;
        return { warnings: [`The ledger's node at ${node.host} could not be asked.`] };
      }),
    );
  // One node that has a later version is enough, since the others may be behind.
  const decisive =
    findings.find(({ answer }) => answer?.isCurrent === false) ??
    findings.filter(({ answer }) => answer).sort((a, b) => (b.answer?.asOf ?? 0) - (a.answer?.asOf ?? 0))[0];
  const reservation = decisive?.answer?.isCurrent && findCurrencyDoubt(facts, trust);
  if (reservation) {
    const { answer: _, ...unanswered } = decisive;
    return { ...unanswered, warnings: [reservation] };
  }
  return (
    decisive ?? { ...findings.find(({ ledger }) => ledger), warnings: findings.flatMap(({ warnings }) => warnings) }
  );
}

/**
 * Says why the extract's contract may not be the register's own; undefined if there is no doubt. A contract that the
 * register has left, or that somebody else has deployed, never learns of a sale.
 */
function findContractDoubt(facts: RecordFacts, { registers = [] }: Trust): string | undefined {
  const newestEntry = registers.findLast(({ name }) => name === registerEntryName(facts.register));
  if (newestEntry !== undefined && !namesContract(newestEntry, facts))
    return "The trust file names another contract for this register than the extract does.";
  if (facts.isContractSigned === 1 || registers.some((entry) => namesContract(entry, facts))) return undefined;
  return "Nothing that is signed names the extract's contract, and neither does a trust file.";
}

/**
 * Says why a contract without a later version does not prove that the extract is current. The register may have left
 * that contract since, or have come to it only after the extract and a later change.
 */
function findCurrencyDoubt(facts: RecordFacts, { registers = [] }: Trust): string | undefined {
  if (facts.isContractSigned === 0)
    return "The extract does not show that this contract kept the register when the extract was issued. Get a new extract.";
  if (registers.some((entry) => namesContract(entry, facts))) return undefined;
  return "The register may have moved to another contract. Check again with the agency's newest trust file.";
}

function namesContract(entry: TrustedLedger, { chainId, contract }: RecordFacts): boolean {
  return entry.kind === "evm" && entry.chainId === chainId && `0x${encodeHex(entry.contract)}` === contract;
}

async function askNode(node: LedgerNode, facts: RecordFacts, now: number): Promise<RecordFindings> {
  const { chainId, contract, block, ledgerVersion } = facts;
  const name = `the node at ${node.host}`;
  const [nodeChainId, hash] = await Promise.all([node.chainId(), node.blockHash(block)]);
  if (nodeChainId !== chainId)
    return { warnings: [`The record is on chain ${chainId}; ${name} is on chain ${nodeChainId}.`] };
  if (hash === undefined) return { warnings: [`The record is in block ${block}, which ${name} does not have.`] };
  const ledger: TrustedLedger = {
    kind: "evm",
    name: `chain ${chainId}`,
    chainId,
    contract: decodeHex(contract.slice(2)),
    basis: `${name}, asked now`,
    blockHashes: [hash],
    isFromNode: true,
    askedBlockHash: decodeHex(facts.blockHash.slice(2)),
  };
  if (`0x${encodeHex(hash)}` !== facts.blockHash || node.readStorage === undefined) return { ledger, warnings: [] };
  const subject = recordSubject(facts.register, facts.record);
  const slots = [ledgerVersion, ledgerVersion + 1].map((version) => anchorStorageSlot(subject, version));
  const { time, words } = await node.readStorage(contract, slots);
  const [head, nextHead] = words;
  if (head === undefined || nextHead === undefined || encodeHex(head) !== facts.head)
    return { ledger, warnings: [`The newest block of ${name} lacks this version of the record.`] };
  const isCurrent = nextHead.every((byte) => byte === 0);
  const isStale = isCurrent && (await isStaleAt(node, now - time));
  return { ledger, answer: { host: node.host, asOf: time, isCurrent, ...(isStale && { isStale }) }, warnings: [] };
}

/** No chain has a lower limit, so the node is asked for its limit only if its newest block is older. */
const minStaleAgeSeconds = 120;

async function isStaleAt(node: LedgerNode, blockAgeSeconds: number): Promise<boolean> {
  if (blockAgeSeconds <= minStaleAgeSeconds) return false;
  const maxAgeSeconds = await node.readMaxBlockAge?.();
  return maxAgeSeconds !== undefined && blockAgeSeconds > maxAgeSeconds;
}
