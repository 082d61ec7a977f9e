/** What is due for disposal, what is approved, and what was erased. */
import type { VNode } from "preact";
import { Tabs } from "./tabs.tsx";
import type { VaultContext } from "./vault-context.ts";
import { partlyHeldHref, readCursor } from "./vault-query.ts";
import { VaultResults } from "./vault-results.tsx";

const lists = ["due", "approved", "erased"] as const;

export function DisposalLists({
  context,
  query,
}: {
  readonly context: VaultContext;
  readonly query: URLSearchParams;
}): VNode {
  const words = context.words.disposal;
  const list = lists.find((listName) => listName === query.get("list")) ?? "due";
  const filter = list === "erased" ? ({ state: list, withoutParts: true } as const) : { disposal: list };
  const hrefOf = (listName: string, cursor?: string) =>
    `/vault/disposal?list=${listName}${cursor ? `&cursor=${cursor}` : ""}`;
  return (
    <>
      <p class="intro">{words.intro}</p>
      <p>
        <a href={partlyHeldHref}>{words.checkHolds}</a>
      </p>
      <Tabs
        label={words.lists}
        links={lists.map((listName) => [hrefOf(listName), words[listName].heading, listName === list])}
      />
      <VaultResults
        key={list}
        context={context}
        {...words[list]}
        query={{ ...filter, limit: 50, ...readCursor(query.get("cursor")) }}
        hrefOf={(next) => hrefOf(list, next)}
      />
    </>
  );
}
