/** Asks the notary whether a file's record number already has other content, since the earlier proof may lie anywhere. */
import { encodeHex, isAttestryError } from "@attestry/core";
import { createSend } from "@attestry/core/internal/http";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { retry } from "@attestry/core/retry";
import { computeRetryDelayMs } from "./register-statements.ts";

/** Earlier entries in force under a record number. The library's type of this name describes the members. */
export interface OtherContent {
  readonly status: "same_issuer" | "other_issuer" | "unchecked";
  readonly subject: string;
  readonly entries: readonly { readonly index: number; readonly hash: string; readonly issuer: string }[];
}

export interface NumberedFile {
  /** Undefined for a file without a record number. */
  readonly subject: string | undefined;
  readonly digest: Uint8Array;
  /** For a sealed copy: the hash of its original, which is the same document. */
  readonly original?: Uint8Array | undefined;
}

/** Gives one result for each of at most 512 files: undefined if its number has no other content. It never rejects. */
export type OtherContentFinder = (files: readonly NumberedFile[]) => Promise<(OtherContent | undefined)[]>;

const entrySchema = v.object({ index: v.number(), hash: v.string(), issuer: v.string() });
const answerSchema = v.object({ files: v.array(v.object({ entries: v.array(entrySchema) })) });

/** @param before the log's size when the run began; the files of one run may share a number */
export function createOtherContentFinder(url: string, issuer: string, before: number): OtherContentFinder {
  const send = createSend({ url });
  async function ask(files: readonly NumberedFile[]): Promise<v.InferOutput<typeof answerSchema> | undefined> {
    const body = JSON.stringify({
      issuer,
      before,
      files: files.map(({ subject, digest }) => ({ subject, hash: encodeHex(digest) })),
    });
    try {
      const answer = await retry(
        () => send({ path: "/v1/other-content", method: "POST", body, contentType: "application/json" }),
        (error, failures) =>
          isAttestryError(error) && error.facts.retry && failures < 3 ? computeRetryDelayMs(error, 0.25) : undefined,
      );
      return tryParseJson(answer, answerSchema);
    } catch (error) {
      // The files are already registered, so they must get their proofs despite this error. Each is reported as
      // unchecked.
      if (isAttestryError(error)) return undefined;
      throw error;
    }
  }
  return async (files) => {
    const numberedFiles = files.filter(({ subject }) => subject !== undefined);
    const answer = numberedFiles.length === 0 ? undefined : await ask(numberedFiles);
    return files.map((file): OtherContent | undefined => {
      if (file.subject === undefined) return undefined;
      const entries = answer?.files[numberedFiles.indexOf(file)]?.entries.filter(
        ({ hash }) => hash !== (file.original && encodeHex(file.original)),
      );
      if (entries === undefined) return { status: "unchecked", subject: file.subject, entries: [] };
      if (entries.length === 0) return undefined;
      const isOwn = entries.some((entry) => entry.issuer === issuer);
      return { status: isOwn ? "same_issuer" : "other_issuer", subject: file.subject, entries };
    });
  };
}

export function describeOtherContent(path: string, { status, subject, entries }: OtherContent): string {
  if (status === "unchecked")
    return `The server did not say whether the record number ${subject} has other content than ${path}. Look: attestry find --subject NUMBER`;
  const list = entries.map(({ index, issuer }) => `entry ${index} by ${issuer}`).join(", ");
  const advice =
    status === "same_issuer"
      ? "Both now verify. If one was swapped or is outdated, revoke it: attestry revoke FILE --reason WHY"
      : "That may be another agency's numbering.";
  return `The record number ${subject} already has other content than ${path}: ${list}. ${advice}`;
}
