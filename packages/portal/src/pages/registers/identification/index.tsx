/** The page on which a registrar identifies a person or bank once, for all their titles and charges. */

import { type NamedParty, recordStateOf } from "@attestry/core/client";
import { draftIdentification, isByName, type RegisterParty, type Rules, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { hashFile } from "../../../hash/hash-file.ts";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { StaffOnly } from "../../../parts/staff-only.tsx";
import { canSignAt, signWithPasskey } from "../../../passkeys.ts";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-identification.ts";
import { readParty } from "../apply/parse-input.ts";
import { PartyPicker } from "../naming/party-picker.tsx";
import {
  createRegistersClient,
  fetchRules,
  pollUntilIndexed,
  registers,
  sendDocuments,
  submitApplication,
} from "../register-client.ts";
import { applicationHref, identificationHref, readRoute, workHref } from "../register-hrefs.ts";
import { describeRefusal, formatTerm } from "../terms.ts";
import { WrongOriginNotice } from "../wrong-origin-notice.tsx";
import "../../../style/registers.scss";
import { SubmitButton } from "../../../parts/button.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";

type Words = typeof en;

export function Page({ words, route }: PageProps<Words>): VNode {
  const { register } = readRoute(route);
  const name = route.query.get("name") ?? "";
  const isPasskeyLost = route.query.has("lost");
  return (
    <StaffOnly words={words} permissions={["register:decide"]} className="registers">
      {(session) => (
        <PartySearch
          key={`${register} ${isPasskeyLost} ${name}`}
          isPasskeyLost={isPasskeyLost}
          words={words}
          register={register}
          name={name}
          session={session}
        />
      )}
    </StaffOnly>
  );
}

interface PartySearchProps {
  readonly words: Words;
  readonly register: string;
  readonly name: string;
  /** Whether the person's records already name a passkey, which the person has lost. */
  readonly isPasskeyLost: boolean;
  readonly session: Session;
}

function PartySearch(props: PartySearchProps): VNode {
  const { words, register, name, isPasskeyLost } = props;
  const { navigate } = useShell();
  const [nameInput, setNameInput] = useState(name);
  const [isLostChecked, setLostChecked] = useState(isPasskeyLost);
  const { value, problem } = useRemote(async () => {
    if (name === "") return undefined;
    return {
      rules: await fetchRules(register),
      ...(await pollUntilIndexed(() => registers.unidentified(register, name, isPasskeyLost))),
    };
  }, name);
  const search = (event: Event): void => {
    event.preventDefault();
    navigate(identificationHref(register, nameInput.trim(), isLostChecked));
  };
  return (
    <div class="registers">
      <Breadcrumb parents={[{ href: workHref(register), label: words.workList }]} />
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {/* biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet */}
      <form class="begin" role="search" onSubmit={search}>
        <TextField id="name" label={words.name} hint={words.nameHint} value={nameInput} onInput={setNameInput} />
        <div class="choices">
          <Checkbox isChecked={isLostChecked} onChange={setLostChecked}>
            <span>{words.lostPasskey}</span>
          </Checkbox>
        </div>
        <div class="buttons">
          <SubmitButton variant="outline" label={words.search} />
        </div>
      </form>
      {problem && <ProblemAlert error={problem} />}
      <p role="status">
        {name !== "" && !value && !problem && words.loading}
        {value?.parties.length === 0 && (isPasskeyLost ? words.noneWithKey : words.none)}
      </p>
      {value !== undefined && value.parties.length > 0 && <IdentificationForm {...props} {...value} />}
    </div>
  );
}

interface IdentificationFormProps extends PartySearchProps {
  readonly rules: Rules;
  readonly parties: readonly NamedParty[];
}

/**
 * The parties whose name is exactly the one searched for. If two of them hold the same record, both are left out, since
 * they may be father and son. If the matches have different keys, none is returned, since they may be namesakes.
 */
function findLikelyParties(parties: readonly NamedParty[]): RegisterParty[] {
  const exactMatches = parties.filter(({ sameName, pending }) => sameName && pending === undefined);
  if (new Set(exactMatches.map(({ party }) => party).filter((party) => !isByName(party))).size > 1) return [];
  const isOnlyMatchInRecord = (candidate: NamedParty): boolean =>
    !candidate.holder ||
    !exactMatches.some((other) => other !== candidate && other.holder && other.record === candidate.record);
  return exactMatches.filter(isOnlyMatchInRecord).map(({ party }) => party);
}

function IdentificationForm({ words, register, session, rules, parties }: IdentificationFormProps): VNode {
  const { navigate } = useShell();
  const { busy, error, run } = useAction();
  const draft = useDraft("identification");
  const [selectedParties, setSelectedParties] = useDraftState(draft, "selectedParties", () =>
    findLikelyParties(parties),
  );
  const [code, setCode] = useDraftState(draft, "code", "");
  const [files, setFiles] = useDraftState<readonly File[]>(draft, "files", []);
  const [isSubmitted, setSubmitted] = useState(false);
  /** The applications so far, by record, so that a second attempt resumes where the first one stopped. */
  const [applicationsByRecord, setApplicationsByRecord] = useDraftState<ReadonlyMap<string, number>>(
    draft,
    "applicationsByRecord",
    new Map(),
  );
  const [refusalMessage, setRefusalMessage] = useState<string>();
  const partiesByRecord = Map.groupBy(
    parties.filter(({ party }) => selectedParties.includes(party)),
    ({ record }) => record,
  );
  const applicant = readParty(code);
  const send = async (applicantKey: RegisterParty): Promise<void> => {
    const identity = {
      applicant: applicantKey,
      instruments: [...new Set(await Promise.all(files.map((file) => hashFile(file))))],
    };
    const client = createRegistersClient(session);
    const submittedByRecord = new Map(applicationsByRecord);
    const officials = new Set(
      Object.values(rules.officials)
        .flat()
        .filter((party) => party !== applicantKey),
    );
    for (const [number, recordParties] of partiesByRecord) {
      if (submittedByRecord.has(number)) continue;
      const record = recordStateOf(await client.record(register, number));
      const draft = draftIdentification(
        rules,
        record,
        recordParties.map(({ party }) => party),
        identity,
      );
      const { application, step } = await submitApplication({ rules, record, draft }, [], session);
      if (application.state === "refused")
        return setRefusalMessage(`${number}: ${describeRefusal(words.terms, application)}`);
      await client.approve(register, application.application, await signWithPasskey(stepHash(step), officials));
      setApplicationsByRecord(new Map(submittedByRecord.set(number, application.application)));
    }
    const [firstApplication = 0] = submittedByRecord.values();
    await sendDocuments(register, firstApplication, files, session);
    draft.discard();
    navigate(applicationHref(register, firstApplication));
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    setRefusalMessage(undefined);
    if (applicant !== undefined && files.length > 0 && partiesByRecord.size > 0) void run(() => send(applicant));
  };
  const isPartial = rules.ledger !== undefined && partiesByRecord.values().some(({ length }) => length > 1);
  return (
    <form class="apply" onSubmit={submit}>
      <fieldset class="choices" disabled={busy}>
        <legend>{words.choose}</legend>
        <p>{words.namesakes}</p>
        {parties.map(({ record, party, name, holder, entries, place, pending }) => (
          <Checkbox
            key={`${record} ${party}`}
            isDisabled={pending !== undefined}
            isChecked={selectedParties.includes(party)}
            onChange={(isOn) => setSelectedParties(toggleItem(selectedParties, party, isOn))}
          >
            <span>
              <strong>{words.record(record)}</strong>: <bdi>{name}</bdi>
              <span class="holders__note">
                {[
                  holder && words.holder,
                  ...entries.map((kind) => formatTerm(words.terms.entries, kind)),
                  place,
                  pending && words.pending(pending),
                ]
                  .filter(Boolean)
                  .join(" · ")}
              </span>
            </span>
          </Checkbox>
        ))}
      </fieldset>
      {isPartial && <p>{words.partial}</p>}
      <fieldset class="person">
        <legend>{words.passkey}</legend>
        <PartyPicker
          words={words.naming}
          id="their"
          isInvalid={isSubmitted && applicant === undefined}
          code={code}
          onChange={setCode}
        />
      </fieldset>
      <FileDrop label={words.drop} action={words.pick} hint={words.dropHint} multiple compact onFiles={setFiles} />
      <ul class="files">
        {files.map(({ name }) => (
          <li key={name}>
            <bdi>{name}</bdi>
          </li>
        ))}
      </ul>
      <p role="alert" class="field__error">
        {refusalMessage ??
          (isSubmitted && (partiesByRecord.size === 0 ? words.noRecordChosen : files.length === 0 && words.noDocument))}
      </p>
      {error && <FailureAlert words={words} error={error} />}
      {canSignAt(rules.page) ? (
        <div class="buttons">
          <SubmitButton variant="big" label={words.submit} disabled={busy} />
        </div>
      ) : (
        <WrongOriginNotice words={words.terms.elsewhere} passkeyOrigin={rules.page} />
      )}
      <p role="status">
        {applicationsByRecord.size > 0 && words.progress(applicationsByRecord.size, partiesByRecord.size)}
      </p>
      <p class="registers__small">{words.nextStepNote}</p>
    </form>
  );
}
