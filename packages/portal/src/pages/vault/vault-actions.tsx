/** The actions on one record or many: cases, holds, the record class, disposal. Each action is logged first. */

import type { RecordClass, VaultObject } from "@attestry/core/client";
import { isDisclosureOrder } from "@attestry/core/internal/orders";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../../parts/icons.tsx";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../use-remote.ts";
import { PartialHolds } from "./case-holds.tsx";
import { isForever, retentionStateOf } from "./retention-state.tsx";
import { type VaultAction, VaultActionForm, type VaultActionName } from "./vault-action-form.tsx";
import type { VaultContext } from "./vault-context.ts";

export interface VaultActionsProps {
  readonly context: VaultContext;
  /** None is erased. */
  readonly objects: readonly VaultObject[];
  /** Whether they were selected in a list. A record's own page has cases and notes elsewhere, and only it offers erasure. */
  readonly isSelection?: boolean;
  /** Loads the objects again. */
  onDone(): Promise<void>;
}

export function VaultActions({ context, objects, isSelection = false, onDone }: VaultActionsProps): VNode | null {
  const words = context.words.actions;
  const [lastAction, setLastAction] = useState<{ readonly name: VaultActionName; readonly count: number }>();
  const notice = useRef<HTMLParagraphElement>(null);
  const mayClassify = context.hasPermission("object:classify");
  const { value: classes = [] } = useRemote(async () => (mayClassify ? context.vault.recordClasses() : []), "classes");
  useEffect(() => notice.current?.focus(), [lastAction]); // the form that had the focus is closed
  if (!context.hasPermission("object:hold", "object:classify", "object:erase")) return null;
  const createDoneHandler = (name: VaultActionName) => async (isComplete: boolean) => {
    await onDone();
    if (isComplete) setLastAction({ name, count: (lastAction?.count ?? 0) + 1 });
  };
  const actions = [
    ...(isSelection && mayClassify ? createCaseActions(context, objects) : []),
    ...(context.hasPermission("object:hold") ? createHoldActions(context, objects) : []),
    ...(mayClassify ? createClassActions(context, objects, classes) : []),
    ...(context.hasPermission("object:erase") ? createDisposalActions(context, objects, isSelection) : []),
  ];
  return (
    <section aria-label={words.heading}>
      {!isSelection && <h2>{words.heading}</h2>}
      {lastAction !== undefined && (
        <p class="done" tabIndex={-1} ref={notice} role="status">
          <Icon name="check" size={20} /> {words.done[lastAction.name]}
        </p>
      )}
      <div key={lastAction?.count}>
        {context.hasGlobalPermission("object:hold") &&
          listUnprotectedCases(objects).map((number) => (
            <PartialHolds key={number} context={context} number={number} />
          ))}
        {actions.map((action) => (
          <VaultActionForm
            key={action.name}
            context={context}
            objects={objects}
            action={action}
            onDone={createDoneHandler(action.name)}
          />
        ))}
      </div>
    </section>
  );
}

/** The cases of those objects that no hold or open case keeps. An order on their other exhibits may be meant to cover them. */
function listUnprotectedCases(objects: readonly VaultObject[]): string[] {
  const unprotected = objects.filter((object) => !["held", "inCase"].includes(retentionStateOf(object)));
  return [...new Set(unprotected.flatMap(({ cases = [] }) => cases.map(({ number }) => number)))];
}

const optionsOf = (values: readonly string[]) => [...new Set(values)].map((value) => [value, value] as const);

function createCaseActions({ vault, words }: VaultContext, objects: readonly VaultObject[]): VaultAction[] {
  const label = words.cases.number;
  const options = optionsOf(objects.flatMap(({ cases = [] }) => cases.map(({ number }) => number)));
  const actions: VaultAction[] = [
    { name: "file", field: { label, hint: words.cases.hint }, run: ({ id }, number) => vault.addCase(id, number) },
    { name: "unfile", field: { label, options }, run: ({ id }, number) => vault.removeCase(id, number) },
    {
      name: "officer",
      field: { label: words.notes.officer },
      run: ({ id }, officer) => vault.setNotes(id, { officer }),
    },
  ];
  return actions
    .filter(({ field }) => field?.options?.length !== 0)
    .map((action) => ({ ...action, needsNoPurpose: true }));
}

function createHoldActions(
  { vault, words: { actions: words } }: VaultContext,
  objects: readonly VaultObject[],
): VaultAction[] {
  const ownHoldsOf = ({ holds, caseHolds = [] }: VaultObject) => holds.filter((order) => !caseHolds.includes(order));
  const options = optionsOf(objects.flatMap(ownHoldsOf).filter((order) => !isDisclosureOrder(order)));
  const hold: VaultAction = {
    name: "hold",
    field: { label: words.order, hint: words.orderHint },
    run: ({ id }, order, purpose) => vault.hold(id, order, purpose),
  };
  const release: VaultAction = {
    name: "release",
    field: { label: words.order, options },
    run: async (object, order, purpose) =>
      ownHoldsOf(object).includes(order) && vault.release(object.id, order, purpose),
  };
  return options.length === 0 ? [hold] : [hold, release];
}

function createClassActions(
  context: VaultContext,
  objects: readonly VaultObject[],
  classes: readonly RecordClass[],
): VaultAction[] {
  const words = context.words.actions;
  const formatClassLabel = ({ name, retention }: RecordClass): string =>
    `${name} (${retention === "forever" ? words.keptForever : words.retention(Math.ceil(retention / secondsPerDay))})`;
  const otherClasses = classes.filter(({ name }) =>
    objects.some(({ recordClass, paper }) => !paper && recordClass !== name),
  );
  const field = {
    label: words.reclassify.class,
    options: otherClasses.map((candidate) => [candidate.name, formatClassLabel(candidate)] as const),
  };
  const run: VaultAction["run"] = ({ id }, name, purpose) => context.vault.reclassify(id, name, purpose);
  return otherClasses.length === 0 ? [] : [{ name: "reclassify", field, run }];
}

function createDisposalActions(
  context: VaultContext,
  objects: readonly VaultObject[],
  isSelection: boolean,
): VaultAction[] {
  const { vault, words } = context;
  // For a selection only the notary checks the retention: its list of what is due does not follow this browser's clock.
  const eligibleStates = isSelection ? ["whole", "retained"] : ["whole"];
  const actions: (VaultAction | false)[] = [
    objects.some((object) => !object.paper && eligibleStates.includes(retentionStateOf(object))) && {
      name: "approve",
      run: ({ id }, _, purpose) => vault.approveDisposal(id, purpose),
    },
    objects.some(({ disposalAt }) => disposalAt !== undefined) && {
      name: "takeBack",
      run: ({ id }, _, purpose) => vault.stopDisposal(id, purpose),
    },
    !isSelection && {
      name: "erase",
      field: { label: words.actions.order, hint: words.actions.orderHint },
      blockedReason: objects[0] && describeErasureBlock(context, objects[0]),
      run: ({ id }, order, purpose) => vault.erase(id, order, purpose),
    },
  ];
  return actions.filter((action) => action !== false);
}

function describeErasureBlock({ words, isRegistrarOf }: VaultContext, object: VaultObject): ComponentChildren {
  if (object.paper?.records.some(({ register }) => !isRegistrarOf(register))) return words.storedFile.erasedByRegistrar;
  const { heldText, caseText, foreverText, retainedText } = words.actions.erase;
  const state = retentionStateOf(object);
  if (state === "held") return heldText;
  if (state === "inCase") return caseText;
  if (state !== "retained") return undefined;
  if (isForever(object.retainUntil)) return foreverText;
  return (
    <>
      {retainedText} <Time at={object.retainUntil ?? ""} />.
    </>
  );
}
