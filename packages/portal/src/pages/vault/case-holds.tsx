/** A case's legal holds, and the orders that hold only some of its exhibits. */
import type { Case } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { useRemote } from "../../use-remote.ts";
import { type CaseAction, VaultActionForm } from "./vault-action-form.tsx";
import type { VaultContext } from "./vault-context.ts";

interface CaseHoldsProps {
  readonly context: VaultContext;
  readonly vaultCase: Case;
  onChange(changed: Case): void;
}

export function CaseHolds({ context, vaultCase: { number, holds = [] }, onChange }: CaseHoldsProps): VNode {
  const { vault, words } = context;
  const label = words.actions.order;
  const hold: CaseAction = {
    name: "holdCase",
    field: { label, hint: words.actions.orderHint },
    runOnce: (order, purpose) => vault.holdCase(number, order, purpose).then(onChange),
  };
  const release: CaseAction = {
    name: "releaseCase",
    field: { label, options: holds.map((order) => [order, order]) },
    runOnce: (order, purpose) => vault.releaseCase(number, order, purpose).then(onChange),
  };
  const actions = holds.length > 0 ? [hold, release] : [hold];

  return (
    <section aria-labelledby="case-holds">
      <h2 id="case-holds">{words.cases.holds}</h2>
      <p role="status">{holds.length > 0 ? words.cases.heldBy(holds.join(", ")) : words.cases.notHeld}</p>
      <div key={holds.join()}>
        {context.hasGlobalPermission("object:hold") && <PartialHolds context={context} number={number} />}
        {context.hasPermission("object:hold") &&
          actions.map((action) => <VaultActionForm key={action.name} context={context} objects={[]} action={action} />)}
      </div>
    </section>
  );
}

/** Warns of the orders that hold single exhibits of the case. It needs the permission to hold in all cases. */
export function PartialHolds({
  context,
  number,
}: {
  readonly context: VaultContext;
  readonly number: string;
}): VNode | null {
  const { vault, words } = context;
  const { value, problem } = useRemote(() => vault.cases({ number, isPartlyHeld: true }), number);
  if (problem) return <FailureAlert words={words} error={problem} />;

  const orders = value?.cases[0]?.partialHolds;
  return orders ? <Alert tone="warning" text={words.cases.partlyHeldText(number, orders.join(", "))} /> : null;
}
