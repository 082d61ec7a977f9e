/** The confirmation before a record is erased: a modal dialog with the focus on "cancel". */

import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { Checkbox } from "../../parts/checkbox.tsx";
import { LabeledRows } from "../../parts/labeled-rows.tsx";
import { recordName } from "./describe-object.ts";
import { paperRecordsRow } from "./paper-records.tsx";
import { ObjectLink } from "./related-objects.tsx";
import { RemainingCopies, useRemainingCopies } from "./remaining-copies.tsx";
import type { VaultContext } from "./vault-context.ts";

export interface ConfirmEraseDialogProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly values: { readonly input: string; readonly purpose: string };
  onErase(): void;
  onCancel(): void;
}

export function ConfirmEraseDialog({ context, object, values, onErase, onCancel }: ConfirmEraseDialogProps): VNode {
  const { words } = context;
  const { confirm, order, purpose } = words.actions;
  const [hasReadOrder, setHasReadOrder] = useState(false);
  const copies = useRemainingCopies(context, object.id);
  const mayErase = hasReadOrder && copies.value !== undefined;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog class="confirm" aria-labelledby="confirm-title" ref={dialog} onClose={onCancel}>
      <h2 id="confirm-title">{confirm.title}</h2>
      <p>{confirm.text}</p>
      <LabeledRows
        rows={[
          { label: words.find.subject, value: recordName(object, words) },
          paperRecordsRow(object, words),
          object.parts && {
            label: confirm.parts,
            value: object.parts.map(({ subject, privateName }) => privateName ?? subject).join(", "),
          },
          { label: order, value: values.input },
          { label: purpose, value: values.purpose },
        ]}
      />
      {object.paper && object.releases && (
        <>
          <p>{confirm.paperReleases}</p>
          <ul>
            {object.releases.map((id) => (
              <ObjectLink key={id} context={context} id={id} />
            ))}
          </ul>
        </>
      )}
      {object.paper && <p>{confirm.paperCopies}</p>}
      <RemainingCopies context={context} answer={copies} />
      <p>
        <Checkbox class="confirm__read" label={confirm.orderRead} isChecked={hasReadOrder} onChange={setHasReadOrder} />
      </p>
      <div class="confirm__buttons">
        <Button variant="primary" label={confirm.cancel} autofocus onClick={onCancel} />
        <Button variant="secondary" label={confirm.erase} disabled={!mayErase} onClick={onErase} />
      </div>
    </dialog>
  );
}
