/** What manifest.json says: where each sample comes from. A sample's name is its path in the samples' folder. */
import { type Schema, v } from "@attestry/core/internal/schema";

/** A stretch of a larger file, counted in bytes. `json` is a JSON string, with its quotation marks. */
export interface Part {
  readonly start: number;
  readonly length: number;
  readonly encoding?: "hex" | "base64" | "json" | undefined;
}

export interface Sample {
  /** Of the file or folder in the repository. */
  readonly path: string;
  /** Makes the sample a folder, with the files below `path` whose paths begin with one of these. */
  readonly include?: readonly string[] | undefined;
  /** The file at `path` is a ZIP archive, and the sample is this member, or lies in it. */
  readonly member?: string | undefined;
  readonly part?: Part | undefined;
  /** Of the sample as the tests read it. For a folder, see `digestOf`. */
  readonly sha256: string;
}

/** A repository on GitHub. */
export interface Source {
  readonly repository: string;
  readonly commit: string;
  readonly license: string;
  readonly samples: Readonly<Record<string, Sample>>;
}

/** The package of one of our own releases. */
export interface Release {
  readonly commit: string;
  /**
   * The hash of the package as it was released. A package that is built here has other bytes, so only a cached package
   * is compared with it.
   */
  readonly cachedSha256: string;
}

export interface Manifest {
  readonly releases: Readonly<Record<string, Release>>;
  readonly sources: readonly Source[];
}

const commitSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{40}$/));
const digestSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const encodingSchema = v.picklist(["hex", "base64", "json"]);

const sampleSchema = v.strictObject({
  path: v.string(),
  include: v.optional(v.array(v.string())),
  member: v.optional(v.string()),
  part: v.optional(v.strictObject({ start: v.number(), length: v.number(), encoding: v.optional(encodingSchema) })),
  sha256: digestSchema,
});

export const manifestSchema: Schema<Manifest> = v.strictObject({
  releases: v.record(v.string(), v.strictObject({ commit: commitSchema, cachedSha256: digestSchema })),
  sources: v.array(
    v.strictObject({
      repository: v.string(),
      commit: commitSchema,
      license: v.string(),
      samples: v.record(v.string(), sampleSchema),
    }),
  ),
});
