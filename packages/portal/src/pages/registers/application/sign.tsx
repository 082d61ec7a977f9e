/** The approval: one button, and the passkey that signs the step on this page. */
import { type Party, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { Failure } from "../../../parts/failure.tsx";
import { canSignAt, signWithPasskey } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import { registers } from "../api.ts";
import type { ApplicationWords } from "../context.ts";
import { Elsewhere } from "../elsewhere.tsx";
import type { Loaded } from "./load.ts";

export interface SignProps {
  readonly words: ApplicationWords;
  readonly shown: Loaded;
  /** The possible approvers, among whom the passkey's owner is looked up. */
  readonly concerned: ReadonlySet<Party>;
  /**
   * How the person at this device is involved. `yours`: must approve. `barred`: may not approve, being the applicant.
   * `done`: has approved. `unchecked`: has approved, and the office must still check who they are.
   * `asked`: must answer a request for more. `unsent`: must send documents again. `others`: is not involved.
   */
  readonly whoSigns: "yours" | "barred" | "done" | "asked" | "unsent" | "unchecked" | "others";
  onSigned(): Promise<void>;
}

export function Sign({ words, shown, concerned, whoSigns, onSigned }: SignProps): VNode {
  const { busy, error, run } = useAction();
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
      <h2 id="sign">{sign[whoSigns].heading}</h2>
      <p>{sign[whoSigns].text}</p>
      {error && <Failure words={words} error={error} />}
      <button
        type="button"
        class={whoSigns === "yours" ? "usa-button usa-button--big" : "usa-button usa-button--outline"}
        disabled={busy}
        onClick={approve}
      >
        {whoSigns === "yours" ? sign.go : sign.another}
      </button>
    </section>
  );
}
