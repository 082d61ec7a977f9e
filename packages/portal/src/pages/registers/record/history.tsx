/** A record's history: each step, newest first, with its log entry and supporting documents. */

import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { isNews } from "@attestry/core/internal/day-book";
import type { VNode } from "preact";
import { Hash } from "../../../parts/hash.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import type { RegisterWords } from "../context.ts";
import { applicationHref } from "../hrefs.ts";
import { say } from "../terms.ts";
import { changeText } from "./change-text.ts";
import { Others } from "./others.tsx";

export function History({ words, record }: { readonly words: RegisterWords; readonly record: RegisterRecord }): VNode {
  const { record: said } = words;
  return (
    <section aria-labelledby="history">
      <h2 id="history">{said.history}</h2>
      <ol class="history" reversed>
        {record.steps.toReversed().map((step) => (
          <Step key={step.version} words={words} record={record} step={step} />
        ))}
      </ol>
      <p class="registers__small">
        {said.decided}: {said.decidedBy(record.ledger)}
      </p>
    </section>
  );
}

interface StepProps {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  readonly step: RegisterStep;
}

function Step({ words, record, step }: StepProps): VNode {
  const [{ register }, { language }] = [record, useShell()];
  const changes = step.changes?.filter((change) => isNews(change, step.version, record)) ?? [];
  const { record: said, terms } = words;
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
  const isNew = version === 1; // a successor record begins with the step that closed its predecessor
  return (
    <li class="history__step">
      <h3>{say(terms.steps, name)}</h3>
      <p>
        <Time at={registeredAt} day /> · {said.version(version)}
      </p>
      {changes.length > 0 && (
        <ul class="history__changes">
          {changes.map((change, at) => (
            <li key={at}>{changeText(words, change, language)}</li>
          ))}
        </ul>
      )}
      {step.represented !== undefined && (
        <p>
          {said.represented(
            say(terms.needs, step.represented.office ?? "clerk"),
            say(terms.grounds, step.represented.ground),
          )}
        </p>
      )}
      {closed.length > 0 && <Others label={isNew ? said.from : said.with} register={register} numbers={closed} />}
      {opened.length > 0 && <Others label={isNew ? said.with : said.into} register={register} numbers={opened} />}
      <p class="registers__small">
        {said.application(application)}, {said.lodged} <Time at={lodgedAt} day /> ·{" "}
        <a href={`/entry/${entryIndex}`}>{said.entry(entryIndex)}</a>
      </p>
      {instruments.length > 0 && (
        <details class="registers__small">
          <summary>{said.documents(instruments.length)}</summary>
          {name !== "take-over" && (
            <p>
              <a href={applicationHref(register, application)}>{said.storedDocuments}</a>
            </p>
          )}
          <p>{said.fingerprintText}</p>
          {instruments.map((hash) => (
            <p key={hash}>
              <Hash hex={hash} />
            </p>
          ))}
        </details>
      )}
    </li>
  );
}
