/** What is due for disposal, what is approved, and what was erased. */
import type { VNode } from "preact";
import type { VaultContext } from "./context.ts";
import { readCursor } from "./query.ts";
import { Results } from "./results.tsx";
import { Tabs } from "./tabs.tsx";

const lists = ["due", "approved", "erased"] as const;

export function Disposal({
  context,
  query,
}: {
  readonly context: VaultContext;
  readonly query: URLSearchParams;
}): VNode {
  const words = context.words.disposal;
  const list = lists.find((one) => one === query.get("list")) ?? "due";
  const wanted = list === "erased" ? ({ state: list, withoutParts: true } as const) : { disposal: list };
  const hrefOf = (one: string, cursor?: string) => `/vault/disposal?list=${one}${cursor ? `&cursor=${cursor}` : ""}`;
  return (
    <>
      <p class="intro">{words.intro}</p>
      <Tabs label={words.lists} links={lists.map((one) => [hrefOf(one), words[one].heading, one === list])} />
      <Results
        key={list}
        context={context}
        {...words[list]}
        query={{ ...wanted, limit: 50, ...readCursor(query.get("cursor")) }}
        hrefOf={(next) => hrefOf(list, next)}
      />
    </>
  );
}
