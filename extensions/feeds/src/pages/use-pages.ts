/** A feed's nights or alarms, newest first, with older ones on request. */

import { type Remote, useRemote } from "@attestry/portal/internal/app";
import { useRef, useState } from "preact/hooks";

/** How many the notary lists at a time. */
const pageSize = 100;

export interface Pages<Item> extends Pick<Remote<readonly Item[]>, "value" | "problem"> {
  /** Undefined if there are no older ones. */
  readonly showMore: (() => void) | undefined;
}

/** When `key` changes, the items are loaded again, and the old ones stay visible until then. */
export function usePages<Item extends { readonly id: string }>(
  load: (before: string | undefined) => Promise<readonly Item[]>,
  step: number,
  key: string,
): Pages<Item> {
  const [count, setCount] = useState(step);
  const last = useRef<readonly Item[]>(undefined);
  const { value, problem } = useRemote(async () => {
    const items: Item[] = [];
    for (let page: readonly Item[] | undefined; items.length <= count && (page?.length ?? pageSize) === pageSize;) {
      page = await load(items.at(-1)?.id);
      items.push(...page);
    }
    return items;
  }, `${key} ${count}`);
  last.current = value ?? last.current;
  const hasMore = (last.current?.length ?? 0) > count;
  return {
    value: last.current?.slice(0, count),
    problem,
    showMore: hasMore ? () => setCount(count + step) : undefined,
  };
}
