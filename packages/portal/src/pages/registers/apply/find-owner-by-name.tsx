/** Lets a clerk or conveyancer, who may not read the owners' names, choose an owner by the name on the signed paper. */
import type { RegisterParty, Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useAction } from "../../../use-action.ts";
import type { ApplicationWords } from "../display-context.ts";
import { signPassUnlessRecognized } from "../recognition.ts";
import { registers } from "../register-client.ts";

export interface FindOwnerByNameProps {
  readonly words: ApplicationWords;
  readonly rules: Rules;
  readonly record: string;
  onFound(party: RegisterParty): void;
}

export function FindOwnerByName({ words, rules, record, onFound }: FindOwnerByNameProps): VNode {
  const { busy, error, run } = useAction();
  const [name, setName] = useState("");
  const [outcome, setOutcome] = useState<"none" | "one" | "several">();
  const { byName } = words.apply;
  const find = (): Promise<boolean> =>
    run(async () => {
      await signPassUnlessRecognized(rules);
      const [party, secondParty] = await registers.holdersNamed(rules.register, record, name.trim());
      const matches = secondParty === undefined ? "one" : "several";
      setOutcome(party === undefined ? "none" : matches);
      if (party !== undefined && secondParty === undefined) onFound(party);
    });
  return (
    <div>
      <TextField id="from-name" label={byName.label} hint={byName.hint} value={name} onInput={setName} />
      {error && <FailureAlert words={words.terms.passkey} error={error} />}
      <Button label={byName.submit} disabled={busy || name.trim() === ""} onClick={find} />
      <p role="status">{outcome && byName[outcome]}</p>
    </div>
  );
}
