/** A record's history: each step, newest first, with its log entry and supporting documents. */

import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { hasCounter, listCorrections, parseStepMeaning } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { HashText } from "../../../parts/hash-text.tsx";
import { Time } from "../../../parts/time.tsx";
import { profileOf } from "../../../profiles.ts";
import { useShell } from "../../../shell.ts";
import { describeMistake, describeStepChanges } from "../describe-change.ts";
import type { RegisterWords } from "../display-context.ts";
import { applicationHref, correctionHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";
import { shownNameOf } from "./feed-origin.tsx";
import { RecordLinks } from "./record-links.tsx";

interface RecordHistoryProps {
  readonly words: Pick<RegisterWords, "record" | "terms">;
  readonly record: RegisterRecord;
  /** Offers "Correct a mistake" on each entry. */
  readonly mayCorrect?: boolean;
}

export function RecordHistory({ words, record, mayCorrect = false }: RecordHistoryProps): VNode {
  const { record: labels } = words;
  return (
    <section aria-labelledby="history">
      <h2 id="history">{labels.history}</h2>
      <ol class="history" reversed>
        {record.steps.toReversed().map((step) => (
          <HistoryStep key={step.version} words={words} record={record} step={step} mayCorrect={mayCorrect} />
        ))}
      </ol>
      <p class="registers__small">
        {labels.decidedByLabel}: {labels.decidedBy(record.ledger)}
      </p>
    </section>
  );
}

interface HistoryStepProps extends RecordHistoryProps {
  readonly step: RegisterStep;
}

export function HistoryStep({ words, record, step, mayCorrect }: HistoryStepProps): VNode {
  const { register } = record;
  const { language } = useShell();
  const changes = describeStepChanges(words, record, step, language);
  const { record: labels, terms } = words;
  const {
    version,
    name,
    application,
    lodgedAt,
    registeredAt,
    entryIndex,
    instruments,
    closed = [],
    opened = [],
  } = step;
  const { origin, documents: papers } = parseStepMeaning({ name, instruments });
  const isFed = origin === "feed";
  const hashes = origin === "import" ? instruments : papers;
  const profile = profileOf(register);
  // At a counter, a feed's files are the record's image, and no application holds them.
  const hasStoredDocuments = papers.length > 0 && !(isFed && profile !== undefined && hasCounter(profile));
  const isFirstVersion = version === 1; // a successor record begins with the step that closed its predecessor
  return (
    <li class="history__step">
      <h3>{formatTerm(terms.steps, shownNameOf(step))}</h3>
      <p>
        <Time at={registeredAt} isDateOnly={!isFed} /> · {labels.version(version)}
      </p>
      <CorrectionNotes words={words} record={record} step={step} />
      {changes.length > 0 && (
        <ul class="history__changes">
          {changes.map((change, index) => (
            <li key={index}>{change}</li>
          ))}
        </ul>
      )}
      {step.represented !== undefined && (
        <p>
          {labels.represented(
            formatTerm(terms.officeLabels, step.represented.office ?? "clerk"),
            formatTerm(terms.grounds, step.represented.ground),
          )}
        </p>
      )}
      {closed.length > 0 && (
        <RecordLinks
          label={isFirstVersion ? labels.predecessors : labels.togetherWith}
          register={register}
          numbers={closed}
        />
      )}
      {opened.length > 0 && (
        <RecordLinks
          label={isFirstVersion ? labels.togetherWith : labels.successors}
          register={register}
          numbers={opened}
        />
      )}
      <p class="registers__small">
        {!isFed && (
          <>
            {labels.application(application)}, {labels.lodged} <Time at={lodgedAt} isDateOnly /> ·{" "}
          </>
        )}
        <a href={`/entry/${entryIndex}`}>{labels.entry(entryIndex)}</a>
        {mayCorrect && !isFed && step.canceledBy === undefined && (
          <>
            {" · "}
            <a href={correctionHref(register, record.number, application)}>{words.terms.correction.action}</a>
          </>
        )}
      </p>
      {hashes.length > 0 && (
        <details class="registers__small">
          <summary>{labels.documents(hashes.length)}</summary>
          {hasStoredDocuments && (
            <p>
              <a href={applicationHref(register, application)}>{labels.storedDocuments}</a>
            </p>
          )}
          <p>{labels.fingerprintText}</p>
          {hashes.map((hash) => (
            <p key={hash}>
              <HashText hex={hash} />
            </p>
          ))}
        </details>
      )}
    </li>
  );
}

/** Which entry this one corrects, and which later ones have corrected or canceled it. */
function CorrectionNotes({ words, record: { steps }, step }: HistoryStepProps): VNode {
  const { correction } = words.terms;
  const marks =
    step.canceledBy === undefined
      ? listCorrections(steps, step.application).map(correction.correctedBy)
      : [correction.canceledBy(step.canceledBy)];
  return (
    <>
      {marks.map((mark) => (
        <p key={mark}>
          <span class="usa-tag">{mark}</span>
        </p>
      ))}
      {step.corrects && <p>{describeMistake(words, step.corrects, steps)}</p>}
    </>
  );
}
