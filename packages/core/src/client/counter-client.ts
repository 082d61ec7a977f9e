/** The calls of a register's counter. All but the certified copy need the role registrar. */
import { AttestryError } from "../errors.ts";
import type {
  CounterAnswer,
  CounterTerms,
  FeeCorrection,
  ImageRelease,
  IndexCorrection,
  InstrumentVersions,
  NewInstrument,
  NewRejection,
  RegisterProfile,
  Rescan,
  ScanAnswer,
  Shielding,
  UnshieldedInstruments,
} from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, postJson, readJson } from "./json-requests.ts";

export const maxScanBytes: number = 48 * 1024 * 1024;

export interface CounterClient {
  /**
   * Stores a PDF or TIFF. Sending it again is safe.
   * @param options `isLost` refuses all but the stamped copy of an instrument that a restore has lost
   * @throws MALFORMED_REQUEST, POLICY_TOO_LARGE
   */
  storeScan(file: Uint8Array, options?: { readonly isLost?: boolean }): Promise<ScanAnswer>;
  /**
   * Gives a stored scan the next number. Sending it again is safe.
   * @throws CONFLICT_EXISTS if it was recorded with other details; MALFORMED_REQUEST with the fault `protected_name`
   */
  record(instrument: NewInstrument): Promise<CounterAnswer>;
  /** Uses up the next number for a paper that is not recorded. Sending it again is safe. */
  reject(rejection: NewRejection): Promise<CounterAnswer>;
  /** @throws CONFLICT_EXISTS if the record is no longer at that version */
  correct(number: string, correction: IndexCorrection): Promise<void>;
  /**
   * Replaces the image with a stored scan, and supersedes the earlier copies. Sending it again is safe.
   * @throws CONFLICT_EXISTS if the record is no longer at that version, or the scan is another instrument's
   */
  rescan(number: string, rescan: Rescan): Promise<void>;
  /** Replaces the price and the exemptions. Sending it again is safe. @throws CONFLICT_EXISTS as `correct` */
  correctFee(number: string, correction: FeeCorrection): Promise<void>;
  /** The scans and bills that an instrument has had, the oldest first. */
  versions(number: string): Promise<InstrumentVersions>;
  /** The instruments that still show one of these names. Pass those of the same person to `shield`, as `others`. */
  findUnshielded(names: readonly string[]): Promise<UnshieldedInstruments>;
  /** A newly protected name withholds the image. Sending it again is safe. */
  shield(number: string, shielding: Shielding): Promise<void>;
  /** Makes a withheld image public, with its black areas. Sending it again is safe. */
  release(number: string, release: ImageRelease): Promise<void>;
  /**
   * Replaces the fees, and what is public of each kind. It is for the recorder and for administrators.
   * @throws MALFORMED_RULES; CONFLICT_EXISTS if the profile is no longer at that version
   */
  changeTerms(terms: CounterTerms): Promise<RegisterProfile>;
  /** A PDF. Both kinds of copy are sealed. The receipt of a rejected paper is its notice. */
  paper(
    number: string,
    kind: "stamped-copy" | "certified-copy" | "receipt",
    language?: "en" | "es",
  ): Promise<Uint8Array>;
}

/** @throws USAGE for an invalid address */
export function createCounterClient(register: string, options: HttpOptions): CounterClient {
  const send = createSend({ timeout: 300_000, ...options });
  const basePath = `/v1/registers/${encodeURIComponent(register)}`;
  const recordPath = (number: string, rest: string): string =>
    `${basePath}/records/${encodeURIComponent(number)}/${rest}`;
  return {
    async storeScan(body, { isLost = false } = {}) {
      if (body.length > maxScanBytes)
        throw new AttestryError(
          "POLICY_TOO_LARGE",
          "A scan has at most 48 MiB. Scan it at 300 dpi, in black and white.",
        );
      const contentType = "application/octet-stream";
      return readJson(
        await send({ path: `${basePath}/scans${isLost ? "?lost=true" : ""}`, method: "POST", body, contentType }),
        ["scan"],
      );
    },
    record: (instrument) => postJson(send, `${basePath}/instruments`, instrument),
    reject: (rejection) => postJson(send, `${basePath}/rejections`, rejection),
    correct: async (number, correction) => void (await postJson(send, recordPath(number, "corrections"), correction)),
    rescan: async (number, rescan) => void (await postJson(send, recordPath(number, "rescans"), rescan)),
    correctFee: async (number, correction) =>
      void (await postJson(send, recordPath(number, "fee-corrections"), correction)),
    versions: (number) => getJson(send, recordPath(number, "scans-and-bills"), ["versions"]),
    findUnshielded: (names) => postJson(send, `${basePath}/unshielded`, { names }),
    shield: async (number, shielding) => void (await postJson(send, recordPath(number, "shielding"), shielding)),
    release: async (number, release) => void (await postJson(send, recordPath(number, "release"), release)),
    changeTerms: (terms) => postJson(send, `${basePath}/counter-terms`, terms),
    paper: (number, kind, language = "en") =>
      send({
        path: recordPath(number, kind),
        method: "POST",
        body: JSON.stringify({ language }),
        contentType: "application/json",
        maxResponseBytes: 10 * maxScanBytes,
      }),
  };
}
