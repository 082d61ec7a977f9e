/** Finds the columns that seem to name files, such as `2026/0042.tif`, by their first values. */
import type { TableLayout } from "../catalogue/table-layout.ts";
import type { Row } from "../sources/snapshot.ts";

const fileNamePattern = /^(?!https?:).{1,500}\.(tiff?|pdf|jpe?g|jp2|png|gif|bmp|heic|docx?|rtf|mp[34]|mov|avi|wav)$/i;
const sampleSize = 100;

/** `list` returns the columns in which most values are names of files. */
export function createFileColumnFinder({ sourceTable }: TableLayout): { add(row: Row): void; list(): string[] } {
  const samples = sourceTable.columns.map(({ name }, index) => ({ name, index, values: 0, fileNames: 0 }));
  return {
    add(row) {
      for (const sample of samples) {
        const value = row[sample.index];
        if (!value || sample.values === sampleSize) continue;
        sample.values++;
        if (fileNamePattern.test(value)) sample.fileNames++;
      }
    },
    list: () => samples.filter(({ values, fileNames }) => 2 * fileNames > values).map(({ name }) => name),
  };
}
