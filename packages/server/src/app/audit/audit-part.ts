/** Runs the parts of an audit, so that damage that stops one part does not hide what the others find. */
import { isAttestryError } from "@attestry/core";
import { type AuditFinding, reasonOf } from "@attestry/notary/internal/audit";

export interface AuditPartInfo {
  /** The part's name, worded to follow "the audit of": "the vault". */
  readonly name: string;
  /** The files that this part reads, unless its data is in a shared database. */
  readonly files: readonly string[];
}

/**
 * The part's findings and result; undefined, after a finding, when its data is too damaged to continue.
 * @param damagedFiles what `checkFiles` found
 * @throws errors that say nothing about the data, such as a wrong passphrase or a lost connection
 */
export async function* auditPart<Result>(
  { name, files }: AuditPartInfo,
  damagedFiles: readonly AuditFinding[],
  partAudit: AsyncGenerator<AuditFinding, Result>,
): AsyncGenerator<AuditFinding, Result | undefined> {
  try {
    return yield* partAudit;
  } catch (error) {
    const file = files.find((fileName) =>
      damagedFiles.some(({ at, problem }) => at["file"] === fileName && problem !== "extra"),
    );
    const isInvalid = isAttestryError(error) && /^(FATAL_CORRUPT|MALFORMED_)/.test(error.code);
    if (file === undefined && !isInvalid) throw error;
    const message = `The audit of ${name} could not finish: ${file === undefined ? reasonOf(error) : `${file} is damaged.`}`;
    yield { code: "part-unfinished", record: "storage", problem: "unreadable", at: { part: name }, message };
    return undefined;
  }
}
