/**
 * Sends each request to the first of a chain's nodes that may be believed, and to the next if that one fails. Any request
 * may be repeated: a signed transaction has the same nonce at every node, so at most one copy is executed.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { looseObject, type Schema, v, withParser } from "@attestry/core/internal/schema";
import { pause } from "@attestry/core/retry";
import { createNodeSurvey, type ExpectedChain, laggingError } from "./node-survey.ts";
import { countSchema } from "./rpc-results.ts";
import type { Rpc } from "./rpc-types.ts";

/** How long a node comes last after it has failed a request. It may answer a survey, and still fail the next one. */
const demotionMs = 30_000;
const pollIntervalMs = 100;

/** The results that show a block which the node has. */
const heightSchemas: Readonly<Record<string, Schema<number>>> = {
  eth_blockNumber: countSchema,
  eth_getBlockByNumber: withParser(looseObject({ number: countSchema }), ({ number }) => number),
  eth_getTransactionReceipt: withParser(looseObject({ blockNumber: countSchema }), ({ blockNumber }) => blockNumber),
};

/** @param nodes in order of preference @param timeoutMs the time limit of a request to one of them */
export function withFailover(nodes: readonly [Rpc, ...Rpc[]], expected: ExpectedChain, timeoutMs: number): Rpc {
  const shortWaitMs = timeoutMs / 5;
  const survey = createNodeSurvey(nodes, expected, shortWaitMs);
  const demotedUntil = new Map<Rpc, number>();
  let [lastUsed] = nodes;
  let outageStart: number | undefined;

  const demote = (node: Rpc): void => void demotedUntil.set(node, performance.now() + demotionMs);

  /**
   * Waits a while for a node that is slow or lags, since a stopped node may have been the first to have a block.
   * @param hasAnswer whether another node has answered, with an error. That is no outage, so the wait is short.
   */
  async function chooseNode(candidates: readonly Rpc[], hasAnswer: boolean): Promise<Rpc | undefined> {
    function findBest(): Rpc | undefined {
      const now = performance.now();
      const rankOf = (node: Rpc): number => Math.max(demotedUntil.get(node) ?? 0, now);
      return candidates.toSorted((a, b) => rankOf(a) - rankOf(b)).find((node) => !survey.problemOf(node));
    }
    const mayRecover = (node: Rpc): boolean => ["awaited", "lagging"].includes(survey.problemOf(node)?.code ?? "");
    await survey.refreshIfDue();
    let node = findBest();
    if (node === undefined) {
      // Even late in an outage, a node that has hung needs a moment to show that it is back.
      let deadline = performance.now() + shortWaitMs;
      if (!hasAnswer) {
        outageStart ??= performance.now();
        deadline = Math.max(deadline, outageStart + timeoutMs);
      }
      while (node === undefined) {
        await survey.refresh();
        if (findBest() === undefined) {
          if (!candidates.some(mayRecover) || performance.now() > deadline) return undefined;
          await pause(pollIntervalMs);
        }
        node = findBest();
      }
    }
    outageStart = undefined;
    return node;
  }

  async function request<T>(
    method: string,
    send: (node: Rpc) => Promise<T>,
    resultOf: (answer: T) => unknown,
  ): Promise<T> {
    const failures = new Map<Rpc, AttestryError>();
    while (failures.size < nodes.length) {
      const candidates = nodes.filter((candidate) => !failures.has(candidate));
      const node = await chooseNode(candidates, [...failures.values()].some(isErrorAnswer));
      if (node === undefined) break;
      const seenHeight = survey.seenHeight();
      try {
        const answer = await send(node);
        const height = findHeight(method, resultOf(answer));
        if (method === "eth_blockNumber" && height !== undefined && height < seenHeight)
          throw laggingError(node, height, seenHeight);
        survey.noteUse(node, height);
        lastUsed = node;
        for (const failedNode of failures.keys()) demote(failedNode);
        return answer;
      } catch (error) {
        if (!isAttestryError(error)) throw error;
        failures.set(node, error);
        if (isErrorAnswer(error)) continue; // it may be the request's fault, as with a revert
        survey.noteFailure(node, error);
        demote(node);
      }
    }
    const errors = nodes.flatMap((node) => failures.get(node) ?? survey.problemOf(node)?.error ?? []);
    const message = errors.map((error) => error.message).join(" ");
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { data: { ...errors[0]?.data } });
  }

  /** Any node lags for a moment after each block, so only a problem in several surveys counts. */
  async function findLastingProblem(node: Rpc): Promise<AttestryError | undefined> {
    for (let round = 1; ; round++) {
      const problem = await survey.examine(node);
      if (problem === undefined || round === 4) return problem;
      await pause(pollIntervalMs);
    }
  }

  return {
    get node() {
      return lastUsed.node;
    },
    ask: (method, parameters) =>
      request(
        method,
        (node) => node.ask(method, parameters),
        (answer) => "result" in answer && answer.result,
      ),
    // An error in the answer also leads to the next node: one that has just restarted lacks the state of earlier blocks.
    call: (method, parameters) =>
      request(
        method,
        (node) => node.call(method, parameters),
        (result) => result,
      ),
    async listNodeProblems() {
      const problems = await Promise.all(nodes.map(findLastingProblem));
      return problems.flatMap((problem) => problem?.message ?? []);
    },
  };
}

function isErrorAnswer(error: AttestryError): boolean {
  return error.data["rpc"] !== undefined;
}

function findHeight(method: string, result: unknown): number | undefined {
  const schema = heightSchemas[method];
  const parsed = schema && v.safeParse(schema, result);
  return parsed?.success ? parsed.output : undefined;
}
