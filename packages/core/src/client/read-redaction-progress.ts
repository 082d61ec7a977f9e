/** Reads the lines in which a notary reports the progress of rendering a redaction. */
import { AttestryError } from "../errors.ts";
import { looseObject, parseJson, v } from "../json/json-schema.ts";
import type { Recipe } from "../recording/redaction-recipe.ts";
import { isErrorCode } from "./http.ts";

export interface RedactionRequest {
  readonly recipe: Recipe;
  readonly purpose: string;
  /** Cancels the rendering, within a second. */
  readonly signal?: AbortSignal | undefined;
  /** From 0 to 1; undefined while other redactions come first. */
  onProgress?(fractionDone: number | undefined): void;
}

const lineSchema = looseObject({
  progress: v.optional(v.number()),
  release: v.optional(v.string()),
  error: v.optional(looseObject({ code: v.string(), message: v.string(), problem: v.optional(v.string(), "") })),
});

/** Returns the redacted copy's id. @throws the notary's errors, with `data.problem`; UNAVAILABLE_SERVER */
export async function readRedactionProgress(
  response: AsyncIterable<Uint8Array>,
  job: Pick<RedactionRequest, "signal" | "onProgress">,
): Promise<string> {
  const decoder = new TextDecoder();
  let partialLine = "";
  for await (const bytes of response) {
    job.signal?.throwIfAborted();
    const lines = (partialLine + decoder.decode(bytes, { stream: true })).split("\n");
    partialLine = lines.pop() ?? "";
    for (const text of lines) {
      const { progress, release, error } = parseJson(text, lineSchema, truncatedResponseError);
      if (release !== undefined) return release;
      if (error !== undefined) {
        const code = isErrorCode(error.code) ? error.code : "FATAL_INTERNAL";
        throw new AttestryError(code, error.message, { data: { problem: error.problem } });
      }
      job.onProgress?.(progress);
    }
  }
  throw truncatedResponseError();
}

const truncatedResponseError = (): Error => new AttestryError("UNAVAILABLE_SERVER", "The server's answer broke off.");
