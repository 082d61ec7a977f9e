/** The list of files, with the state of each, what it still needs, and its result. */

import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { Button } from "../../parts/button.tsx";
import { Icon, type IconName } from "../../parts/icons.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { Time } from "../../parts/time.tsx";
import { hasPermission, type Session } from "../../session.ts";
import { createZip } from "../../zip.ts";
import { type ItemStatus, itemStatus } from "./item-status.ts";
import type { AnswerableRefusal } from "./journal.ts";
import type { NotarizeItem } from "./notarize-item.ts";
import type { NotarizeWords } from "./notarize-words.ts";
import { SaveAllSealedButton, SaveSealedButton } from "./save-sealed.tsx";
import { UploadStatus } from "./store-fields.tsx";
import type { NotarizeWorkView } from "./use-notarize-work.ts";

type Words = NotarizeWords["files"];

export interface FileItemListProps {
  readonly words: Words;
  readonly view: NotarizeWorkView;
  readonly session: Session;
}

export function FileItemList({ words, view, session }: FileItemListProps): VNode {
  const { items, blocker, decideDuplicates, answerRefusals, clearFinished, discardUnfinished } = view;
  const registered = items.filter((item) => item.state === "registered");
  const itemsToStore = registered.filter(({ keep }) => keep !== undefined);
  const stored = itemsToStore.filter(({ keep }) => keep?.object !== undefined);
  const unfinished = items.filter((item) => itemStatus(item) === "unfinished");
  const signedOut = unfinished.filter(isSignedOut);
  const pendingDecision = items.filter((item) => itemStatus(item) === "undecided");
  const pendingIds = pendingDecision.filter((item) => refusalOf(item) === undefined).map(({ id }) => id);
  const pageIds = items.filter((item) => refusalOf(item) === "POLICY_NUMBER_TAKEN").map(({ id }) => id);
  const refused = items.filter((item) => displayStatusOf(item) === "refused");
  // Items that need the user come first: among hundreds of files they would not be found.
  const orderedItems = new Set([...refused, ...unfinished, ...pendingDecision, ...items.toReversed()]);
  const saveAll = async (): Promise<void> => {
    const files = registered.map(({ name, proof }) => ({ name: `${name}.proof`, content: proof }));
    saveFile(await createZip(files), "proofs.zip");
  };
  return (
    <>
      <div class="items__bar">
        <p role="status">
          <strong>{words.progress(registered.length, items.length)}</strong>
          {itemsToStore.length > 0 && <> · {words.vault.progress(stored.length, itemsToStore.length)}</>}
        </p>
        {registered.length > 0 && <Button variant="primary" label={words.downloadProofs} onClick={saveAll} />}
        <SaveAllSealedButton words={words.sealed} items={registered} />
        <progress
          aria-label={words.heading}
          max={items.length + itemsToStore.length}
          value={registered.length + stored.length}
        />
      </div>
      {blocker && <Alert tone="warning" isSlim text={words.blockers[blocker]} />}
      {refused.length > 0 && <Alert tone="warning" isSlim text={words.problems(refused.length)} />}
      {pageIds.length > 1 && (
        <Alert tone="warning" isSlim text={words.morePages.text(pageIds.length)}>
          <p class="buttons">
            <Button label={words.morePages.addAll} onClick={() => answerRefusals(pageIds, true)} />
          </p>
        </Alert>
      )}
      {pendingIds.length > 0 && (
        <Alert tone="warning" isSlim text={words.duplicates.question(pendingIds.length)}>
          <p class="buttons">
            {decisions.map((decision) => (
              <Button
                key={decision}
                variant={decision === "again" ? "outline" : "primary"}
                label={words.duplicates.all[decision]}
                onClick={() => decideDuplicates(pendingIds, decision)}
              />
            ))}
          </p>
        </Alert>
      )}
      {unfinished.length > signedOut.length && (
        <Alert tone="warning" isSlim text={words.unfinished.text(unfinished.length - signedOut.length)} />
      )}
      <ul class="items">
        {[...orderedItems].map((item) => (
          <ItemRow
            key={item.id}
            words={words}
            item={item}
            decide={decideDuplicates}
            answer={answerRefusals}
            mayRead={hasPermission(session, "object:read", "custody:read")}
          />
        ))}
      </ul>
      <div class="items__buttons">
        {items.length > unfinished.length && <Button label={words.clear} onClick={clearFinished} />}
        {unfinished.length > 0 && (
          <Button
            label={words.unfinished.abandon}
            onClick={() => confirm(words.unfinished.question(unfinished.length)) && discardUnfinished()}
          />
        )}
        <p>{words.clearNote}</p>
      </div>
    </>
  );
}

const decisions = ["earlier", "again"] as const;

const displayStatusOf = (item: NotarizeItem): ItemStatus =>
  item.state === "registered" && !item.holds ? "refused" : itemStatus(item);

const refusalOf = (item: NotarizeItem): AnswerableRefusal | undefined =>
  item.state === "signed" ? item.refusal : undefined;

const isSignedOut = (item: NotarizeItem): boolean =>
  item.state === "registered" && item.uploadProgress === "signed out";

const icons: Readonly<Record<ItemStatus, IconName>> = {
  "under way": "file",
  unfinished: "warning",
  undecided: "question",
  done: "check",
  refused: "cross",
};

interface ItemRowProps {
  readonly words: Words;
  readonly item: NotarizeItem;
  readonly decide: NotarizeWorkView["decideDuplicates"];
  readonly answer: NotarizeWorkView["answerRefusals"];
  /** Whether the user may see objects on the vault's page. */
  readonly mayRead: boolean;
}

function ItemRow({ words, item, decide, answer, mayRead }: ItemRowProps): VNode {
  const { name, state } = item;
  const status = displayStatusOf(item);
  const refusal = refusalOf(item);
  const earlierEntry =
    item.state === "signed" && status === "undecided" && refusal === undefined ? item.earlier : undefined;
  return (
    <li class={`items__one items__one--${status.replace(" ", "-")}`} data-state={state}>
      <Icon key={status} name={icons[status]} /> {/* a new element, since Chromium would keep the old colour */}
      <div class="items__words">
        <p class="items__name">{name}</p>
        {earlierEntry === undefined ? (
          <p>{describeItem(item, words)}</p>
        ) : (
          <p>
            {words.duplicates.alreadyRegistered}{" "}
            <a href={`/entry/${earlierEntry.index}`}>
              {earlierEntry.subject.startsWith("ni:///") ? words.entry(earlierEntry.index) : earlierEntry.subject}
            </a>
            , <Time at={earlierEntry.registeredAt} isDateOnly />, {earlierEntry.issuer}
          </p>
        )}
        {(earlierEntry?.status === "revoked" || earlierEntry?.status === "superseded") && (
          <p>
            <strong>{words.duplicates.withdrawn}</strong>
          </p>
        )}
        {item.state === "registered" && <UploadStatus words={words.vault} item={item} mayRead={mayRead} />}
        {item.state === "reading" && (
          <progress aria-label={`${words.states.reading}: ${name}`} max={1} value={item.fraction} />
        )}
      </div>
      {earlierEntry !== undefined && (
        <p class="items__links">
          {decisions.map((decision) => (
            <Button key={decision} variant="unstyled" onClick={() => decide([item.id], decision)}>
              {words.duplicates.one[decision]} <span class="usa-sr-only">({name})</span>
            </Button>
          ))}
        </p>
      )}
      {refusal !== undefined && (
        <p class="items__links">
          {[true, false].map((overrules) => (
            <Button key={overrules} variant="unstyled" onClick={() => answer([item.id], overrules)}>
              {overrules ? words.questions[refusal].overrule : words.giveUp} <span class="usa-sr-only">({name})</span>
            </Button>
          ))}
        </p>
      )}
      {item.state === "registered" && (
        <p class="items__links">
          <a href={`/entry/${item.index}`}>{words.entry(item.index)}</a>
          <Button
            variant="unstyled"
            onClick={() => saveFile(new Blob([item.proof as BlobPart], { type: "application/cose" }), `${name}.proof`)}
          >
            {words.proof} <span class="usa-sr-only">{words.ofFile(name)}</span>
          </Button>
          <SaveSealedButton words={words.sealed} item={item} />
          {/* Opens in a new tab: the browser displays the PDF, and this tab may still be processing files. */}
          <a href={`/v1/entries/${item.index}/certificate.pdf`} target="_blank" rel="noopener">
            {words.certificate} <span class="usa-sr-only">{words.ofFile(name)}</span>
          </a>
        </p>
      )}
    </li>
  );
}

function describeItem(item: NotarizeItem, { states, questions, refusals, refused }: Words): string {
  if (item.state === "signed" && item.refusal !== undefined) return questions[item.refusal].text;
  if (item.state === "registered") {
    if (!item.holds) return states.invalidReceipt;
    return item.isNew ? states.registered : states.alreadyInLog;
  }
  if (item.state !== "refused") return states[item.state];
  const refusalTexts: Partial<Record<string, string>> = refusals;
  return refusalTexts[item.code] ?? `${refused} (${item.code})`;
}
