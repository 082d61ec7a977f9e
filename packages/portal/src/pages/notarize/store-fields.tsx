/** The list's options and states for the vault: whether files are stored there too, and the progress. */

import type { VaultClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { Checkbox } from "../../parts/checkbox.tsx";
import { ChoiceField } from "../../parts/field.tsx";
import { useRemote } from "../../use-remote.ts";
import type { StoreRequest } from "./journal.ts";
import type { NotarizeItem } from "./notarize-item.ts";
import type { NotarizeWords } from "./notarize-words.ts";

type Words = NotarizeWords["files"]["vault"];

export interface StoreFieldsProps {
  readonly words: Words;
  readonly vault: Pick<VaultClient, "recordClasses">;
  /** Undefined if the files are not stored in the vault. */
  readonly storeRequest: StoreRequest | undefined;
  onChange(storeRequest: StoreRequest | undefined): void;
}

export function StoreFields({ words, vault, storeRequest, onChange }: StoreFieldsProps): VNode {
  const { value: classes = [] } = useRemote(() => vault.recordClasses(), "classes");
  return (
    <div class="keep">
      <Checkbox
        label={words.alsoStore}
        isChecked={storeRequest !== undefined}
        describedBy="keep-hint"
        onChange={(isOn) => onChange(isOn ? {} : undefined)}
      />
      <p id="keep-hint">{words.hint}</p>
      {storeRequest !== undefined && classes.length > 1 && (
        <ChoiceField
          id="record-class"
          label={words.recordClass}
          options={[["", words.defaultClass], ...classes.map(({ name }) => [name, name] as const)]}
          value={storeRequest.recordClass ?? ""}
          onChange={(recordClass) => onChange(recordClass === "" ? {} : { recordClass })}
        />
      )}
    </div>
  );
}

export interface UploadStatusProps {
  readonly words: Words;
  readonly item: NotarizeItem & { readonly state: "registered" };
  /** Whether the user may open the stored object on the vault's page. */
  readonly mayRead: boolean;
}

/** Shows the state of a file's upload, or says that it has none. */
export function UploadStatus({ words, item, mayRead }: UploadStatusProps): VNode {
  const { keep, uploadProgress, name } = item;
  if (keep === undefined) return <p>{words.notSent}</p>;
  if (keep.object !== undefined)
    return <p class="items__kept">{mayRead ? <a href={`/vault/${keep.object}`}>{words.stored}</a> : words.stored}</p>;
  if (keep.refused !== undefined) return <p class="items__refused">{`${words.refused} (${keep.refused})`}</p>;
  if (typeof uploadProgress !== "number")
    return <p class="items__open">{words.pausedStates[uploadProgress ?? "no file"]}</p>;
  return (
    <>
      <p>{words.sending}</p>
      <progress aria-label={`${words.sending}: ${name}`} max={1} value={uploadProgress} />
    </>
  );
}
