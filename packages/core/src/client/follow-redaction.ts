/** Reads the lines in which a notary tells how the rendering of a redaction goes. */
import { AttestryError, type ErrorCode, errorCatalogue } from "../errors.ts";
import type { Recipe } from "../recording/recipe.ts";

export interface RedactionOrder {
  readonly recipe: Recipe;
  readonly purpose: string;
  /** Cancels the rendering, within a second. */
  readonly signal?: AbortSignal | undefined;
  /** From 0 to 1; undefined while other redactions come first. */
  onProgress?(share: number | undefined): void;
}

interface Line {
  readonly progress?: number;
  readonly release?: string;
  readonly error?: { readonly code: ErrorCode; readonly message: string; readonly problem?: string };
}

/** Returns the release's id. @throws the notary's errors, with `data.problem`; UNAVAILABLE_SERVER */
export async function followRedaction(answer: AsyncIterable<Uint8Array>, order: RedactionOrder): Promise<string> {
  const decoder = new TextDecoder();
  let rest = "";
  for await (const bytes of answer) {
    order.signal?.throwIfAborted();
    const lines = (rest + decoder.decode(bytes, { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    for (const { progress, release, error } of lines.map((line) => JSON.parse(line) as Line)) {
      if (release !== undefined) return release;
      if (error !== undefined) {
        const code = Object.hasOwn(errorCatalogue, error.code) ? error.code : "FATAL_INTERNAL";
        throw new AttestryError(code, error.message, { data: { problem: error.problem ?? "" } });
      }
      order.onProgress?.(progress);
    }
  }
  throw new AttestryError("UNAVAILABLE_SERVER", "The notary's answer broke off.");
}
