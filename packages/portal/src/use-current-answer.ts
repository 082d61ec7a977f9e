/** The request of a page behind a QR code, which is repeated for as long as the page is open. */
import { useRef, useState } from "preact/hooks";
import { type AskTimes, type Finding, followAnswer, triedAtOf } from "./follow-answer.ts";
import { useAskAgain } from "./use-ask-again.ts";
import { type Remote, useRemote } from "./use-remote.ts";

type Answer<T> = Pick<Remote<T>, "value" | "problem"> & { readonly result: Finding | undefined };

export interface CurrentAnswer<T> extends Pick<Remote<T>, "value" | "problem"> {
  readonly times: AskTimes;
  /** See `useAskAgain`. */
  readonly isOld: boolean;
}

/** The finding for a code that the office does not know. */
export const unknownCodeFinding: Finding = { contact: "reached", standing: { state: "unknown", cause: "unproven" } };

/**
 * Like `useRemote`, but asks again. The last answer stays while the next is awaited. If that request fails,
 * `followAnswer` decides.
 * @param findingOf what a value says about the document
 */
export function useCurrentAnswer<T>(
  load: () => Promise<T>,
  key: string,
  findingOf: (value: T) => Finding,
): CurrentAnswer<T> {
  const [round, setRound] = useState(0);
  const latest = useRemote(load, `${key} ${round}`);

  const last = useRef<{ key: string; remote: Remote<T>; answer: Answer<T> & AskTimes }>(undefined);
  let answer = last.current?.key === key ? last.current.answer : undefined;
  const hasEnded = latest.fetchedAt !== undefined || latest.problem !== undefined;
  if (hasEnded && last.current?.remote !== latest) {
    answer = followAnswer(answer, toAnswer(latest, findingOf));
    last.current = { key, remote: latest, answer };
  }

  const isOld = useAskAgain(triedAtOf(answer), () => setRound((count) => count + 1));
  return { value: answer?.value, problem: answer?.problem, times: answer ?? {}, isOld };
}

function toAnswer<T>({ value, problem }: Remote<T>, findingOf: (value: T) => Finding): Answer<T> {
  if (problem === undefined) return { value, problem, result: findingOf(value as T) };
  return { value: undefined, problem, result: problem.code === "NOT_FOUND" ? unknownCodeFinding : undefined };
}
