/**
 * The files of an application that was made in this tab. The notary accepts documents only once the application is
 * listed, so the files wait as a draft until the applicant has approved it.
 */
import { useLayoutEffect, useState } from "preact/hooks";
import { deleteDraft, markDraft, readDraft, writeDraft } from "../../../drafts/draft-store.ts";

const draftNameOf = (register: string, application: number): string => `documents of ${register}/${application}`;

export function setPendingFiles(register: string, application: number, files: readonly File[]): void {
  if (files.length === 0) deleteDraft(draftNameOf(register, application));
  else writeDraft(draftNameOf(register, application), { files });
}

export function usePendingFiles(
  register: string,
  application: number,
): [readonly File[], (files: readonly File[]) => void] {
  const name = draftNameOf(register, application);
  const [files, setFiles] = useState(() => (readDraft(name)?.["files"] ?? []) as readonly File[]);
  useLayoutEffect(() => {
    markDraft(name, "open");
    return () => markDraft(name, "closed");
  }, [name]);
  const keepFiles = (nextFiles: readonly File[]): void => {
    setPendingFiles(register, application, nextFiles);
    setFiles(nextFiles);
  };
  return [files, keepFiles];
}
