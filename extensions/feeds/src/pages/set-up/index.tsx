/** An administrator sets a feed up from a sample night, or changes it. */

import type { FeedSettings } from "@attestry/core/client";
import { lacksSeal, listDateQuestions, type TableDraft } from "@attestry/intake/feed";
import { type PageProps, useAction, useDraft, useDraftState, useRemote } from "@attestry/portal/internal/app";
import { Alert, Button, Field, FileDrop, KeyText, PreviewLabel, ProblemAlert } from "@attestry/portal/internal/parts";
import { describeUnanswered, PublicationLine, Unanswered } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { createFeedsClient } from "../feed-client.ts";
import { type FeedContext, FeedFrame, type FeedWords } from "../feed-frame.tsx";
import { feedPageHref } from "../feed-hrefs.ts";
import { Delivery } from "../feed-summary.tsx";
import { nameDateQuestion } from "./date-fields.tsx";
import { DeliveryForm, type SavedFeed } from "./delivery-form.tsx";
import {
  addTables,
  findSampleFile,
  hasMeaning,
  listSampleDays,
  toFeedDraft,
  toMapping,
  withSample,
} from "./feed-draft.ts";
import { NightFields } from "./night-fields.tsx";
import { addToSample, type SampleNight } from "./sample-night.ts";
import { SampleResult } from "./sample-result.tsx";
import { TableSection } from "./table-section.tsx";

export function Page({ words, route }: PageProps<FeedWords>): VNode {
  return (
    <FeedFrame words={words} route={route} permission="register:appoint" headingOf={words.setUp.heading}>
      {(context) => (
        <>
          <PreviewLabel feature="feeds" />
          <SetUp {...context} />
        </>
      )}
    </FeedFrame>
  );
}

function SetUp(context: FeedContext): VNode {
  const { words, target } = context;
  const { value: list, problem } = useRemote(() => createFeedsClient().list(), target.name);
  const [saved, setSaved] = useState<SavedFeed>();
  if (saved !== undefined) return <Saved {...context} {...saved} />;
  if (list === undefined) return problem ? <ProblemAlert error={problem} /> : <p role="status">{words.loading}</p>;
  const feed = list.feeds.find(({ name }) => name === target.name);
  return (
    <SetUpForm
      {...context}
      earlier={feed?.proposed?.settings ?? feed?.settings}
      hasFolder={list.hasFolder}
      onSaved={setSaved}
    />
  );
}

interface SetUpFormProps extends FeedContext {
  readonly earlier: FeedSettings | undefined;
  readonly hasFolder: boolean;
  onSaved(saved: SavedFeed): void;
}

function SetUpForm(props: SetUpFormProps): VNode {
  const { words: allWords, target, earlier } = props;
  const words = allWords.setUp;
  const formDraft = useDraft(`feed ${JSON.stringify(earlier?.mapping)}`);
  const [draft, setDraft] = useDraftState(formDraft, "draft", () => toFeedDraft(earlier));
  const [night, setNight] = useState<SampleNight>({ tables: [], files: [] });
  const [sampleCount, setSampleCount] = useState(0);
  const { error, run } = useAction();
  const takeFiles = (files: readonly File[]): Promise<boolean> =>
    run(async () => {
      const next = await addToSample(night, files);
      setNight(next);
      setDraft((current) => withSample(current, next, target.meanings));
      setSampleCount(sampleCount + 1);
    });
  function setTable(index: number, table: TableDraft | undefined): void {
    // The other tables depend on the first, so removing the first table removes them all.
    setDraft((current) => {
      const without = index === 0 ? [] : current.tables.toSpliced(index, 1);
      return { ...current, tables: table === undefined ? without : current.tables.with(index, table) };
    });
  }
  function finish(saved: SavedFeed): void {
    formDraft.discard();
    props.onSaved(saved);
  }
  const unused = night.tables.filter(
    (file) => !draft.tables.some((table) => findSampleFile({ tables: [file], files: [] }, table)),
  );
  const openColumns = [
    ...describeUnanswered(target, draft.tables),
    ...draft.tables.flatMap(({ layout }) => (layout.separator === "" ? `${layout.file}: ${words.separator}` : [])),
  ];
  const days = useMemo(() => listSampleDays(draft, night), [draft.tables, draft.encoding, night]);
  const dateQuestions = listDateQuestions(draft, days);
  const mapping = toMapping(draft);
  const isSealOpen = target.rules !== undefined && lacksSeal(target.rules, mapping);
  const asksForSeal = !hasMeaning(draft, "entry seal") && (isSealOpen || draft.seal === "none");
  const questions = [
    ...openColumns,
    ...(isSealOpen ? [words.seal] : []),
    ...(draft.scope === undefined ? [words.scope] : []),
    ...(draft.repeatsFiles === undefined && hasMeaning(draft, "file") ? [words.repeatsFiles] : []),
    ...dateQuestions.map((question) => nameDateQuestion(allWords.mapping, question)),
  ];
  return (
    <>
      <p class="intro">{earlier === undefined ? words.intro : words.changeIntro}</p>
      <h2>{words.steps.sample}</h2>
      <FileDrop
        label={words.drop}
        action={words.pick}
        hint={words.dropHint}
        multiple
        compact={sampleCount > 0 || earlier !== undefined}
        onFiles={takeFiles}
      />
      <Field id="folder" label={words.pickFolder}>
        {(controlProps) => (
          <input
            {...controlProps}
            type="file"
            {...{ webkitdirectory: true }}
            onChange={(event) => takeFiles([...(event.currentTarget.files ?? [])])}
          />
        )}
      </Field>
      {error && <Alert tone="warning" isSlim text={words.unreadable} />}
      <p role="status">
        {sampleCount > 0 && words.found(night.tables.length, night.files.length)}{" "}
        {night.files.length > 0 && words.fileNames(night.files.slice(0, 3).join(", "))}{" "}
        {sampleCount > 0 && night.tables.length === 0 && words.noTables}
      </p>
      {night.faults
        ?.filter(({ fault }) => night.tables.length === 0 || (fault !== "other_kind" && fault !== "xml"))
        .slice(0, 3)
        .map(({ path, fault }) => (
          <Alert key={path} tone="warning" isSlim text={`${path}: ${allWords.mapping.tableFaults[fault]}`} />
        ))}
      {draft.tables.length + unused.length > 0 && <h2>{words.steps.columns}</h2>}
      {draft.tables.map((table, index) => (
        <TableSection
          key={index}
          words={allWords}
          target={target}
          night={night}
          draft={draft}
          table={table}
          sampleCount={sampleCount}
          onChange={(next) => setTable(index, next)}
        />
      ))}
      {unused.map((file) => (
        <p key={file.path}>
          <Button
            label={(draft.tables.length === 0 ? words.useFirst : words.use)(file.path)}
            onClick={() => setDraft(addTables(draft, [file], night, target.meanings))}
          />
        </p>
      ))}
      {draft.tables.length > 0 && (
        <>
          <h2>{words.steps.night}</h2>
          <NightFields
            words={allWords}
            draft={draft}
            dateQuestions={dateQuestions}
            asksForSeal={asksForSeal}
            onChange={setDraft}
          />
          <h2>{words.steps.result}</h2>
          {questions.length > 0 && <Unanswered words={allWords.mapping} questions={questions} />}
          {night.tables.length === 0 && <p>{words.noSample}</p>}
          {night.tables.length > 0 && openColumns.length === 0 && !dateQuestions.includes("firstYear") && (
            <SampleResult words={allWords} target={target} mapping={mapping} night={night} sampleCount={sampleCount} />
          )}
          <h2>{words.steps.delivery}</h2>
          <DeliveryForm
            {...props}
            onSaved={finish}
            repeatsFiles={draft.repeatsFiles}
            mapping={questions.length === 0 ? mapping : undefined}
          />
        </>
      )}
    </>
  );
}

function Saved({ words, target, feed, secret }: FeedContext & SavedFeed): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const settings = feed.proposed?.settings ?? feed.settings;
  return (
    <>
      <h2 tabIndex={-1} ref={heading}>
        {words.setUp.saved}
      </h2>
      <p>{feed.proposed === undefined ? words.setUp.inForce : words.conditions.unapproved}</p>
      {feed.publication && <PublicationLine words={words.publication} when="now" shows={feed.publication.shows} />}
      {settings && <Delivery words={words} name={target.name} settings={settings} />}
      {secret !== undefined && (
        <>
          <p>{words.setUp.secret}</p>
          <p>
            <KeyText text={secret} />
          </p>
        </>
      )}
      <p>
        <a href={feedPageHref(target.name)}>{words.setUp.toFeed}</a>
      </p>
    </>
  );
}
