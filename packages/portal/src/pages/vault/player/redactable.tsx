/** Offers the editor of redactions in place of a player, picture or paper. The editor is loaded on demand. */
import type { VaultObject } from "@attestry/core/client";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { LoadError } from "../../../parts/load-error.tsx";
import { useRemote } from "../../../use-remote.ts";
import type { VaultContext } from "../vault-context.ts";
import { isRedactedCopyName } from "./redacted-copy-name.ts";

interface RedactableProps<Editor> {
  readonly context: VaultContext;
  readonly object: VaultObject;
  loadEditor(): Promise<Editor>;
  renderEditor(editor: Editor): VNode;
  readonly children: ComponentChildren;
}

export const mayRedact = (context: VaultContext, { subject, paper }: VaultObject): boolean =>
  context.hasPermission("object:export") && !isRedactedCopyName(subject) && !paper?.isWithheld;

export function Redactable<Editor>({
  context,
  object,
  loadEditor,
  renderEditor,
  children,
}: RedactableProps<Editor>): VNode {
  const [isOpen, setOpen] = useState(false);
  const { value, problem } = useRemote(async () => (isOpen ? loadEditor() : undefined), `${isOpen}`);
  return (
    <>
      {mayRedact(context, object) && (
        <p>
          <Button
            label={isOpen ? context.words.access.closeRedact : context.words.access.redact}
            onClick={() => setOpen(!isOpen)}
          />
        </p>
      )}
      {problem && <LoadError />}
      {value === undefined ? children : renderEditor(value)}
    </>
  );
}
