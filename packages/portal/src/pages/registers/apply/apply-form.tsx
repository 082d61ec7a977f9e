/** The form of one step. Before anything is sent it shows what the record would say, and who must approve. */

import { recordStateOf } from "@attestry/core/client";
import {
  commitStep,
  findVacancies,
  isByName,
  isPublicRegister,
  isRepresented,
  newNumber,
  notifiedRecord,
  preview,
  type RegisterParty,
  type Step,
} from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { SubmitButton } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { ownFragmentOf } from "../application/link-values.ts";
import { setPendingFiles } from "../application/pending-files.ts";
import { findBarredOfficials } from "../approvers.ts";
import { KnownPeopleContext } from "../naming/party-picker.tsx";
import { NewPasskey } from "../new-passkey.tsx";
import { describeVacancies } from "../next-action.tsx";
import { createPeople } from "../people.ts";
import { signPassUnlessRecognized } from "../recognition.ts";
import { registers, submitApplication } from "../register-client.ts";
import { applicationHref } from "../register-hrefs.ts";
import { comparisonTextOf, describeRefusal } from "../terms.ts";
import { type ApplicationDraft, emptyDraft } from "./application-draft.ts";
import { guessCurrency, rememberCurrency } from "./currency.ts";
import { DeclarantPart, findOwnEntryKind, isDeclarant } from "./declarant.tsx";
import { DocumentsPart } from "./documents-part.tsx";
import { EndEntriesPart, EntryPart } from "./entry-parts.tsx";
import { HoldersPart, ShareTransferPart } from "./holder-parts.tsx";
import type { ApplyFormProps, FormPartProps } from "./part-props.ts";
import { LinksPart, ParticularsPart, RanksPart } from "./particulars.tsx";
import { privacyLevelOf } from "./privacy-level.ts";
import { readDraft } from "./read-draft.ts";
import { initialSuccessorsOf } from "./read-succession.ts";
import { signPassIfNeeded } from "./sign-pass-if-needed.ts";
import { StepPreview } from "./step-preview.tsx";
import { SuccessionPart } from "./succession-part.tsx";
import { VacancyAlert } from "./vacancy-alert.tsx";

/** A placeholder for the applicant until they have a passkey. */
const placeholderApplicant: RegisterParty = "f".repeat(64);

export function ApplyForm(initialProps: ApplyFormProps): VNode {
  const { form, rules, record, isSample } = initialProps;
  const { nameHint, privacy } = initialProps.words.apply;
  const words = {
    ...initialProps.words,
    apply: { ...initialProps.words.apply, nameHint: `${nameHint} ${privacy[privacyLevelOf(rules)]}` },
  };
  const props = { ...initialProps, words };
  const { navigate, language } = useShell();
  const { busy, error, run } = useAction();
  const [passkey, setPasskey] = useState(() => (isSample ? undefined : readOwnPasskeys()[0]));
  // The input names a giver by their position in the list.
  const formDraft = useDraft(`${form.name} ${rules.hash} ${form.givers.map(({ party }) => party)}`);
  const [draft, setDraft] = useDraftState<ApplicationDraft>(formDraft, "draft", () =>
    createInitialDraft(props, passkey?.party),
  );
  const [refusalMessage, setRefusalMessage] = useState<string>();
  const [number, setNumber] = useDraftState(formDraft, "number", "");
  const [isSubmitted, setSubmitted] = useState(false);
  const [pendingReads, setPendingReads] = useState(0);
  const applicant = passkey?.party ?? placeholderApplicant;
  const isOwnDeclaration = isDeclarant(form, rules, passkey?.party);
  const reportedRecord =
    isOwnDeclaration && form.opensRecord ? notifiedRecord(rules, form.rule, number.trim()) : undefined;
  const assumedRecord = number.trim() === "" ? undefined : reportedRecord;
  const recordBefore = record ? recordStateOf(record) : assumedRecord;
  const requestedChange = readDraft(isOwnDeclaration && form.hasHolders ? withSoleHolder(applicant, draft) : draft, {
    form: { ...form, opensRecord: recordBefore === undefined },
    rules,
    record,
    applicant,
  });
  const step: Step = {
    register: rules.register,
    rules: rules.hash,
    record: record?.number ?? (number.trim() || newNumber),
    version: recordBefore?.version ?? 0,
    name: form.name,
    change: requestedChange.change,
    instruments: draft.documents.map(({ hash }) => hash),
    applicant,
    at: { number: 0, time: 0 },
  };
  const now = Math.floor(Date.now() / 1000);
  const mergedStates = draft.mergedRecords.map(recordStateOf);
  const previewInput = {
    rules,
    record: recordBefore,
    others: mergedStates,
    step: { ...step, at: { number: 0, time: now } },
    now,
  };
  const stepPreview = preview({ ...previewInput, step: commitStep(previewInput), approvals: [] });
  const recordsBefore = recordBefore === undefined ? [] : [recordBefore, ...mergedStates];
  const isBarred =
    stepPreview.decision === "possible" &&
    stepPreview.missing.some((need) =>
      findBarredOfficials(need, { rules, step, records: recordsBefore }).includes(applicant),
    );
  const vacantOffices = isSample ? [] : findVacancies(rules, form.rule.needs);
  // An official cannot approve their own application, so an office can be vacant for this applicant alone.
  const vacancies = vacantOffices.length > 0 || isSample ? [] : findVacancies(rules, form.rule.needs, applicant);
  // Where there are no shares, the particulars are the main content.
  const isAboutParticulars = !form.hasShares && form.settableFields.length > 0;
  const isValid = requestedChange.errors.size === 0 && stepPreview.decision === "possible";
  /** Reloads the records after they have changed, and keeps the user's input. */
  const reloadRecords = async (): Promise<void> => {
    const giver = form.givers[Number(draft.giverIndex || -1)]?.party;
    const [renewedForm, ...joinedRecords] = await Promise.all([
      props.reload(),
      ...draft.mergedRecords.map((joinedRecord) => registers.record(rules.register, joinedRecord.number)),
    ]);
    const from = renewedForm?.givers.findIndex(({ party }) => party === giver) ?? -1;
    setDraft((previous) => ({ ...previous, mergedRecords: joinedRecords, giverIndex: from < 0 ? "" : String(from) }));
  };
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    setSubmitted(true);
    if (!isValid || passkey === undefined) {
      document.querySelector<HTMLElement>(".field [aria-invalid=true], #outlook")?.focus();
      return;
    }
    setRefusalMessage(undefined);
    await run(async () => {
      // The next page shows the application, which in a non-public register only its parties may see.
      if (!isPublicRegister(rules)) await signPassUnlessRecognized(rules);
      const { application: submitted } = await submitApplication(
        { rules, record: record && recordBefore, others: mergedStates, draft: step },
        requestedChange.values,
      );
      if (submitted.state === "refused") {
        if (submitted.reason === "VERSION" || submitted.reason === "RULES") await reloadRecords();
        setRefusalMessage(describeRefusal(words.terms, submitted));
        return;
      }
      formDraft.discard();
      if (draft.amount !== "") rememberCurrency(draft.currency);
      if (draft.sendsDocuments)
        setPendingFiles(
          step.register,
          submitted.application,
          draft.documents.map(({ file }) => file),
        );
      await signPassIfNeeded(step.register, submitted.application);
      navigate(applicationHref(step.register, submitted.application) + ownFragmentOf(requestedChange.values));
    });
  };
  const dateRefusal = comparisonTextOf(error);
  const partProps: FormPartProps = {
    ...props,
    draft,
    ownParty: passkey?.party,
    errors: isSubmitted ? requestedChange.errors : new Set(),
    updateDraft: (patch) => setDraft((previous) => ({ ...previous, ...patch })),
    async updateDraftAfter(read) {
      setPendingReads((count) => count + 1);
      try {
        const patchOf = await read();
        setDraft((previous) => ({ ...previous, ...patchOf(previous) }));
      } finally {
        setPendingReads((count) => count - 1);
      }
    },
  };
  const people = createPeople({
    record,
    mergedRecords: draft.mergedRecords,
    step,
    rules,
    values: requestedChange.values,
    ownParties: [applicant],
  });
  const { apply, terms } = words;
  const namedParties = [...(record ? [record] : []), ...draft.mergedRecords]
    .flatMap(({ holders, entries }) => [...holders, ...entries])
    .flatMap(({ party, name }) =>
      party === undefined || name === undefined || isByName(party) ? [] : [{ party, name }],
    );
  const submitSection =
    passkey === undefined ? (
      <section aria-labelledby="who">
        <h2 id="who">{apply.passkeyHeading}</h2>
        <NewPasskey terms={terms} passkeyOrigin={rules.page} onPasskey={setPasskey} />
      </section>
    ) : (
      <>
        {error && (
          <FailureAlert
            words={{ errors: { ...apply.errors, ...(dateRefusal && { MALFORMED_STEP: dateRefusal }) } }}
            error={error}
          />
        )}
        {refusalMessage !== undefined && <Alert tone="error" isSlim text={refusalMessage} />}
        <div class="buttons">
          <SubmitButton variant="big" label={apply.send} disabled={busy || pendingReads > 0} />
        </div>
        <p class="registers__small">{apply.nextStepNote}</p>
      </>
    );
  return (
    <KnownPeopleContext.Provider
      value={{ ownParty: isRepresented(form.rule) ? undefined : passkey?.party, recordParties: namedParties }}
    >
      {Object.hasOwn(terms.stepDescriptions, form.name) && <p class="intro">{terms.stepDescriptions[form.name]}</p>}
      <VacancyAlert words={words} vacancies={vacantOffices} />
      <form class="apply" onSubmit={send}>
        {form.opensRecord && !isOwnDeclaration && (
          <TextField id="number" label={apply.number} hint={apply.numberHint} value={number} onInput={setNumber} />
        )}
        {reportedRecord && (
          <TextField
            id="notified"
            label={words.declarant.notified}
            hint={words.declarant.notifiedHint}
            value={number}
            onInput={setNumber}
          />
        )}
        {form.hasHolders && !isOwnDeclaration && <HoldersPart {...partProps} />}
        {isAboutParticulars && <ParticularsPart {...partProps} />}
        {form.givers.length > 0 && <ShareTransferPart {...partProps} people={people} />}
        {form.succession !== undefined && <SuccessionPart {...partProps} people={people} />}
        {isOwnDeclaration ? (
          <DeclarantPart {...partProps} />
        ) : (
          form.addableKinds.length > 0 && <EntryPart {...partProps} />
        )}
        {form.endableIds.length > 0 && <EndEntriesPart {...partProps} people={people} />}
        {form.canReorderCharges && <RanksPart {...partProps} people={people} />}
        {form.settableFields.length > 0 && !isAboutParticulars && <ParticularsPart {...partProps} />}
        <LinksPart {...partProps} />
        <DocumentsPart {...partProps} />
        <StepPreview
          words={words}
          people={people}
          recordsBefore={recordsBefore}
          result={stepPreview}
          approvalRules={form.rule.needs}
          isEmpty={requestedChange.errors.has("nothing")}
          hasGaps={requestedChange.errors.size > 0}
        />
        {isBarred && <p>{words.sign.barred.text}</p>}
        {vacancies.length > 0 && <p class="stopped">{describeVacancies(terms, vacancies, language)}</p>}
        {isSample ? null : submitSection}
      </form>
    </KnownPeopleContext.Provider>
  );
}

/** The applicant holds the new record alone. Without a name they are left out, so that the form asks for it. */
function withSoleHolder(applicant: RegisterParty, draft: ApplicationDraft): ApplicationDraft {
  const { name } = draft.entryHolder;
  return { ...draft, holders: [{ person: { code: name.trim() === "" ? "" : applicant, name }, share: "1/1" }] };
}

/** The initial draft, prefilled with what can be determined before any input. */
function createInitialDraft(
  { form, rules, record, giverParty }: ApplyFormProps,
  ownParty: RegisterParty | undefined,
): ApplicationDraft {
  const { givers, addableKinds, rule } = form;
  const requestedIndex = givers.findIndex(({ party }) => party === (giverParty ?? ownParty));
  const defaultIndex = givers.length === 1 ? 0 : -1;
  const giverIndex = requestedIndex >= 0 ? requestedIndex : defaultIndex;
  const giver = givers[giverIndex];
  // Most steps that can move a share do nothing else, so the move is prefilled. A correction, or a step that an
  // official takes for others, can make any change, so there the move is prefilled only if the URL names the giver.
  const isMove = giver !== undefined && (giverParty !== null || !(rule.change.includes("add") || isRepresented(rule)));
  const isEntryAlone =
    givers.length === 0 && form.endableIds.length === 0 && form.settableFields.length === 0 && !form.opensRecord;
  const onlyKind = isEntryAlone && addableKinds.length === 1 ? (addableKinds[0] as string) : "";
  return {
    ...emptyDraft,
    successors: initialSuccessorsOf(form, record),
    currency: guessCurrency(record),
    giverIndex: isMove ? String(giverIndex) : "",
    share: isMove ? (giver?.share ?? "") : "",
    entryKind: isDeclarant(form, rules, ownParty) ? (findOwnEntryKind(form, rules) ?? "") : onlyKind,
    endedEntryIds:
      form.endableIds.length === 1 && !rule.change.includes("end") && !isRepresented(rule) ? form.endableIds : [],
  };
}
