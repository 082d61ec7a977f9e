/**
 * The API calls for an office's casework: searching, finding parties who have no key yet, an application's documents,
 * and asking the parties for more information.
 */
import { encodeHex } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { textMatching } from "../json/json-schema.ts";
import type { Hash, RegisterParty } from "../register/index.ts";
import { membersOfApplicationDocument, membersOfUnidentifiedParties } from "./api-shapes.ts";
import type {
  ApplicationDocument,
  ApplicationState,
  CanceledImport,
  DayBook,
  DayBookQuery,
  FoundRecord,
  ImportCancellation,
  LinkingRecord,
  LostNumbers,
  MistakeCorrection,
  NameList,
  ParcelIndex,
  SearchFilter,
  StepCounts,
  StepCountsQuery,
  UnidentifiedParties,
} from "./api-types.ts";
import type { Send } from "./http.ts";
import { getJson, getList, postJson, toSearchParams } from "./json-requests.ts";

/** The size limit of one document, in bytes. */
export const maxDocumentBytes: number = 20 * 1024 * 1024;

interface ListedDocument extends ApplicationDocument {
  /** The caller may not see the step. Whether it names the document is unknown, and `signed` is false. */
  readonly isStepWithheld?: true;
}

export interface CaseworkClient {
  /**
   * Searches for records like `RegisterClient.search`. If `incomplete` is set, the notary is still indexing, and the
   * same search may soon find more.
   */
  lookUp(
    register: string,
    text: string,
    filter?: SearchFilter,
  ): Promise<{
    readonly records: readonly FoundRecord[];
    /** The register gives the caller proofs only, so it may have records that match. */
    readonly unpublished?: boolean;
    readonly more?: boolean;
    readonly incomplete?: boolean;
    readonly lost?: readonly LostNumbers[];
  }>;
  /** The numbers that restores have lost, so that no search finds their records unless they were recorded again. */
  lostNumbers(register: string): Promise<readonly LostNumbers[]>;
  /** The names before and after this one in the alphabet, as far as the caller may see them. */
  browseNames(register: string, from: string): Promise<NameList>;
  /** The public instruments that name a record's land, from each recorder's index of the notary. */
  parcelInstruments(register: string, number: string): Promise<{ readonly indexes: readonly ParcelIndex[] }>;
  /** The records of any register that link to this one. */
  linkedFrom(
    register: string,
    number: string,
  ): Promise<{ readonly linkedFrom: readonly LinkingRecord[]; readonly incomplete?: boolean }>;
  /** A page of registered steps. @throws POLICY_FORBIDDEN unless the caller may see every record and step */
  dayBook(register: string, query?: DayBookQuery): Promise<DayBook>;
  /** @throws as `dayBook` */
  counts(register: string, query?: StepCountsQuery): Promise<StepCounts>;
  /**
   * The parties without a key whose names have these words, with their records. For registrars and auditors.
   * @param hasLostKey finds the parties with a key instead, for somebody who has lost their key
   */
  unidentified(register: string, name: string, hasLostKey?: boolean): Promise<UnidentifiedParties>;
  /**
   * The record's holders whose names have these whole words. At least two words must match, unless the holder's name
   * has only one. For registrars, and for officials who act for people without a key and may not read names.
   */
  holdersNamed(register: string, number: string, name: string): Promise<readonly RegisterParty[]>;
  /** The records that await a step for which nobody has applied, at most 100. Empty unless the caller is staff. */
  declared(
    register: string,
  ): Promise<{ readonly records: readonly FoundRecord[]; readonly more?: boolean; readonly incomplete?: boolean }>;
  /**
   * Lists an application's documents. The list is empty for a caller who is neither a party nor an officer. `signed` is
   * computed from the step's bytes.
   */
  documents(register: string, application: number): Promise<readonly ListedDocument[]>;
  /**
   * Stores a file in the vault as a document of an application. This is refused while the application is in the state
   * `received` (not listed yet). Sending the file again is safe.
   * @throws POLICY_TOO_LARGE
   */
  addDocument(register: string, application: number, content: Uint8Array, name: string): Promise<void>;
  /** @throws VERIFY_DIGEST if the notary sends another file, POLICY_ERASED */
  readDocument(register: string, application: number, hash: Hash): Promise<Uint8Array>;
  /**
   * Asks the parties for more information, without refusing the application. For registrars, and officials who decide
   * the step.
   */
  ask(register: string, application: number, text: string): Promise<ApplicationState>;
  /**
   * Files the correction or cancellation of an entry that the agency made by mistake. Two officials must then approve the
   * application. Store the right documents with `addDocument`. For registrars.
   */
  correctMistake(register: string, number: string, correction: MistakeCorrection): Promise<ApplicationState>;
  /**
   * Files a cancellation for each record that was imported from the same file as this one. They form a set, which two
   * officials approve. After an error, call it again. For registrars.
   * @param onPage gets the totals so far
   */
  cancelImport(
    register: string,
    number: string,
    request: Pick<ImportCancellation, "reason" | "dryRun">,
    onPage?: (totals: CanceledImport) => void,
  ): Promise<CanceledImport>;
}

export function createCaseworkClient(send: Send): CaseworkClient {
  const registerPath = (register: string, rest: string): string =>
    `/v1/registers/${encodeURIComponent(register)}/${rest}`;
  const documentsPath = (register: string, number: number): string =>
    registerPath(register, `applications/${number}/documents`);
  return {
    lookUp: (register, q, filter) =>
      getJson(send, registerPath(register, `search?${toSearchParams({ q: q || undefined, ...filter })}`), ["records"]),
    lostNumbers: (register) => getList(send, registerPath(register, "lost-numbers"), "lost"),
    browseNames: (register, from) =>
      getJson(send, registerPath(register, `names?${toSearchParams({ from })}`), ["before", "after"]),
    parcelInstruments: (register, number) =>
      getJson(send, registerPath(register, `records/${encodeURIComponent(number)}/instruments`), ["indexes"]),
    linkedFrom: (register, number) =>
      getJson(send, registerPath(register, `records/${encodeURIComponent(number)}/links`), ["linkedFrom"]),
    dayBook: (register, query = {}) =>
      getJson(send, registerPath(register, `day-book?${toSearchParams(query)}`), ["lines"]),
    counts: (register, query = {}) =>
      getJson(send, registerPath(register, `counts?${toSearchParams(query)}`), ["counts"]),
    unidentified: (register, name, hasLostKey) =>
      getJson(
        send,
        registerPath(register, `parties?${new URLSearchParams({ name, ...(hasLostKey && { key: "lost" }) })}`),
        membersOfUnidentifiedParties(),
      ),
    holdersNamed: (register, number, name) =>
      getList(
        send,
        registerPath(register, `records/${encodeURIComponent(number)}/holders?${toSearchParams({ name })}`),
        "parties",
      ),
    declared: (register) => getJson(send, registerPath(register, "declared"), ["records"]),
    async documents(register, number) {
      const members = { ...membersOfApplicationDocument(), sha256: textMatching(/^[0-9a-f]{64}$/, "a hash") };
      const documents = await getList<ApplicationDocument>(send, documentsPath(register, number), "documents", members);
      if (documents.length === 0) return [];
      const { checkApplication, stepOf } = await import("./served-steps.ts");
      const answer = await getJson(send, registerPath(register, `applications/${number}`), []);
      const application = checkApplication(answer, register, number);
      const { instruments } = stepOf(application).step;
      return documents.map((document) =>
        application.withheld === true
          ? { ...document, signed: false, isStepWithheld: true }
          : { ...document, signed: instruments.includes(document.sha256) },
      );
    },
    async addDocument(register, application, body, name) {
      if (body.length > maxDocumentBytes)
        throw new AttestryError("POLICY_TOO_LARGE", "A document has at most 20 MiB. Scan it smaller, or in parts.");
      const path = `${documentsPath(register, application)}?${new URLSearchParams({ name })}`;
      await send({ path, method: "POST", body, contentType: "application/octet-stream" });
    },
    async readDocument(register, application, hash) {
      const content = await send({ path: `${documentsPath(register, application)}/${hash}` });
      if (encodeHex(sha256(content)) === hash) return content;
      throw new AttestryError("VERIFY_DIGEST", "The server sent another file than the application's document.");
    },
    correctMistake: (register, number, correction) =>
      postJson(send, registerPath(register, `records/${encodeURIComponent(number)}/mistakes`), correction),
    async cancelImport(register, number, request, onPage) {
      const path = registerPath(register, `records/${encodeURIComponent(number)}/mistakes/import`);
      let totals: CanceledImport = { filed: 0, pending: 0, refused: [] };
      do {
        const page: CanceledImport = await postJson(send, path, { ...request, with: totals.set, after: totals.next });
        totals = {
          ...page,
          filed: totals.filed + page.filed,
          pending: totals.pending + page.pending,
          refused: [...totals.refused, ...page.refused],
        };
        onPage?.(totals);
      } while (totals.next !== undefined);
      return totals;
    },
    ask: (register, application, text) =>
      postJson(send, registerPath(register, `applications/${application}/requests`), { text }),
  };
}
