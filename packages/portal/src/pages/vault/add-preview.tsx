/**
 * Lets a custodian's browser make a preview for a recording that has none, because a program stored it. That access is
 * recorded like any other viewing.
 */
import type { ObjectLabel, VaultObject } from "@attestry/core/client";
import { previewPurpose } from "@attestry/core/internal/orders";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { readPreview } from "../../object-label.ts";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { useAction } from "../../use-action.ts";
import { baseMediaTypeOf, contentUrlOf, transportStreamType } from "./download-content.ts";
import type { VaultContext } from "./vault-context.ts";
import { mediaKindOf } from "./viewer.tsx";

export interface AddPreviewProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  onAdded(label: ObjectLabel): void;
}

export function AddPreview({
  context: { words, vault, hasPermission },
  object,
  onAdded,
}: AddPreviewProps): VNode | null {
  const { busy, error, run } = useAction();
  const [isUnplayable, setUnplayable] = useState(false);
  const isPlayableByUrl =
    ["video", "audio"].includes(mediaKindOf(object)) && baseMediaTypeOf(object) !== transportStreamType;
  if (!hasPermission("object:classify") || !isPlayableByUrl) return null;
  const add = async (): Promise<void> => {
    const preview = await readPreview(contentUrlOf(object, previewPurpose));
    if (preview === undefined) setUnplayable(true);
    else onAdded(await vault.addPreview(object.id, preview));
  };
  if (isUnplayable) return <p role="alert">{words.access.playFailed}</p>;
  return (
    <>
      <Button variant="unstyled" label={words.results.makePreview} disabled={busy} onClick={() => run(add)} />
      {error && <FailureAlert words={words} error={error} />}
    </>
  );
}
