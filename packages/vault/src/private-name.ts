/** The name by which staff know an object whose subject keeps that name out of the log. */

import type { ObjectLabel } from "@attestry/core/client";
import { encodeFileSubject, isHiddenFileSubject, parseFileSubject, splitExtension } from "@attestry/core/file-subject";

/** The subject that a recorder would have signed with public names. Undefined unless the subject hides a file's name. */
export function privateNameOf(subject: string, file: ObjectLabel["file"]): string | undefined {
  const signed = parseFileSubject(subject);
  if (signed === undefined || file === undefined || !isHiddenFileSubject(subject)) return undefined;
  return encodeFileSubject({ ...signed, file: file.folder === undefined ? file.name : `${file.folder}/${file.name}` });
}

/** A redacted copy is known by its source's name. Undefined if the source has none, or the copy has one of its own. */
export function privateCopyNameOf(copySubject: string, sourceName: string): string | undefined {
  const [, neutralName] = /(?:^|\/)(redacted-[0-9a-f]{16}\.\w+)$/.exec(copySubject) ?? [];
  if (neutralName === undefined || /^(ni:|scan |document )/.test(sourceName)) return undefined;
  return `${splitExtension(sourceName).stem}.${neutralName}`;
}
