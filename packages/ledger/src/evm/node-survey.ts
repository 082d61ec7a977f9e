/** What is known of several nodes of one chain: which of them answer, serve that chain, and have its newest blocks. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { blockSchema, callRpc, countSchema, type RpcCaller, readBlock } from "./rpc-results.ts";

/** What the caller knows of the chain. */
export interface ExpectedChain {
  readonly chainId?: number | undefined;
  /** The address of a contract that is on it. */
  readonly contract?: string | undefined;
}

interface NamedCaller extends RpcCaller {
  readonly node: string;
}

export interface NodeSurvey<Node> {
  /** Asks all nodes for their chain and height, unless that was just done. */
  refreshIfDue(): Promise<void>;
  /** Asks them now. It waits only for those that answered quickly the last time; the others' answers count later. */
  refresh(): Promise<void>;
  /** Undefined if the node may be believed. */
  problemOf(node: Node): NodeProblem | undefined;
  /** For a report: asks all nodes, waits for this one unless it has failed, and compares it with the highest of them. */
  examine(node: Node): Promise<AttestryError | undefined>;
  /** The newest block that the caller has relied on. A node without it lags. */
  seenHeight(): number;
  /** Notes that the caller relies on the node, whose answer may have named a block. */
  noteUse(node: Node, height?: number): void;
  noteFailure(node: Node, error: AttestryError): void;
}

export interface NodeProblem {
  /** `awaited`: it was asked, and has yet to answer. */
  readonly code: "awaited" | "failed" | "other-chain" | "lagging";
  readonly error: AttestryError;
}

interface NodeView {
  /** The chain's id and the hash of its first block. */
  readonly chain: string;
  height: number;
}

interface NodeState {
  view?: NodeView | undefined;
  failure?: AttestryError | undefined;
  probe?: Promise<void> | undefined;
  /** Whether a survey goes on without its answer. */
  isSlow?: boolean;
}

/** @param intervalMs how long a survey holds, and how long it waits for a node */
export function createNodeSurvey<Node extends NamedCaller>(
  nodes: readonly Node[],
  expected: ExpectedChain,
  intervalMs: number,
): NodeSurvey<Node> {
  const states = new Map(nodes.map((node): [Node, NodeState] => [node, {}]));
  const stateOf = (node: Node): NodeState => states.get(node) as NodeState;
  const listViews = (): NodeView[] => [...states.values()].flatMap(({ view }) => view ?? []);
  let chain: string | undefined;
  let seenHeight = 0;
  let earlierHeight: number | undefined; // the chain's height at the previous survey
  let surveyedAt = Number.NEGATIVE_INFINITY;
  let runningSurvey: Promise<void> | undefined;

  async function probeNode(node: Node, state: NodeState): Promise<void> {
    const startedAt = performance.now();
    try {
      state.view = await readView(node, chain === undefined ? expected : {});
      state.failure = undefined;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      noteFailure(node, error);
    } finally {
      state.probe = undefined;
      state.isSlow = performance.now() - startedAt > intervalMs;
    }
  }

  function noteFailure(node: Node, failure: AttestryError): void {
    Object.assign(stateOf(node), { view: undefined, failure, isSlow: true });
  }

  /** The highest comes first. */
  function listHeights(): number[] {
    return listViews()
      .flatMap((view) => (view.chain === chain ? view.height : []))
      .sort((a, b) => b - a);
  }

  /** Among three or more, one node cannot discredit the others by claiming a height. */
  function readChainHeight(): number | undefined {
    const heights = listHeights();
    return heights[heights.length > 2 ? 1 : 0];
  }

  async function survey(): Promise<void> {
    earlierHeight = readChainHeight();
    const idleNodes = [...states].filter(([, { probe }]) => probe === undefined);
    for (const [node, state] of idleNodes) state.probe = probeNode(node, state);
    const quickProbes = idleNodes.map(([, { probe, isSlow }]) => (isSlow ? undefined : probe));
    const timeout = Promise.withResolvers<void>();
    const timer = setTimeout(timeout.resolve, intervalMs);
    await Promise.race([Promise.all(quickProbes), timeout.promise]).finally(() => clearTimeout(timer));
    // The chain is that of most nodes, and in a tie that of the first.
    chain ??= [...Map.groupBy(listViews(), (view) => view.chain)].sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
    surveyedAt = performance.now();
  }

  function refresh(): Promise<void> {
    runningSurvey ??= survey().finally(() => {
      runningSurvey = undefined;
    });
    return runningSurvey;
  }

  function problemOf(node: Node): NodeProblem | undefined {
    const { view, failure, probe } = stateOf(node);
    if (failure !== undefined) return { code: probe === undefined ? "failed" : "awaited", error: failure };
    if (view === undefined || probe !== undefined || chain === undefined)
      return { code: "awaited", error: nodeError(node, "has not answered yet") };
    if (view.chain !== chain) return { code: "other-chain", error: nodeError(node, "serves another chain") };
    const chainHeight = readChainHeight() ?? 0;
    // The newest block may still be on its way, so a node has until the next survey for it.
    const neededHeight = Math.max(seenHeight, chainHeight - 1, earlierHeight ?? chainHeight);
    if (view.height >= neededHeight) return undefined;
    return { code: "lagging", error: laggingError(node, view.height, Math.max(neededHeight, chainHeight)) };
  }

  async function examine(node: Node): Promise<AttestryError | undefined> {
    await refresh();
    const state = stateOf(node);
    const [highest = 0] = listHeights();
    if (state.failure === undefined) await state.probe;
    const height = state.view?.height ?? highest;
    return problemOf(node)?.error ?? (height < highest - 1 ? laggingError(node, height, highest) : undefined);
  }

  return {
    refresh,
    examine,
    refreshIfDue: async () => (performance.now() - surveyedAt > intervalMs ? refresh() : runningSurvey),
    problemOf,
    seenHeight: () => seenHeight,
    noteUse(node, height = 0) {
      const { view } = stateOf(node);
      if (view !== undefined) view.height = Math.max(view.height, height);
      seenHeight = Math.max(seenHeight, view?.height ?? height);
    },
    noteFailure,
  };
}

/** @throws UNAVAILABLE_LEDGER */
async function readView(node: NamedCaller, expected: ExpectedChain): Promise<NodeView> {
  const [chainId, firstBlock, height, code] = await Promise.all([
    callRpc(node, countSchema, "eth_chainId"),
    readBlock(node, blockSchema, "0x0"),
    callRpc(node, countSchema, "eth_blockNumber"),
    expected.contract && node.call("eth_getCode", [expected.contract, "latest"]),
  ]);
  if (chainId !== (expected.chainId ?? chainId))
    throw nodeError(node, `is on chain ${chainId}, not on ${expected.chainId}`);
  if (code === "0x") throw nodeError(node, `has no contract at ${expected.contract}`);
  return { chain: `${chainId} ${firstBlock.hash.toLowerCase()}`, height };
}

export function laggingError(node: NamedCaller, height: number, chainHeight: number): AttestryError {
  return nodeError(node, `lags: it is at block ${height}, and the chain has reached ${chainHeight}`);
}

function nodeError({ node }: NamedCaller, predicate: string): AttestryError {
  return new AttestryError("UNAVAILABLE_LEDGER", `The node at ${node} ${predicate}.`, { data: { node } });
}
