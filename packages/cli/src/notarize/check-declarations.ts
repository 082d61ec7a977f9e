/** Checks `--revive` and `--add-page`, with which a user declares what the server would otherwise refuse. */
import { statSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { withFileErrors } from "../file-errors.ts";
import { standardInput } from "../files/walk-files.ts";

interface Declarations {
  readonly revive?: boolean;
  readonly addPage?: boolean;
  readonly subject?: string;
  readonly list?: string;
}

/** @throws USAGE, USAGE_FILE */
export function checkDeclarations({ revive, addPage, subject, list }: Declarations, paths: readonly string[]): void {
  if (addPage && (subject ?? list) === undefined)
    throw new AttestryError("USAGE", "--add-page requires the record's number, with --subject.");
  if (!revive) return;

  const other = list ?? paths.find((path) => path !== standardInput && !isFile(path));
  if (other === undefined) return;
  const message = `--revive accepts only files that you name one by one, and no folder, glob or list. Name the files in place of ${other}.`;
  throw new AttestryError("USAGE", message);
}

function isFile(path: string): boolean {
  return withFileErrors(path, "read", () => statSync(path, { throwIfNoEntry: false }))?.isFile() ?? false;
}
