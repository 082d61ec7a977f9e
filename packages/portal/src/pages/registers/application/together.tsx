/** Lists the other applications that identify the same person, so that all can be approved at once. */

import { recordStateOf } from "@attestry/core/client";
import { isSameIdentification, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { Failure } from "../../../parts/failure.tsx";
import { canSignAt, ownPasskeys, signWithPasskey } from "../../../passkeys.ts";
import { useRemote } from "../../../remote.ts";
import { useAction } from "../../../use-action.ts";
import { registers } from "../api.ts";
import { Changes } from "../changes.tsx";
import type { ApplicationWords } from "../context.ts";
import { applicationHref } from "../hrefs.ts";
import { type Loaded, loadApplication, peopleIn } from "./load.ts";

export interface TogetherProps {
  readonly words: ApplicationWords;
  readonly shown: Loaded;
  onSigned(): Promise<void>;
}

/** Loads one page of the related applications that await this device's passkey, oldest first. */
async function loadTogether({ application, step, rules }: Loaded): Promise<{ all: Loaded[]; hasMore: boolean }> {
  const party = ownPasskeys()[0]?.party;
  const page = await registers.applications(step.register, { with: application.application, ...(party && { party }) });
  const all = await Promise.all(page.applications.map((one) => loadApplication(step.register, one.application)));
  return {
    all: all.filter((one) => isSameIdentification(rules, step, one.step)).reverse(),
    hasMore: page.next !== undefined,
  };
}

export function Together({ words, shown, onSigned }: TogetherProps): VNode | null {
  const { busy, error, run } = useAction();
  const [rounds, setRounds] = useState(0);
  const { application, step, rules } = shown;
  const { value } = useRemote(() => loadTogether(shown), JSON.stringify([application.missing, rounds]));
  const { all = [], hasMore = false } = value ?? {};
  if (!all.some((one) => one.application.application !== application.application) || !canSignAt(rules.page))
    return null;
  const approve = (): Promise<boolean> =>
    run(async () => {
      const concerned = new Set([step.applicant, ...Object.values(rules.officials).flat()]);
      try {
        for (const one of all) {
          const approval = await signWithPasskey(stepHash(one.step), concerned);
          await registers.approve(step.register, one.application.application, approval);
        }
      } finally {
        setRounds(rounds + 1);
        await onSigned();
      }
    });
  const { together, terms } = words;
  return (
    <section class="together" aria-labelledby="together">
      <h2 id="together">{together.heading}</h2>
      <p>
        {together.text} {hasMore && together.more}
      </p>
      <ul class="found">
        {all.map((one) => (
          <li key={one.application.application} class="found__one">
            <h3>
              <a href={applicationHref(step.register, one.application.application)}>{words.record(one.step.record)}</a>
            </h3>
            <Changes
              terms={terms}
              people={peopleIn(one)}
              replaces
              changes={one.step.change}
              before={one.record && recordStateOf(one.record)}
            />
          </li>
        ))}
      </ul>
      {error && <Failure words={words} error={error} />}
      <Button look="big" label={together.go(all.length)} disabled={busy} onClick={approve} />
    </section>
  );
}
