/** Making, seconding and using a register's recovery key. Its code never leaves this page, except on paper. */
import type { RegisterRecovery, RulesProposal } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { describeRuleChanges } from "@attestry/core/internal/proposal";
import { createRecoveryClient, type RecoveryStatement } from "@attestry/core/internal/recovery";
import { createRecoveryCode, recoverySignerOf } from "@attestry/core/internal/recovery-key";
import { parseRules, partyOf, type RegisterParty, signApproval, writeApproval } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../parts/action-form.tsx";
import { Button } from "../../parts/button.tsx";
import { TextField } from "../../parts/field.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { signWithAnyPasskey } from "../../passkeys.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useReloadable } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";
import { withRegisterTerms } from "../registers/terms.ts";
import { RuleChanges, wordingOf } from "../registers/work/rule-changes.tsx";
import type { RegisterOffices } from "./fetch-offices.ts";
import "../../style/recovery.scss";

type Words = typeof en;

const createClient = () => createRecoveryClient({ url: location.origin });
const submitWithPasskey = (statement: RecoveryStatement): Promise<unknown> =>
  createClient().submit(statement, async (hash) => (await signWithAnyPasskey(hash)).map(writeApproval));
/** Undefined for a text that is no code. */
const partyOfCode = (code: string): RegisterParty | undefined =>
  ifValid(() => partyOf(recoverySignerOf(code).publicKey));
/** What tells two sheets apart. It is no secret. */
const labelOf = (party = ""): string =>
  party
    .slice(0, 12)
    .toUpperCase()
    .replaceAll(/(.{4})(?!$)/g, "$1-");

interface RecoveryKeysProps {
  readonly words: Words;
  readonly offices: readonly RegisterOffices[];
}

export function RecoveryKeys({ words, offices }: RecoveryKeysProps): VNode | null {
  const { value = [], problem, reload } = useReloadable(() => createClient().list());
  if (problem !== undefined) return <ProblemAlert error={problem} />;
  const sections = offices.flatMap((office) => {
    const recovery = value.find(({ register }) => register === office.rules.register);
    return recovery?.needsKey ? [{ office, recovery }] : [];
  });
  if (sections.length === 0) return null;
  return (
    <section aria-labelledby="recovery">
      <h2 id="recovery">{words.recovery.heading}</h2>
      <p>{words.recovery.intro}</p>
      {sections.map((section) => (
        <RegisterKey key={section.office.title} words={words} {...section} onChange={reload} />
      ))}
    </section>
  );
}

interface RegisterKeyProps {
  readonly words: Words;
  readonly office: RegisterOffices;
  readonly recovery: RegisterRecovery;
  onChange(): void;
}

function RegisterKey(props: RegisterKeyProps): VNode {
  const { office, recovery, onChange } = props;
  const { register, key, newestKey: previousKey, proposedKeys } = recovery;
  const words = props.words.recovery;
  return (
    <div class="recovery" data-register={register}>
      <h3>{office.title}</h3>
      <p>{key === undefined ? words.none : words.present(labelOf(key.party), key.signedBy.join(", "))}</p>
      {proposedKeys.map(({ party, signedBy }) => (
        <ActionForm
          key={party}
          words={words}
          label={words.second(labelOf(party))}
          action={() => submitWithPasskey({ register, kind: "key", about: party, previousKey })}
          onDone={onChange}
        >
          <p>{words.proposed(labelOf(party), signedBy.join(", "))}</p>
        </ActionForm>
      ))}
      <NewKey {...props} />
      {key !== undefined && office.proposals.length > 0 && (
        <details>
          <summary>{words.use}</summary>
          <p>{words.useIntro}</p>
          {office.proposals.map((proposal) => (
            <KeyApproval key={proposal.id} {...props} proposal={proposal} />
          ))}
        </details>
      )}
      <AddressForm {...props} />
    </div>
  );
}

/** The code is hidden before it is typed again, so that no key is signed whose sheet was not printed. */
function NewKey({ words: { recovery: words }, office, recovery, onChange }: RegisterKeyProps): VNode {
  const [sheet, setSheet] = useState<{ readonly code: string; readonly isPrinted: boolean }>();
  const [typedCode, setTypedCode] = useState("");
  const [isWrong, setIsWrong] = useState(false);
  if (sheet === undefined)
    return (
      <p>
        <Button
          label={recovery.key === undefined ? words.make : words.replace}
          onClick={() => setSheet({ code: createRecoveryCode(), isPrinted: false })}
        />
      </p>
    );
  const party = partyOfCode(sheet.code) ?? "";
  if (!sheet.isPrinted)
    return (
      <div class="recovery-sheet">
        <h4>{words.sheet.heading(office.title, labelOf(party))}</h4>
        <p class="recovery-sheet__code">{sheet.code}</p>
        <p>{words.sheet.advice(`${location.origin}/staff/approvals`)}</p>
        <p class="buttons">
          <Button variant="primary" label={words.sheet.print} onClick={() => print()} />
          <Button label={words.sheet.printed} onClick={() => setSheet({ ...sheet, isPrinted: true })} />
        </p>
      </div>
    );
  const { register, newestKey: previousKey } = recovery;
  const validate = (): boolean => {
    setIsWrong(partyOfCode(typedCode) !== party);
    return partyOfCode(typedCode) === party;
  };
  const finish = (): void => {
    setSheet(undefined);
    setTypedCode("");
    onChange();
  };
  return (
    <ActionForm
      words={words}
      label={words.sheet.sign}
      validate={validate}
      action={() => submitWithPasskey({ register, kind: "key", about: party, previousKey })}
      onDone={finish}
    >
      <TextField
        id={`new-key-${register}`}
        label={words.code}
        error={isWrong ? words.codeWrong : undefined}
        value={typedCode}
        onInput={setTypedCode}
      />
    </ActionForm>
  );
}

function KeyApproval(props: RegisterKeyProps & { readonly proposal: RulesProposal }): VNode {
  const { register, key } = props.recovery;
  const words = props.words.recovery;
  const [code, setCode] = useState("");
  const [state, setState] = useState<"new" | "wrong" | "approved">("new");
  const work = withRegisterTerms(props.words.work, props.office.rules.register);
  const proposedRules = parseRules(props.proposal.text); // the id is computed here, not taken from the notary
  const validate = (): boolean => {
    setState(partyOfCode(code) === key?.party ? "new" : "wrong");
    return partyOfCode(code) === key?.party;
  };
  const approve = async (): Promise<void> => {
    await createClient().submit({ register, kind: "approval", about: proposedRules.draft }, async (hash) => [
      writeApproval(await signApproval(hash, recoverySignerOf(code))),
    ]);
    setCode("");
  };
  return (
    <ActionForm
      words={words}
      label={words.approve}
      validate={validate}
      action={approve}
      onDone={() => setState("approved")}
    >
      <RuleChanges
        words={work}
        changes={describeRuleChanges(props.office.rulesText, props.proposal.text, wordingOf(work))}
      />
      <TextField
        id={`key-${proposedRules.draft}`}
        label={words.code}
        error={state === "wrong" ? words.codeWrong : undefined}
        value={code}
        onInput={setCode}
      />
      {state === "approved" && <p role="status">{words.approved}</p>}
    </ActionForm>
  );
}

function AddressForm({ words: { recovery: words }, recovery: { register } }: RegisterKeyProps): VNode {
  const draft = useDraft(`address of ${register}`);
  const [address, setAddress] = useDraftState(draft, "address", "");
  const [isSaved, setIsSaved] = useState(false);
  return (
    <details>
      <summary>{words.addressHeading}</summary>
      <ActionForm
        draft={draft}
        words={words}
        label={words.saveAddress}
        variant="outline"
        action={() => submitWithPasskey({ register, kind: "address", about: address.trim() })}
        onDone={() => setIsSaved(true)}
      >
        <TextField
          id={`address-${register}`}
          autocomplete="email"
          label={words.address}
          hint={words.addressHint}
          value={address}
          onInput={setAddress}
        />
        {isSaved && <p role="status">{words.addressSaved}</p>}
      </ActionForm>
    </details>
  );
}
