/** The approval: one button, and the passkey that signs the step on this page. */
import { type Party, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { useDoing } from "../../../doing.ts";
import { Failure } from "../../../parts/failure.tsx";
import { registers } from "../api.ts";
import type { ApplicationWords } from "../context.ts";
import { Elsewhere } from "../elsewhere.tsx";
import { canSignAt, signWithPasskey } from "../passkeys.ts";
import type { Loaded } from "./load.ts";

export interface SignProps {
  readonly words: ApplicationWords;
  readonly shown: Loaded;
  /** The possible approvers, among whom the passkey's owner is looked up. */
  readonly concerned: ReadonlySet<Party>;
  /** Whether the person at this device must approve, has approved, or is not involved. */
  readonly turn: "yours" | "done" | "others";
  onSigned(): Promise<void>;
}

export function Sign({ words, shown, concerned, turn, onSigned }: SignProps): VNode {
  const { busy, error, run } = useDoing();
  const { application, step, rules } = shown;
  const { sign } = words;
  if (!canSignAt(rules.page)) return <Elsewhere words={words.terms.elsewhere} page={rules.page} />;
  const approve = (): Promise<boolean> =>
    run(async () => {
      const approval = await signWithPasskey(stepHash(step), concerned);
      await registers.approve(step.register, application.application, approval);
      await onSigned();
    });
  return (
    <section class="sign" aria-labelledby="sign">
      <h2 id="sign">{sign[turn].heading}</h2>
      <p>{sign[turn].text}</p>
      {error && <Failure words={words} error={error} />}
      <button
        type="button"
        class={turn === "yours" ? "usa-button usa-button--big" : "usa-button usa-button--outline"}
        disabled={busy}
        onClick={approve}
      >
        {turn === "yours" ? sign.go : sign.another}
      </button>
    </section>
  );
}
