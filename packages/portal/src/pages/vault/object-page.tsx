/** One record: its state, its facts, viewing and export, its custody, and the actions on it. */

import { decodeHex, encodeHex, readCustody } from "@attestry/core";
import type { Custody, Notes, ObjectLabel, VaultObject } from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { HashText } from "../../parts/hash-text.tsx";
import { KeyText, LabeledRows } from "../../parts/labeled-rows.tsx";
import { RecordHeading } from "../../parts/record-layout.tsx";
import { Time } from "../../parts/time.tsx";
import { type Remote, useRemote } from "../../use-remote.ts";
import { AccessSection } from "./access-section.tsx";
import { CustodyTimeline } from "./custody-timeline.tsx";
import { describeKind, isScan, recordName } from "./describe-object.ts";
import { mediaTypeOf } from "./download-content.ts";
import { NotesSection } from "./notes.tsx";
import { ObjectCases } from "./object-cases.tsx";
import { paperRecordsRow } from "./paper-records.tsx";
import { mayRedact } from "./player/redactable.tsx";
import { RedactedCopyFacts } from "./redacted-copy-facts.tsx";
import { RedactedElsewhere } from "./redacted-elsewhere.tsx";
import { RegistrationWarning } from "./registration-warning.tsx";
import { RelatedObjects } from "./related-objects.tsx";
import { CopiesOfErased } from "./remaining-copies.tsx";
import { RetentionBanner } from "./retention-state.tsx";
import { SourceTitle } from "./source-title.tsx";
import { type Instrument, useInstrument } from "./use-instrument.ts";
import { formatMediaDuration, useLabel } from "./use-label.ts";
import { VaultActions } from "./vault-actions.tsx";
import type { VaultContext } from "./vault-context.ts";

interface ObjectPageProps {
  readonly context: VaultContext;
  /** An object's id, or the SHA-256 of its content. */
  readonly reference: string;
}

export function ObjectPage({ context, reference }: ObjectPageProps): VNode {
  const { words, vault } = context;
  const mayRead = context.hasPermission("object:read");
  const { value, problem } = useRemote(async () => (mayRead ? await vault.object(reference) : "unseen"), reference);
  const [reloadedObject, setReloadedObject] = useState<VaultObject>();
  const [custodyVersion, setCustodyVersion] = useState(0); // incremented after each new custody event, to reload the events
  const object = reloadedObject ?? (value === "unseen" ? undefined : value);
  const [updatedLabel, setUpdatedLabel] = useState<ObjectLabel>();
  const loadedLabel = useLabel(context, object);
  const label = loadedLabel && (updatedLabel ?? loadedLabel);
  const objectRef = mayRead ? object?.id : reference;
  const custody = useLastValue(
    useRemote(
      async () =>
        objectRef !== undefined && context.hasPermission("custody:read") ? await vault.custody(objectRef) : undefined,
      `${objectRef} ${custodyVersion}`,
    ),
  );
  const identity = object ?? (objectRef && custody.value ? identityFromCustody(objectRef, custody.value) : undefined);
  const name = identity === undefined ? words.title : recordName(identity, words);
  const instrument = useInstrument(context, object);
  const onCustodyEvent = (): void => setCustodyVersion((count) => count + 1);
  const reload = async (): Promise<void> => {
    setReloadedObject(await vault.object(objectRef ?? reference));
    onCustodyEvent();
  };
  const saveNotes = async (notes: Notes): Promise<void> =>
    setUpdatedLabel(await vault.setNotes(objectRef ?? reference, notes));
  const erasure = custody.value?.events.findLast(({ action }) => action === "erased");
  return (
    <div class="vault">
      <RecordHeading
        parents={[{ href: "/vault", label: words.title }]}
        title={instrument?.title ?? name}
        tabTitle={
          instrument?.title ?? (object ? `${describeKind(object, words)} ${object.id.slice(0, 6)}` : words.title)
        }
      >
        {object && (
          <>
            {describeKind(object, words)} · {words.facts.stored} <Time at={object.storedAt} isDateOnly />
          </>
        )}
      </RecordHeading>
      {problem && <FailureAlert words={words} error={problem} />}
      {!value && !problem && <p role="status">{words.loading}</p>}
      {object !== undefined && (
        <>
          {object.source && <SourceTitle context={context} source={object.source} />}
          {object.source && <RedactedCopyFacts words={words} copy={object} />}
          <RegistrationWarning words={words} object={object} />
          {object.state === "whole" && (
            <AccessSection context={context} object={object} onAccessed={onCustodyEvent} onWithdrawn={reload} />
          )}
          {object.state === "whole" && mayRedact(context, object) && (
            <RedactedElsewhere context={context} object={object} onDone={reload} />
          )}
          <RetentionBanner words={words.state} object={object} erasure={erasure} />
          {object.state === "erased" && <CopiesOfErased context={context} id={object.id} />}
          <ObjectFacts context={context} object={object} label={label} instrument={instrument} />
          {label && (
            <NotesSection
              context={context}
              notes={label.notes}
              save={context.hasPermission("object:classify") ? saveNotes : undefined}
            />
          )}
          {object.state === "whole" && <ObjectCases context={context} object={object} onDone={reload} />}
        </>
      )}
      <CustodySection context={context} reference={objectRef} custody={custody} />
      {object?.state === "whole" && <VaultActions context={context} objects={[object]} onDone={reload} />}
    </div>
  );
}

/** Reads the record's subject and hash from its custody events, for users who may not read the record itself. */
function identityFromCustody(reference: string, custody: Custody): { subject: string; hash: string } | undefined {
  const event = readCustody(reference, custody)[0]?.event;
  return event && { subject: event.subject, hash: encodeHex(event.contentHash) };
}

interface CustodySectionProps {
  readonly context: VaultContext;
  readonly reference: string | undefined;
  readonly custody: Remote<Custody | undefined>;
}

function CustodySection({ context, reference, custody }: CustodySectionProps): VNode | null {
  if (reference === undefined || !context.hasPermission("custody:read")) return null;
  return (
    <section aria-labelledby="custody">
      <h2 id="custody">{context.words.custody.heading}</h2>
      {custody.problem && <FailureAlert words={context.words} error={custody.problem} />}
      {custody.value && <CustodyTimeline words={context.words.custody} reference={reference} custody={custody.value} />}
    </section>
  );
}

/** Keeps the last loaded value while it is being reloaded, so that it stays on the page. */
function useLastValue<T>(remote: Remote<T>): Remote<T> {
  const last = useRef(remote.value);
  last.current = remote.value ?? last.current;
  return { ...remote, value: last.current };
}

interface ObjectFactsProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly label: ObjectLabel | undefined;
  readonly instrument: Instrument | undefined;
}

function ObjectFacts({ context, object, label, instrument }: ObjectFactsProps): VNode {
  const { file, preview } = label ?? {};
  const { facts: words, storedFile } = context.words;
  const { hash, size, recordClass, storedAt, entryIndex, id } = object;
  return (
    <section aria-labelledby="facts">
      <h2 id="facts">{words.heading}</h2>
      <LabeledRows
        rows={[
          instrument && object.paper?.records.length === 1
            ? { label: storedFile.instrument, value: <a href={instrument.href}>{instrument.title}</a> }
            : paperRecordsRow(object, context.words),
          file === undefined || isScan(object) ? undefined : { label: words.name, value: file.name },
          preview?.seconds === undefined
            ? undefined
            : { label: words.length, value: formatMediaDuration(preview.seconds) },
          file?.modifiedAt === undefined
            ? undefined
            : { label: words.modified, value: <Time at={file.modifiedAt} />, note: words.modifiedNote },
          { label: words.size, value: formatSize(size) },
          object.paper ? undefined : { label: words.recordClass, value: recordClass },
          { label: words.stored, value: <Time at={storedAt} /> },
        ]}
      />
      <details>
        <summary>{context.words.verdicts.summary.details}</summary>
        <LabeledRows
          rows={[
            { label: words.kind, value: mediaTypeOf(object) ?? context.words.unknownKind },
            { label: words.hash, value: <HashText hex={hash} /> },
            { label: words.statement, value: <a href={`/entry/${entryIndex}`}>{words.entry(entryIndex)}</a> },
            { label: words.id, value: <KeyText text={id} /> },
          ]}
        />
      </details>
      <DuplicateObjects context={context} object={object} />
      <RelatedObjects context={context} object={object} />
    </section>
  );
}

/** Lists other objects with the same content, since an action on this object does not affect them. */
function DuplicateObjects({
  context,
  object: { id, hash },
}: {
  readonly context: VaultContext;
  readonly object: VaultObject;
}): VNode | null {
  const { words } = context;
  const { value } = useRemote(() => context.vault.find({ hash: decodeHex(hash), limit: 100 }), hash);
  const duplicates = value?.objects.filter((duplicate) => duplicate.id !== id) ?? [];
  if (duplicates.length === 0) return null;
  return (
    <>
      <p>{words.facts.duplicates}</p>
      <ul>
        {duplicates.map((duplicate) => (
          <li key={duplicate.id}>
            <a href={`/vault/${duplicate.id}`}>{recordName(duplicate, words)}</a> (<Time at={duplicate.storedAt} />)
          </li>
        ))}
      </ul>
    </>
  );
}
