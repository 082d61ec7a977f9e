/** Tells an approver whether the step's effect on a ledger is the change that the page shows. */
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import type { ApplicationWords } from "../display-context.ts";
import type { ApplicationData } from "./load-application.ts";

interface LedgerEffectNoticeProps {
  readonly words: ApplicationWords["ledgerEffect"];
  readonly effect: ApplicationData["ledgerEffect"];
}

export function LedgerEffectNotice({ words, effect }: LedgerEffectNoticeProps): VNode | null {
  if (effect === undefined) return null;
  if (effect.status === "confirmed") return <p class="holders__note">{words.confirmed}</p>;
  return <Alert tone={effect.status === "mismatch" ? "error" : "warning"} isStatic text={words[effect.status]} />;
}
