/**
 * `DIR/notary.mark` summarizes data that the notary stores beside its log and that no entry covers: the issuers that it
 * enrolled, the number of final anchors, the newest cosigned size, the number of heads. Its text
 * (`platform/keys/marker-file.ts`) is deterministic CBOR (RFC 8949 §4.2.1) in base64.
 */
import {
  AttestryError,
  type CborMap,
  type CborValue,
  decodeBase64,
  decodeCbor,
  encodeBase64,
  encodeCbor,
} from "@attestry/core";
import { checkJson, type Schema, v } from "@attestry/core/internal/schema";
import { type MarkerLocation, readMarker } from "@attestry/platform/internal/keys";
import type { HeadRange } from "../log/head-range.ts";

/** Counts of what is stored beside the log. They only grow. */
export interface MarkerCounts {
  /** Whether `notary.mark` has existed since the notary's first start, so that `issuers` is complete. */
  readonly hasAllIssuers: boolean;
  /** Final anchors and time stamps, by the name of their ledger or authority. */
  readonly anchors: ReadonlyMap<string, number>;
  /** Size of the newest stored checkpoint with cosignatures; 0 for none. */
  readonly cosignedSize: number;
  /** The latest run of consecutive heads that this notary signed. */
  readonly heads?: HeadRange | undefined;
}

export interface NotaryMarker extends MarkerCounts {
  /** The issuers that this notary enrolled, by id. */
  readonly issuers: ReadonlyMap<string, MarkerIssuer>;
  /** When each issuer that this notary has accepted was enrolled, by id; whole seconds of Unix time. */
  readonly enrolledAt: ReadonlyMap<string, number>;
}

export interface MarkerIssuer {
  /** `iss` of the statements; undefined for a root whose certificates may use any of their own names. */
  readonly issuer: string | undefined;
  readonly isRevoked: boolean;
}

/** Encodes the counts, for `notary.mark` and for the event of each administrative action. */
export function encodeCounts({ hasAllIssuers, anchors, cosignedSize, heads }: MarkerCounts): CborMap {
  return new Map<string, CborValue>([
    ["whole", hasAllIssuers],
    ["anchors", new Map(anchors)],
    ["cosigned", cosignedSize],
    ...(heads === undefined ? [] : [["heads", [heads.from, heads.size, heads.count]] as [string, CborValue]]),
  ]);
}

const numberMapSchema = v.map(v.string(), v.number());
const mapAsObjectSchema: Schema<unknown> = v.pipe(
  v.map(v.string(), v.unknown()),
  v.transform((map) => Object.fromEntries(map)),
);
const countsSchema = v.object({
  whole: v.boolean(),
  anchors: numberMapSchema,
  cosigned: v.number(),
  heads: v.optional(v.tuple([v.number(), v.number(), v.number()])),
});
const enrollmentsSchema = v.object({
  issuers: v.map(v.string(), v.tuple([v.nullable(v.string()), v.boolean()])),
  enrolled: v.optional(numberMapSchema, () => new Map()),
});

/** @throws FATAL_CORRUPT */
export function parseCounts(value: CborValue | undefined): MarkerCounts {
  const {
    whole,
    anchors,
    cosigned: cosignedSize,
    heads,
  } = checkJson(value, v.pipe(mapAsObjectSchema, countsSchema), corruptError);
  const headRun = heads && { from: heads[0], size: heads[1], count: heads[2] };
  return { hasAllIssuers: whole, anchors, cosignedSize, ...(headRun && { heads: headRun }) };
}

export function encodeMarker(marker: NotaryMarker): string {
  const issuers = [...marker.issuers].map(([id, { issuer, isRevoked }]): [string, CborValue] => [
    id,
    [issuer ?? null, isRevoked],
  ]);
  const bytes = encodeCbor(
    new Map<string, CborValue>([
      ...(encodeCounts(marker) as Map<string, CborValue>),
      ["issuers", new Map(issuers)],
      ["enrolled", new Map(marker.enrolledAt)],
    ]),
  );
  return encodeBase64(bytes);
}

/** Undefined when the file does not exist. @throws FATAL_CORRUPT; as `readMarker` */
export async function readNotaryMarker(location: MarkerLocation): Promise<NotaryMarker | undefined> {
  const text = await readMarker(location);
  if (text === undefined) return undefined;
  const value = decodeCbor(decodeBase64(text, "FATAL_CORRUPT"), { code: "FATAL_CORRUPT" });
  const { issuers, enrolled } = checkJson(value, v.pipe(mapAsObjectSchema, enrollmentsSchema), corruptError);
  const markerIssuers = [...issuers].map(
    ([id, [issuer, isRevoked]]) => [id, { issuer: issuer ?? undefined, isRevoked }] as const,
  );
  return { ...parseCounts(value), issuers: new Map(markerIssuers), enrolledAt: enrolled };
}

function corruptError(): AttestryError {
  return new AttestryError("FATAL_CORRUPT", "notary.mark is damaged.");
}
