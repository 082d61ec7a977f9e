/** The recorder sets the fees, and what the public gets of each kind of document. */
import { AttestryError } from "@attestry/core";
import {
  type Access,
  accessLevels,
  accessOf,
  choiceLabel,
  type FeeSchedule,
  listKinds,
  type Profile,
  parseProfile,
  pruneFees,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../../page-props.ts";
import { Alert } from "../../../../parts/alert.tsx";
import { SubmitButton } from "../../../../parts/button.tsx";
import { FailureAlert } from "../../../../parts/failure-alert.tsx";
import { ChoiceField } from "../../../../parts/field.tsx";
import { StaffOnly } from "../../../../parts/staff-only.tsx";
import { setProfile } from "../../../../profiles.ts";
import { hasPermission, type Session } from "../../../../session.ts";
import { useShell } from "../../../../shell.ts";
import { useAction } from "../../../../use-action.ts";
import { useDraft, useDraftState } from "../../../../use-draft.ts";
import { useRemote } from "../../../../use-remote.ts";
import { registers } from "../../register-client.ts";
import { readRoute } from "../../register-hrefs.ts";
import { type CounterContext, loadCounterContext, officeToday } from "../counter-context.ts";
import { parseTableDrafts, type TableDraft, toTableDrafts } from "./fee-drafts.ts";
import { FeeExample } from "./fee-example.tsx";
import { firstDayOn, TableEditor } from "./table-editor.tsx";
import type { TermsWords } from "./terms-words.ts";
import "../../../../style/registers.scss";
import "../../../../style/counter.scss";

export function Page({ words, route }: PageProps<TermsWords>): VNode {
  return (
    <StaffOnly words={words} permissions={["register:configure"]} className="registers">
      {(session) => <TermsLoader words={words} register={readRoute(route).register} session={session} />}
    </StaffOnly>
  );
}

interface TermsProps {
  readonly words: TermsWords;
  readonly session: Session;
}

function TermsLoader({ words, register, session }: TermsProps & { readonly register: string }): VNode {
  const { value: context, problem } = useRemote(() => loadCounterContext(register, session), register);
  return (
    <div class="registers counter">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {problem && <FailureAlert words={words} error={problem} />}
      {!context && !problem && <p role="status">{words.loading}</p>}
      {context && <TermsForm key={register} words={words} session={session} context={context} />}
    </div>
  );
}

function TermsForm({ words, session, context }: TermsProps & { readonly context: CounterContext }): VNode {
  const { language } = useShell();
  const { rules, profile, client } = context;
  const { currency } = profile.fees as FeeSchedule;
  const kindNames = [...new Set([...listKinds(profile, rules.fields), ...Object.keys(profile.access ?? {})])];
  const kinds = kindNames.map((kind) => [kind, choiceLabel(profile, "kind", kind, language)] as const);
  const isChoice = (field: string, value: string): boolean =>
    (field === "kind" ? kindNames : rules.fields[field]?.of)?.includes(value) === true;
  const today = officeToday();
  const tablesOf = (source: Profile): readonly TableDraft[] =>
    toTableDrafts(pruneFees(source.fees as FeeSchedule, isChoice));
  const levelsOf = (source: Profile): Record<string, Access> =>
    Object.fromEntries(kinds.map(([kind]) => [kind, accessOf(source, kind)]));
  const draft = useDraft("fees");
  /** What the form's entries are changes of. */
  const [base, setBase] = useDraftState(draft, "base", profile, { isInput: false });
  const [tables, setTables] = useDraftState(draft, "tables", () => tablesOf(profile));
  const [access, setAccess] = useDraftState(draft, "access", () => levelsOf(profile));
  const [shownDay, setShownDay] = useState(() => firstDayOn(tables, today));
  const [savedText, setSavedText] = useState<string>();
  const [showsProblems, setShowsProblems] = useState(false);
  const { busy, error, run } = useAction(draft);
  const { fees, problems } = parseTableDrafts(tables, currency);
  const text = JSON.stringify([fees, access]);
  const isRecorder = rules.amend.flat().some((office) => rules.officials[office]?.includes(session.party ?? ""));
  const maySave = isRecorder || hasPermission(session, "register:appoint");

  /** Saves what was changed here on top of what others have saved since, which the form then shows too. */
  async function save(): Promise<void> {
    if (fees === undefined) throw new AttestryError("USAGE");
    const { version, text: currentText } = await registers.profile(context.register);
    const current = parseProfile(currentText);
    const feesOf = (source: Profile) => parseTableDrafts(tablesOf(source), currency).fees;
    const differsFromBase = (other: unknown): boolean => JSON.stringify(other) !== JSON.stringify(feesOf(base));
    const hasOthersFees = differsFromBase(feesOf(current));
    if (hasOthersFees && differsFromBase(fees)) {
      setBase({ ...base, fees: current.fees });
      throw new AttestryError("CONFLICT_EXISTS");
    }
    const othersAccess = Object.fromEntries(
      Object.entries(levelsOf(current)).filter(([kind]) => access[kind] === accessOf(base, kind)),
    );
    const mergedAccess = { ...access, ...othersAccess };
    const saved = await client.changeTerms({
      version,
      fees: { ...(hasOthersFees ? (current.fees as FeeSchedule) : fees) },
      access: { ...current.access, ...mergedAccess },
    });
    const savedProfile = parseProfile(saved.text);
    setProfile(savedProfile);
    setBase(savedProfile);
    setAccess(mergedAccess);
    if (hasOthersFees) {
      setTables(tablesOf(current));
      setShownDay(firstDayOn(tablesOf(current), today));
    }
    setSavedText(JSON.stringify([hasOthersFees ? feesOf(current) : fees, mergedAccess]));
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setShowsProblems(fees === undefined);
    const wrongTable = tables.find((table) => parseTableDrafts([table], currency).fees === undefined);
    if (wrongTable !== undefined) setShownDay(wrongTable.from ?? "");
    if (!busy) void run(save);
  };
  const isShownToday = shownDay === "" || shownDay === firstDayOn(tables, today);
  return (
    // Enter in a field must not put half a table in force.
    <form
      onSubmit={submit}
      onKeyDown={(event) => event.key === "Enter" && event.target instanceof HTMLInputElement && event.preventDefault()}
    >
      {!maySave && <Alert tone="info" isSlim isStatic text={words.errors.POLICY_FORBIDDEN} />}
      <div class="counter__work">
        <TableEditor
          words={words}
          tables={tables}
          shownDay={shownDay}
          today={today}
          currency={currency}
          kinds={kinds}
          problems={showsProblems ? problems : new Map()}
          onChange={setTables}
          onShow={setShownDay}
        />
        <FeeExample
          words={words}
          profile={fees && { ...profile, fees }}
          kinds={kinds}
          initialDay={isShownToday ? today : shownDay}
        />
      </div>
      <section aria-labelledby="access">
        <h2 id="access">{words.access.heading}</h2>
        <p>{words.access.intro}</p>
        <div class="counter__names">
          {kinds.map(([kind, label], index) => (
            <ChoiceField
              key={kind}
              id={`access-${index}`}
              label={label}
              options={accessLevels.map((level) => [level, words.access.levels[level]])}
              value={access[kind] ?? ""}
              onChange={(level) => setAccess((previous) => ({ ...previous, [kind]: level as Access }))}
            />
          ))}
        </div>
      </section>
      {error && savedText !== text && <FailureAlert words={words} error={error} />}
      {maySave && <SubmitButton label={words.save} />}
      <p role="status">{savedText === text && words.saved}</p>
    </form>
  );
}
