/** The names, places and dates by which people recognize a record or an application in a list. */
import type { RegisterRecord } from "@attestry/core/client";
import { searchableFieldsOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { profileOf } from "../../profiles.ts";

/** The fields that people know a register's records by. */
function summaryFieldsOf(register: string): string[] {
  const profile = profileOf(register);
  return profile === undefined ? [] : searchableFieldsOf(profile).slice(0, 2);
}

export function SummaryLine({ texts = [] }: { readonly texts?: readonly string[] | undefined }): VNode | null {
  if (texts.length === 0) return null;
  return (
    <p>
      <bdi>{texts.join(" · ")}</bdi>
    </p>
  );
}

/** What somebody has asked of the office, in their own words. */
export function RequestText({ text }: { readonly text: string | undefined }): VNode | null {
  return <SummaryLine texts={text === undefined ? [] : [`“${text}”`]} />;
}

/** Names what the record is about, by the first two of the values that find it. */
export function RecordSummary({ record }: { readonly record: RegisterRecord | undefined }): VNode {
  const texts = summaryFieldsOf(record?.register ?? "").flatMap(
    (field) => record?.fields.find(({ name }) => name === field)?.value ?? [],
  );
  return <SummaryLine texts={texts} />;
}
