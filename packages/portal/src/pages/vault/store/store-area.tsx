/** The drop area that stores files, and what has become of each. */

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { isJunkFile } from "../../../parts/file-kinds.ts";
import { StatusBadge } from "../../../parts/icons.tsx";
import { Progress } from "../../../parts/progress.tsx";
import { useRemote } from "../../../use-remote.ts";
import type { VaultContext } from "../vault-context.ts";
import {
  enqueueFiles,
  isSettled,
  listStoreItems,
  onStoreChange,
  removeItems,
  retryItems,
  type StoreItem,
} from "./store-queue.ts";
import "../../../style/marks.scss";

interface StoreAreaProps {
  readonly context: VaultContext;
  /** The case in which the files are filed. Without one, the area also lists the files of every case. */
  readonly caseNumber?: string;
  /** Called when no file is under way any more. */
  onSettled(): void;
}

/** Outlives the page, as the queue does, so that the next card is kept as long as the last one. */
let lastChosenClass: string | undefined;

export function StoreArea({ context, caseNumber, onSettled }: StoreAreaProps): VNode {
  const words = context.words.store;
  const { value: classes, problem } = useRemote(() => context.vault.recordClasses(), "classes");
  const [chosenClass, setChosenClass] = useState(lastChosenClass);
  const recordClass =
    chosenClass ?? (classes?.find(({ name }) => name === "general") ?? classes?.[0])?.name ?? "general";
  const [skippedNames, setSkippedNames] = useState<readonly string[]>([]);
  const [, setChangeCount] = useState(0);
  useLayoutEffect(() => onStoreChange(() => setChangeCount((count) => count + 1)), []);
  const items = listStoreItems().filter((item) => caseNumber === undefined || item.caseNumber === caseNumber);
  const failedItems = items.filter(({ state }) => state === "failed");
  const doneItems = items.filter(({ state }) => state === "done");
  const isBusy = !items.every(isSettled);
  const wasBusy = useRef(isBusy);
  useEffect(() => {
    if (wasBusy.current && !isBusy) onSettled();
    wasBusy.current = isBusy;
  }, [isBusy]);
  const acceptFiles = (files: readonly File[]): void => {
    setSkippedNames(files.filter(isJunkFile).map(({ name }) => name));
    enqueueFiles(
      files.filter((file) => !isJunkFile(file)),
      { vault: context.uploads, recordClass, caseNumber },
    );
  };
  return (
    <section class="store" aria-labelledby="store">
      <h2 id="store">{caseNumber === undefined ? words.heading : words.caseHeading}</h2>
      {problem && <Alert tone="error" isSlim text={words.unavailable} />}
      {classes !== undefined && classes.length > 1 && (
        <ChoiceField
          id="store-class"
          label={words.recordClass}
          hint={words.recordClassHint}
          options={classes.map(({ name }) => [name, name] as const)}
          value={recordClass}
          onChange={(name) => {
            lastChosenClass = name;
            setChosenClass(name);
          }}
        />
      )}
      {classes !== undefined && (
        <FileDrop
          label={words.drop}
          action={words.choose}
          hint={words.hint}
          multiple
          compact
          includesSystemFolders
          onFiles={acceptFiles}
        />
      )}
      <div role="status">
        {skippedNames.length > 0 && <p>{words.skipped(skippedNames)}</p>}
        {items.length > 0 && (
          <p>
            <strong>{words.progress(doneItems.length, items.length)}</strong> {isBusy && words.keepOpen}
          </p>
        )}
      </div>
      {items.length > 0 && (
        <>
          <ul class="store__items">
            {[...failedItems, ...items.filter((item) => !isSettled(item)), ...doneItems].map((item) => (
              <StoreRow key={item.id} context={context} item={item} />
            ))}
          </ul>
          <p class="buttons">
            {failedItems.length > 0 && (
              <Button variant="primary" label={words.retry} onClick={() => retryItems(failedItems)} />
            )}
            {!isBusy && <Button label={words.clear} onClick={() => removeItems(items)} />}
          </p>
        </>
      )}
    </section>
  );
}

function StoreRow({ context, item }: { readonly context: VaultContext; readonly item: StoreItem }): VNode {
  const words = context.words.store;
  const { file, state, fraction, objectId, caseNumber, error } = item;
  const name = <bdi>{file.name}</bdi>;
  return (
    <li data-store={state}>
      {objectId !== undefined && context.hasGlobalPermission("object:read") ? (
        <a href={`/vault/${objectId}`}>{name}</a>
      ) : (
        name
      )}
      {state === "waiting" && <p>{words.waiting}</p>}
      {(state === "reading" || state === "sending" || state === "interrupted") && (
        <Progress label={words[state]} fraction={fraction} />
      )}
      {state === "done" && (
        <StatusBadge tone="good">{caseNumber === undefined ? words.stored : words.storedIn(caseNumber)}</StatusBadge>
      )}
      {state === "failed" && (
        <StatusBadge tone="bad">
          {objectId === undefined ? words.notStored : words.notFiled(caseNumber ?? "")}
        </StatusBadge>
      )}
      {error && <FailureAlert words={words} error={error} />}
    </li>
  );
}
