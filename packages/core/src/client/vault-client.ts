/**
 * A notary's vault: uploads that can be resumed (tus 1.0.0), objects, reading by range, and custody. Each call needs a
 * token with the right role; every action is recorded under the token's name.
 */
import { decodeHex, encodeBase64, encodeHex, encodeUtf8 } from "../bytes.ts";
import { createSha256 } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf } from "../fallback.ts";
import { v } from "../json/json-schema.ts";
import { membersOfCustody, membersOfVaultObject } from "./api-shapes.ts";
import type {
  Case,
  Custody,
  EarlierUploads,
  Notes,
  ObjectLabel,
  RecordClass,
  VaultKeys,
  VaultObject,
} from "./api-types.ts";
import { createDamagedFileError } from "./damaged-file.ts";
import { createSend, createStreamingSend, type HttpOptions, isErrorCode, type Send } from "./http.ts";
import { checkAgreement, getJson, getList, postJson, readJson, toSearchParams } from "./json-requests.ts";
import { type RedactionRequest, readRedactionProgress } from "./read-redaction-progress.ts";

export interface UploadState {
  /** Offset of the next byte; all bytes before it are stored durably. */
  readonly offset: number;
  /** SHA-256 of the content, once it is complete. */
  readonly hash?: Uint8Array;
}

export interface NewUpload {
  /** Bytes of content. Undefined if that is not known yet: the upload is then complete when it is committed. */
  readonly size: number | undefined;
  readonly contentType?: string;
  readonly recordClass?: string;
}

/** Small files whose statements are in the log. They may have 5 MiB together. */
export interface FileBatch {
  readonly files: readonly {
    readonly content: Uint8Array;
    readonly entryIndex: number;
    readonly file: NonNullable<ObjectLabel["file"]>;
    readonly contentType?: string | undefined;
  }[];
  readonly purpose: string;
  readonly recordClass?: string | undefined;
  /** Also stores content that was erased. */
  readonly revive?: boolean | undefined;
}

export interface ObjectQuery {
  readonly hash?: Uint8Array;
  readonly subject?: string;
  readonly recordClass?: string;
  readonly state?: VaultObject["state"];
  /** Only recordings of this device. Their record numbers begin with its name, like `unit-12`. */
  readonly device?: string;
  /**
   * Only objects recorded on this day, like `2026-12-18`. The day comes from the time in the object's name or its
   * file's date, or else from when it was stored.
   */
  readonly day?: string;
  /** The first and the last of a range of such days. */
  readonly from?: string;
  readonly to?: string;
  /** Words of the record number, file name, title, officer or notes, or a vehicle in a fleet's feed. */
  readonly text?: string;
  readonly officer?: string;
  /** `due`: the retention is over, and nothing keeps the exhibit. `approved`: it will be erased at `disposalAt`. */
  readonly disposal?: "due" | "approved";
  /** Leaves out the proofs and sidecars of recordings. */
  readonly withoutParts?: boolean;
  /** The time zone of the days, like `America/Denver`. Default: UTC. */
  readonly timeZone?: string;
  /**
   * Only objects that are filed under this case number. Upper and lower case, punctuation and leading zeros are
   * ignored.
   */
  readonly case?: string;
  /** Leaves out the proofs that are stored beside recordings. */
  readonly withoutProofs?: boolean;
  readonly limit?: number;
  /** The value of `next` in the previous page. */
  readonly cursor?: string;
}

interface CaseQuery {
  readonly number?: string;
  /** Words of the number, title, officer or notes. */
  readonly text?: string;
  readonly isOpen?: boolean;
  /** Only cases in which an order holds single exhibits, but not the case. They come with `partialHolds`. */
  readonly isPartlyHeld?: boolean;
  /** The value of `next` in the previous page. */
  readonly cursor?: string;
}

/** `ref`: an object's id, or its content's SHA-256 in hexadecimal. */
export interface VaultClient {
  /** Returns the upload's id. */
  beginUpload(upload: NewUpload): Promise<string>;
  /** @throws NOT_FOUND when there is no such upload, also when it has become an object */
  upload(id: string): Promise<UploadState>;
  /** @throws CONFLICT_UPLOAD when the upload has another offset; `upload` gives it */
  append(id: string, offset: number, content: Uint8Array): Promise<UploadState>;
  cancelUpload(id: string): Promise<void>;
  /** Labels an upload. Safe to repeat: the first `file` and the first `preview` stay. */
  labelUpload(id: string, label: ObjectLabel): Promise<ObjectLabel>;
  label(ref: string): Promise<ObjectLabel>;
  /** Adds a preview to a label that has none (role custodian). */
  addPreview(ref: string, preview: NonNullable<ObjectLabel["preview"]>): Promise<ObjectLabel>;
  /** Files an exhibit in a case, which is made unless it exists (role custodian). Safe to repeat. */
  addCase(ref: string, number: string): Promise<ObjectLabel>;
  removeCase(ref: string, number: string): Promise<ObjectLabel>;
  /** Replaces those of the title, officer and notes that are given (role custodian). An empty text removes one. */
  setNotes(ref: string, notes: Notes): Promise<ObjectLabel>;
  /**
   * Newest first. It asks until it has at least 100 cases, or the search has ended.
   * @param options `mayStopEarly`: it asks only once, so that a page with `next` may be short or empty
   */
  cases(
    query?: CaseQuery,
    options?: { readonly mayStopEarly?: boolean },
  ): Promise<{ readonly cases: readonly Case[]; readonly next?: string }>;
  /** Makes or describes a case; with `isOpen`, closes or reopens one that exists (role custodian). */
  setCase(number: string, change?: { isOpen?: boolean; notes?: Notes; purpose?: string }): Promise<Case>;
  /** Holds every exhibit that is in the case, now or later (role custodian). @throws NOT_FOUND */
  holdCase(number: string, order: string, purpose: string): Promise<Case>;
  /** The exhibits' own holds remain. Safe to repeat. @throws NOT_FOUND if the case never had that hold */
  releaseCase(number: string, order: string, purpose: string): Promise<Case>;
  /** The notary erases the exhibit seven days later (role custodian). @throws POLICY_RETAINED */
  approveDisposal(ref: string, purpose: string): Promise<VaultObject>;
  stopDisposal(ref: string, purpose: string): Promise<VaultObject>;
  /** What became of earlier uploads of the content with this SHA-256, in hexadecimal. */
  findEarlierUploads(sha256: string): Promise<EarlierUploads>;
  /** As `findEarlierUploads`, with an answer or a refusal for each hash. */
  findEarlierUploadsBatch(sha256: readonly string[]): Promise<(EarlierUploads | AttestryError)[]>;
  /** Returns each file's object or refusal. Safe to repeat. */
  storeBatch(batch: FileBatch): Promise<(VaultObject | AttestryError)[]>;
  /**
   * Turns a complete upload into an object, with a signed statement about its content. Safe to repeat. If the upload
   * repeats an earlier one, it returns that one's object.
   */
  commit(id: string, statement: Uint8Array, purpose: string): Promise<VaultObject>;
  /**
   * Turns a complete, labeled upload into an object without a signing key, and certifies nothing (role creator or
   * custodian). For a sidecar, `recording` is the SHA-256 of the recording that it came with. Hashes are hexadecimal.
   */
  storeUpload(id: string, file: { readonly sha256: string; readonly recording?: string }): Promise<VaultObject>;
  find(query: ObjectQuery): Promise<{ readonly objects: readonly VaultObject[]; readonly next?: string }>;
  /**
   * @param options `withCopies`: adds `remaining`, the copies that its erasure leaves
   * @throws VERIFY_DIGEST if the notary describes another object
   */
  object(ref: string, options?: { readonly withCopies?: boolean }): Promise<VaultObject>;
  /**
   * Streams the content. If `ref` is a hash, other content ends the stream with VERIFY_DIGEST. For an id, the caller must
   * check the hash.
   */
  read(ref: string, purpose: string): Promise<AsyncIterable<Uint8Array>>;
  /** Like `read`, but recorded as an export: for content that leaves the agency. */
  export(ref: string, purpose: string): Promise<AsyncIterable<Uint8Array>>;
  /** Has the notary render a redacted copy, and file it beside the object (role custodian). Returns its id. */
  redact(ref: string, order: RedactionRequest): Promise<string>;
  /**
   * Files the stored `file`, which was redacted elsewhere, as a redacted copy of the object (role custodian). The
   * `reason` is public. Returns the copy's id, which is the same if the call is repeated.
   */
  fileRedactedCopy(ref: string, order: Readonly<Record<"file" | "reason" | "purpose", string>>): Promise<string>;
  custody(ref: string, options?: { readonly forOutsider?: boolean }): Promise<Custody>;
  hold(ref: string, order: string, purpose: string): Promise<VaultObject>;
  release(ref: string, order: string, purpose: string): Promise<VaultObject>;
  erase(ref: string, order: string, purpose: string): Promise<VaultObject>;
  reclassify(ref: string, recordClass: string, purpose: string): Promise<VaultObject>;
  recordClasses(): Promise<readonly RecordClass[]>;
  /**
   * Adds a record class, or changes its retention; returns all of them (role administrator). A longer retention also
   * applies to stored objects.
   */
  setRecordClass(recordClass: RecordClass): Promise<readonly RecordClass[]>;
  keys(): Promise<VaultKeys>;
  /** Starts or resumes a rotation of the vault's keys, which then runs in the background. */
  rotate(options?: { readonly forget?: boolean }): Promise<VaultKeys>;
  sweep(): Promise<{ readonly uploads: number; readonly orphans: number }>;
}

const tusHeaders = { "tus-resumable": "1.0.0" };

const fullPageCaseCount = 100;

/**
 * @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN, UNAVAILABLE_*
 * @example
 * const vault = createVaultClient({ url: "http://127.0.0.1:8080", token });
 * const { events } = await vault.custody(hash);
 */
export function createVaultClient(options: HttpOptions): VaultClient {
  const send = createSend(options);
  const sendStreaming = createStreamingSend(options);
  const objectPath = (ref: string, rest = ""): string => `/v1/objects/${encodeURIComponent(ref)}${rest}`;
  const postAction = (ref: string, action: string, body: Record<string, string>): Promise<VaultObject> =>
    postJson<VaultObject>(send, objectPath(ref, `/${action}`), body);
  const postForStream = async (path: string, body: object): Promise<AsyncIterable<Uint8Array>> =>
    streamBody(
      await sendStreaming({ path, method: "POST", body: JSON.stringify(body), contentType: "application/json" }),
    );

  /** The server stops at the first damaged segment, which looks like a lost connection until the server is asked. */
  async function* withDamageNamed(ref: string, content: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    try {
      yield* content;
    } catch (error) {
      const object = await getJson<VaultObject>(send, objectPath(ref), membersOfVaultObject()).catch(
        fallbackIf(isAttestryError, undefined),
      );
      throw object?.isDamaged ? createDamagedFileError(object.id) : error;
    }
  }

  return {
    async beginUpload({ size, contentType, recordClass }): Promise<string> {
      const metadata = encodeMetadata({ contentType, recordClass });
      const headers = {
        ...tusHeaders,
        ...(size === undefined ? { "upload-defer-length": "1" } : { "upload-length": String(size) }),
        ...(metadata && { "upload-metadata": metadata }),
      };
      const { headers: responseHeaders } = await sendStreaming({ path: "/v1/uploads", method: "POST", headers });
      const id = /\/v1\/uploads\/([a-z2-7]{26})$/.exec(responseHeaders.get("location") ?? "")?.[1];
      if (id === undefined) throw new AttestryError("MALFORMED_REQUEST", "The server named no upload.");
      return id;
    },
    upload: async (id) =>
      toUploadState(await sendStreaming({ path: `/v1/uploads/${id}`, method: "HEAD", headers: tusHeaders })),
    async append(id, offset, content): Promise<UploadState> {
      const headers = { ...tusHeaders, "upload-offset": String(offset) };
      const contentType = "application/offset+octet-stream";
      return toUploadState(
        await sendStreaming({ path: `/v1/uploads/${id}`, method: "PATCH", headers, contentType, body: content }),
      );
    },
    async cancelUpload(id): Promise<void> {
      await send({ path: `/v1/uploads/${id}`, method: "DELETE", headers: tusHeaders });
    },
    labelUpload: (id, label) => postJson(send, `/v1/uploads/${id}/label`, label),
    label: (ref) => getJson(send, objectPath(ref, "/label"), []),
    addPreview: (ref, preview) => postJson(send, objectPath(ref, "/preview"), preview),
    addCase: (ref, number) => postJson(send, objectPath(ref, "/cases"), { number }),
    removeCase: (ref, number) => postJson(send, objectPath(ref, "/cases"), { number, remove: true }),
    setNotes: (ref, notes) => postJson(send, objectPath(ref, "/notes"), notes),
    async cases(query = {}, { mayStopEarly = false } = {}) {
      const readPage = (pageQuery: CaseQuery): ReturnType<VaultClient["cases"]> =>
        getJson(send, `/v1/cases?${toSearchParams(pageQuery)}`, ["cases"]);
      let page = await readPage(query);
      while (!mayStopEarly && page.next !== undefined && page.cases.length < fullPageCaseCount) {
        const following = await readPage({ ...query, cursor: page.next });
        page = { ...following, cases: [...page.cases, ...following.cases] };
      }
      return page;
    },
    setCase: (number, change) => postJson(send, "/v1/cases", { number, ...change }),
    holdCase: (number, order, purpose) => postJson(send, "/v1/cases/holds", { number, order, purpose }),
    releaseCase: (number, order, purpose) =>
      postJson(send, "/v1/cases/holds", { number, order, purpose, release: true }),
    approveDisposal: (ref, purpose) => postAction(ref, "disposal", { purpose }),
    stopDisposal: (ref, purpose) => postJson(send, objectPath(ref, "/disposal"), { purpose, takeBack: true }),
    findEarlierUploads: (sha256) => postJson(send, "/v1/uploads/earlier", { sha256 }, membersOfEarlierUploads()),
    findEarlierUploadsBatch: (sha256) =>
      postBatch(send, "/v1/uploads/earlier/batch", { sha256 }, sha256.length, membersOfEarlierUploads()),
    storeBatch({ files, ...options }) {
      const body = { ...options, files: files.map((file) => ({ ...file, content: encodeBase64(file.content) })) };
      return postBatch(send, "/v1/uploads/batch", body, files.length, membersOfVaultObject());
    },
    async commit(id, statement, purpose): Promise<VaultObject> {
      const path = `/v1/uploads/${id}/commit?${new URLSearchParams({ purpose })}`;
      const response = await send({ path, method: "POST", body: statement, contentType: "application/cose" });
      return readJson(response, membersOfVaultObject());
    },
    async storeUpload(id, file): Promise<VaultObject> {
      const object = await postJson<VaultObject>(send, `/v1/uploads/${id}/store`, file);
      checkAgreement(`the upload ${id}`, { content: object.hash === file.sha256, state: object.state === "whole" });
      return object;
    },
    find: ({ hash, limit = 50, ...filters }) =>
      getJson(send, `/v1/objects?${toSearchParams({ limit, hash: hash && encodeHex(hash), ...filters })}`, ["objects"]),
    async object(ref, { withCopies } = {}) {
      const object = await getJson<VaultObject>(
        send,
        objectPath(ref, withCopies ? "?withCopies=true" : ""),
        membersOfVaultObject(),
      );
      checkAgreement(`the stored file ${ref}`, { file: [object.id, object.hash].includes(ref.toLowerCase()) });
      return object;
    },
    async read(ref, purpose) {
      const response = await sendStreaming({ path: objectPath(ref, `/content?${new URLSearchParams({ purpose })}`) });
      return withHashCheck(ref, withDamageNamed(ref, streamBody(response)));
    },
    async export(ref, purpose) {
      const content = await postForStream(objectPath(ref, "/export"), { purpose });
      return withHashCheck(ref, withDamageNamed(ref, content));
    },
    redact: async (ref, order) =>
      readRedactionProgress(
        await postForStream(objectPath(ref, "/redactions"), { purpose: order.purpose, recipe: order.recipe }),
        order,
      ),
    fileRedactedCopy: async (ref, { file, reason, purpose }) =>
      readRedactionProgress(
        await postForStream(objectPath(ref, "/redactions"), { purpose, elsewhere: { file, reason } }),
        {},
      ),
    custody: (ref, { forOutsider } = {}) =>
      getJson(send, objectPath(ref, forOutsider ? "/custody?forOutsider=true" : "/custody"), membersOfCustody()),
    hold: (ref, order, purpose) => postAction(ref, "hold", { order, purpose }),
    release: (ref, order, purpose) => postAction(ref, "release", { order, purpose }),
    erase: (ref, order, purpose) => postAction(ref, "erase", { order, purpose }),
    reclassify: (ref, recordClass, purpose) => postAction(ref, "reclassify", { recordClass, purpose }),
    recordClasses: () => getList(send, "/v1/record-classes", "recordClasses"),
    setRecordClass: async ({ name, retention }) =>
      (await postJson<{ recordClasses: RecordClass[] }>(send, "/v1/record-classes", { name, retention })).recordClasses,
    keys: () => getJson(send, "/v1/vault/keys", ["key", "rotation"]),
    rotate: (options = {}) => postJson(send, "/v1/vault/keys/rotate", options),
    sweep: () => postJson(send, "/v1/vault/sweep", {}),
  };
}

const membersOfEarlierUploads = (): v.ObjectEntries => ({
  objects: v.array(v.object({ id: v.string() })),
  isErased: v.boolean(),
});

/** Sends a request about `count` items, which is answered with a value or a refusal for each. */
async function postBatch<Value>(
  send: Send,
  path: string,
  body: object,
  count: number,
  valueMembers: v.ObjectEntries,
): Promise<(Value | AttestryError)[]> {
  type Result = { readonly value: Value } | { readonly error: Readonly<Record<"code" | "detail", string>> };
  const refusal = v.object({ code: v.string(), detail: v.string() });
  const result = v.union([v.object({ value: v.object(valueMembers) }), v.object({ error: refusal })]);
  const { results } = await postJson<{ results: Result[] }>(send, path, body, { results: v.array(result) });
  checkAgreement("a batch", { "number of results": results.length === count });

  return results.map((item) => {
    if (!("error" in item)) return item.value;
    const { code, detail } = item.error;
    return new AttestryError(isErrorCode(code) ? code : "MALFORMED_REQUEST", detail);
  });
}

function toUploadState({ headers }: Response): UploadState {
  const offset = headers.get("upload-offset") ?? "";
  const hash = headers.get("attestry-content-hash");
  if (!/^\d{1,15}$/.test(offset) || (hash !== null && !/^[0-9a-f]{64}$/.test(hash)))
    throw new AttestryError("MALFORMED_REQUEST", "The server's answer has no upload offset.");
  return { offset: Number(offset), ...(hash === null ? {} : { hash: decodeHex(hash) }) };
}

/** tus 1.0.0, Upload-Metadata. */
function encodeMetadata(pairs: Readonly<Record<string, string | undefined>>): string {
  return Object.entries(pairs)
    .flatMap(([key, value]) => (value === undefined ? [] : [`${key} ${encodeBase64(encodeUtf8(value))}`]))
    .join(",");
}

async function* withHashCheck(ref: string, content: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  if (ref.length !== 64) return yield* content;
  const hasher = createSha256();
  for await (const chunk of content) {
    hasher.update(chunk);
    yield chunk;
  }
  checkAgreement(`the stored file ${ref}`, { content: encodeHex(hasher.digest()) === ref.toLowerCase() });
}

/** @throws UNAVAILABLE_SERVER when the answer breaks off */
export async function* streamBody({ body, headers }: Response): AsyncGenerator<Uint8Array> {
  const length = Number(headers.get("content-length"));
  const reader = body?.getReader(); // not every browser can iterate over a stream
  let bytesRead = 0;
  try {
    for (let chunk = await reader?.read(); chunk?.value !== undefined; chunk = await reader?.read()) {
      bytesRead += chunk.value.length;
      yield chunk.value;
    }
  } catch (cause) {
    throw new AttestryError("UNAVAILABLE_SERVER", "The server's answer broke off.", { cause });
  } finally {
    reader?.cancel().catch(() => {}); // harmless: clean-up; ends the request when the caller stops reading early
  }
  if (bytesRead !== length) throw new AttestryError("UNAVAILABLE_SERVER", "The server's answer broke off.");
}
