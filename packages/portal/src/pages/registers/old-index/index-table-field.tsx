/** Takes one table of an old index, and asks for its sheet or its encoding where the file leaves that open. */

import { AttestryError, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { isReason, readIndexTable, type Table } from "@attestry/intake";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import type { CounterWords } from "../counter/counter-context.ts";
import { CounterError } from "../counter/counter-error.tsx";
import { formatImportReason } from "../import/format-reason.ts";

export interface TableFile {
  readonly table: Table;
  /** SHA-256 of the file. */
  readonly hash: string;
}

interface IndexTableFieldProps {
  readonly words: CounterWords;
  readonly name: keyof CounterWords["oldIndex"]["tables"];
  /** Is given undefined while a file is chosen that is not read. */
  onTable(file: TableFile | undefined): void;
}

interface TableSource {
  readonly file: File;
  readonly sheet?: string | undefined;
  readonly encoding?: string;
}

/** What a spreadsheet on an American Windows writes, unless it is told otherwise. */
const usualEncoding = "windows-1252";
const importDictionaries = {
  en: () => import("../../../words/en/register-import.ts"),
  es: () => import("../../../words/es/register-import.ts"),
};

export function IndexTableField({ words: counterWords, name, onTable }: IndexTableFieldProps): VNode {
  const { language } = useShell();
  const words = counterWords.oldIndex;
  const { error, run } = useAction();
  const [source, setSource] = useState<TableSource>();
  const [sheets, setSheets] = useState<readonly string[]>([]);
  /** A line of a file that is not in Unicode, as it reads in the usual encoding. */
  const [sampleLine, setSampleLine] = useState<string>();

  async function load({ file, ...options }: TableSource): Promise<void> {
    setSource({ file, ...options });
    setSampleLine(undefined);
    if (options.sheet === undefined) setSheets([]);
    onTable(undefined);
    const openDatabase = (): Promise<never> => Promise.reject(new AttestryError("USAGE_FILE", words.noTable));
    try {
      const bytes = new Uint8Array(await file.arrayBuffer());
      const table = await readIndexTable(bytes, { openDatabase, ...options });
      setSheets(table.sheets?.names ?? []);
      setSource({ file, ...options, sheet: table.sheets?.read });
      onTable({ table, hash: encodeHex(sha256(bytes)) });
    } catch (cause) {
      const { reason, choice, names } = isAttestryError(cause) ? cause.data : ({} as Record<string, unknown>);
      if (choice === "sheet") return setSheets(names as string[]);
      if (!isReason(reason)) throw cause;
      if (reason[0] === "not-unicode") return setSampleLine(String(reason[2]));
      const message = formatImportReason((await importDictionaries[language]()).words, reason);
      throw new AttestryError("USAGE_FILE", message, { cause });
    }
  }

  return (
    <>
      <FileDrop
        label={words.drop}
        action={words.pick(words.tables[name])}
        compact
        onFiles={([file]) => file && void run(() => load({ file }))}
      />
      <CounterError words={counterWords} error={error} />
      {source && sheets.length > 1 && (
        <ChoiceField
          id={`sheet-${name}`}
          label={words.sheetOf(words.tables[name])}
          options={[["", counterWords.choose], ...sheets.map((sheet) => [sheet, sheet] as const)]}
          value={source.sheet ?? ""}
          onChange={(sheet) => sheet && void run(() => load({ ...source, sheet }))}
        />
      )}
      {source && sampleLine !== undefined && (
        <>
          <p role="status">{words.encoding.question(sampleLine)}</p>
          <Button
            label={words.encoding.confirm}
            onClick={() => run(() => load({ ...source, encoding: usualEncoding }))}
          />
        </>
      )}
    </>
  );
}
