/** The request of a page behind a QR code, which is repeated for as long as the page is open. */
import { useRef, useState } from "preact/hooks";
import { useAskAgain } from "./use-ask-again.ts";
import { type Remote, useRemote } from "./use-remote.ts";

export interface CurrentAnswer<T> extends Pick<Remote<T>, "value" | "problem"> {
  /** When the last request ended, with or without success, in milliseconds of Unix time. */
  readonly answeredAt: number | undefined;
  /** See `useAskAgain`. */
  readonly isOld: boolean;
}

/** Like `useRemote`, but asks again. The last answer stays while the next is awaited, and is gone if that request fails. */
export function useCurrentAnswer<T>(load: () => Promise<T>, key: string): CurrentAnswer<T> {
  const [round, setRound] = useState(0);
  const latest = useRemote(load, `${key} ${round}`);

  const last = useRef<{ readonly key: string; readonly remote: Remote<T>; readonly answeredAt: number }>(undefined);
  const hasEnded = latest.fetchedAt !== undefined || latest.problem !== undefined;
  if (hasEnded && last.current?.remote !== latest) last.current = { key, remote: latest, answeredAt: Date.now() };
  const { remote, answeredAt } = last.current?.key === key ? last.current : {};

  const isOld = useAskAgain(answeredAt, () => setRound((count) => count + 1));
  return { value: remote?.problem ? undefined : remote?.value, problem: remote?.problem, answeredAt, isOld };
}
