/** `@attestry/core/internal/redaction`: the calls of a player and of an editor of redactions. */
import { AttestryError } from "../errors.ts";
import type { Recipe } from "../recording/redaction-recipe.ts";
import type {
  HiddenArea,
  KeptPage,
  MediaDescription,
  MediaFailure,
  RedactionJob,
  StoredRedactionDraft,
  WorkingCopy,
  WorkingCopyIndex,
} from "./api-types.ts";
import { createSend, type HttpOptions, isErrorCode } from "./http.ts";
import { getJson, postJson, toSearchParams } from "./json-requests.ts";

export type { MediaDescription, RedactionJob, WorkingCopyIndex };

/** What to hide in a PDF or scan. Pages are those of the original, and an area lies on its page as that is turned. */
export interface PageChanges {
  readonly areas: readonly (HiddenArea & { readonly reason: string })[];
  readonly removed?: readonly { readonly page: number; readonly reason: string }[];
  readonly turned?: readonly KeptPage[];
}

export type RedactionOrder = { readonly recipe: Recipe } | { readonly pages: PageChanges };

export interface TrackChoice {
  /** Channels of the `MediaDescription`; 0 for none. */
  readonly picture: number;
  readonly sound: number;
  /** Whether to leave out sound before the first picture, so that the recording need not be converted. */
  readonly dropsEarlySound: boolean;
}

export interface OpenWorkingCopy extends WorkingCopy {
  /** The path of its content at the notary. */
  readonly path: string;
  readIndex(): Promise<WorkingCopyIndex>;
}

export interface WorkingCopyRequest {
  readonly choice: TrackChoice;
  readonly purpose: string;
  /** Stops the waiting. The notary goes on. */
  readonly signal?: AbortSignal | undefined;
  /** From 0 to 1; undefined while other copies come first. */
  onProgress?(fractionDone: number | undefined): void;
}

/** For one object. An error of decoding or rendering has `data.problem`. */
export interface RedactionClient {
  describe(): Promise<MediaDescription>;
  openWorkingCopy(request: WorkingCopyRequest): Promise<OpenWorkingCopy>;
  /** For a PDF or scan. @throws MALFORMED_REQUEST, with `data.fault` */
  countPages(purpose: string): Promise<number>;
  readDraft(): Promise<StoredRedactionDraft>;
  /** Returns the new revision. @throws CONFLICT_EXISTS */
  saveDraft(draft: StoredRedactionDraft): Promise<number>;
  readJob(): Promise<RedactionJob>;
  startJob(order: RedactionOrder, purpose: string): Promise<RedactionJob>;
  endJob(): Promise<RedactionJob>;
}

export function errorOfFailure({ code, message, problem = "" }: MediaFailure): AttestryError {
  return new AttestryError(isErrorCode(code) ? code : "FATAL_INTERNAL", message, { data: { problem } });
}

export function createRedactionClient(options: HttpOptions, objectId: string): RedactionClient {
  const send = createSend(options);
  const base = `/v1/objects/${objectId}`;
  return {
    async describe() {
      const answer = await getJson<{ media: MediaDescription } | { error: MediaFailure }>(send, `${base}/media`, []);
      if ("error" in answer) throw errorOfFailure(answer.error);
      return answer.media;
    },
    async openWorkingCopy({ choice, purpose, signal, onProgress }) {
      type Answer = Partial<{ progress: number; copy: WorkingCopy; error: MediaFailure }>;
      for (;;) {
        const { progress, copy, error } = await postJson<Answer>(send, `${base}/working-copy`, { ...choice, purpose });
        signal?.throwIfAborted();
        if (error !== undefined) throw errorOfFailure(error);
        if (copy !== undefined) {
          const query = toSearchParams({ ...choice, purpose, digest: copy.digest });
          const readIndex = () =>
            getJson<WorkingCopyIndex>(send, `${base}/working-copy/index?${query}`, ["frameTimes", "peaks"]);
          return { ...copy, path: `${base}/working-copy/content?${query}`, readIndex };
        }
        onProgress?.(progress); // the notary has waited a second before it answered
      }
    },
    countPages: async (purpose) =>
      (await getJson<{ pages: number }>(send, `${base}/paper?${toSearchParams({ purpose })}`, ["pages"])).pages,
    readDraft: () => getJson(send, `${base}/redaction-draft`, ["revision"]),
    saveDraft: async (draft) => (await postJson<StoredRedactionDraft>(send, `${base}/redaction-draft`, draft)).revision,
    readJob: () => getJson(send, `${base}/redaction-job`, ["state"]),
    startJob: (order, purpose) => postJson(send, `${base}/redaction-job`, { ...order, purpose }),
    endJob: () => postJson(send, `${base}/redaction-job/end`, {}),
  };
}
