/** A registrar imports an older register: chooses its files, checks the records that they would make, and imports them. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { Progress } from "../../../parts/progress.tsx";
import { StaffOnly } from "../../../parts/staff-only.tsx";
import type { Session } from "../../../session.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { ImportWords } from "../display-context.ts";
import { readRoute, searchHref } from "../register-hrefs.ts";
import { registerTitleOf } from "../terms.ts";
import { ImportCounts, ImportDetails, ImportFailure } from "./import-outcome.tsx";
import { SettingsForm } from "./settings-form.tsx";
import { OpenChoicesNotice } from "./standing-fields.tsx";
import { useImport } from "./use-import.ts";
import type { ImportRequest, ImportSettings } from "./worker.ts";
import "../../../style/registers.scss";

export function Page({ words, route }: PageProps<ImportWords>): VNode {
  return (
    <StaffOnly words={words} permissions={["register:decide"]} className="registers">
      {(session) => (
        <ImportForm key={route.path} words={words} register={readRoute(route).register} session={session} />
      )}
    </StaffOnly>
  );
}

const autoDetectSettings: ImportSettings = {
  on: "",
  sheet: "",
  headerRows: "",
  layer: "",
  crs: "",
  encoding: "",
  decimal: "",
  mapping: "",
};

interface ImportFormProps {
  readonly words: ImportWords;
  readonly register: string;
  readonly session: Session;
}

type ImportInput = Pick<ImportRequest, "table" | "parcels" | "settings">;

function ImportForm({ words, register, session }: ImportFormProps): VNode {
  const draft = useDraft("import");
  const [input, setInput] = useDraftState<ImportInput | undefined>(draft, "input", undefined);
  const [request, setRequest] = useState<ImportRequest | undefined>(
    input && { register, session, ...input, dryRun: true },
  );
  const settings = input?.settings ?? autoDetectSettings;
  const setSettings = (next: ImportSettings): void =>
    setInput((previous) => previous && { ...previous, settings: next });
  const { readResult, choices = {}, mustChoose, isUndecided, sendProgress, report, error } = useImport(request);
  const startPreview = (table: File, parcels: File | undefined, next: ImportSettings): void => {
    setInput({ table, parcels, settings: next });
    setRequest({ register, session, table, parcels, settings: next, dryRun: true });
  };
  const isBusy = request !== undefined && report === undefined && error === undefined && !mustChoose && !isUndecided;
  const isImporting = request?.dryRun === false;
  useEffect(() => {
    if (isImporting && report !== undefined) draft.discard();
  }, [report]);
  const sendingLabel = isImporting ? words.importing : words.checking;
  const progressLabel = sendProgress === undefined ? words.reading : sendingLabel;
  return (
    <div class="registers">
      <Breadcrumb
        parents={[{ href: searchHref(register), label: registerTitleOf({ name: register, title: register }) }]}
      />
      <h1>{words.title}</h1>
      <p>
        {words.intro} <a href="/manual/import">{words.manual}</a>
      </p>
      <fieldset class="import" disabled={isBusy && isImporting}>
        <legend class="usa-sr-only">{words.files}</legend>
        <FileDrop
          label={request === undefined ? words.table.label : words.chosen(request.table.name)}
          action={request === undefined ? words.choose : words.chooseAnother}
          hint={words.table.hint}
          compact={request !== undefined}
          onFiles={([file]) => file && startPreview(file, undefined, autoDetectSettings)}
        />
        {request && (
          <>
            <FileDrop
              label={request.parcels === undefined ? words.parcels.label : words.chosen(request.parcels.name)}
              action={request.parcels === undefined ? words.choose : words.chooseAnother}
              hint={words.parcels.hint}
              compact
              onFiles={([file]) => startPreview(request.table, file, { ...settings, mapping: "" })}
            />
            <SettingsForm
              words={words}
              readResult={readResult}
              choices={choices}
              settings={settings}
              hasParcelsFile={request.parcels !== undefined}
              showsMoreSettings={error?.code.startsWith("USAGE") === true}
              onInput={setSettings}
              onPreview={(next) => startPreview(request.table, request.parcels, next)}
            />
          </>
        )}
      </fieldset>
      {isBusy && (
        <Progress
          label={progressLabel}
          fraction={sendProgress && sendProgress.done / Math.max(1, sendProgress.total)}
        />
      )}
      {error && <ImportFailure words={words} error={error} isImporting={isImporting} />}
      <div role="status">
        {mustChoose && <p>{words.mustChoose}</p>}
        {isUndecided && readResult && <OpenChoicesNotice words={words} readResult={readResult} />}
        {request && report && <ImportCounts words={words} request={request} report={report} />}
      </div>
      {request && report && (
        <ImportDetails
          words={words}
          request={request}
          report={report}
          readResult={readResult}
          hasNewSettings={settings !== request.settings}
          onMapping={(mapping) => startPreview(request.table, request.parcels, { ...settings, mapping })}
          onRequest={setRequest}
        />
      )}
    </div>
  );
}
