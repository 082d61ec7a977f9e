/**
 * The settings of `attestry record`, from its options or a configuration file with several sources
 * (docs/files/recordings.md).
 */

import { dirname, resolve } from "node:path";
import { type HealthAddress, parseMqttAddress, type SegmentSize } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import type { NameFormat } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import {
  exactObject,
  fileErrorFactory,
  parseSettings,
  recordSchemaOf,
  v,
  withParser,
} from "@attestry/core/internal/schema";
import { secondsPerDay } from "@attestry/core/internal/units";
import { standardInput } from "../files/walk-files.ts";
import { checkFormat, readText, serverUrl } from "../settings/cli-settings.ts";
import { parseByteSize, parseDurationMs, parseSegmentSize } from "./parse-size.ts";

/** One source, from the options or the file's `sources`. */
export interface SourceSettings {
  readonly name: string;
  /** If undefined, nothing is recorded, and only the backlog of earlier runs is registered. */
  readonly source: string | undefined;
  readonly segmentSize: SegmentSize;
  readonly shouldStore: boolean;
  /** Whether existing files are signed under their own names, which the public log then has. */
  readonly hasPublicNames: boolean;
  /** Whether each track of a video is signed separately. */
  readonly separateTracks: boolean;
  /** Polling interval in milliseconds. */
  readonly pollIntervalMs: number | undefined;
  readonly headers: Readonly<Record<string, string>> | undefined;
  /** Milliseconds until the next recording starts. If undefined, it starts when the proof file is full. */
  readonly maxDurationMs: number | undefined;
  /** The planned time between two log entries of one recording; 0 registers each segment as it ends. */
  readonly registerIntervalMs: number;
  /** How many bytes of this source's uploaded recordings to keep on disk. */
  readonly quotaBytes: number | undefined;
  /** Milliseconds that a live source may deliver nothing. If undefined, that depends on its kind. */
  readonly maxSilenceMs?: number | undefined;
  /** Whether a feed stays healthy while it repeats an answer. */
  readonly allowsRepeats: boolean;
}

export interface RecorderSettings {
  readonly outFolder: string;
  /** Where the state of unfinished recordings and uploads is kept. Default: `outFolder`. */
  readonly stateFolder?: string;
  readonly server: string | undefined;
  readonly data: string | undefined;
  /** Upload limit in bytes per second. */
  readonly bytesPerSecond: number | undefined;
  readonly healthAddress: HealthAddress | undefined;
  readonly sources: readonly SourceSettings[];
  /** Whether the recorder runs as a service: a source that fails is tried again, and the others keep running. */
  readonly isService: boolean;
}

const nameForm: NameFormat = {
  pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$",
  description: "1 to 64 letters, digits, dots, dashes and underscores",
};

/** A source's settings as the user typed them. */
export interface SourceInput {
  readonly name: string;
  readonly source?: string | undefined;
  readonly segment?: string | undefined;
  readonly store?: boolean | undefined;
  readonly publicNames?: boolean | undefined;
  readonly channels?: boolean | undefined;
  readonly every?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly length?: string | undefined;
  readonly keep?: string | undefined;
  readonly registerEvery?: string | undefined;
  readonly maxSilence?: string | undefined;
  readonly allowRepeats?: boolean | undefined;
}

/**
 * @param optionNameOf returns a setting's name as the user would type it, for error messages
 * @throws USAGE
 */
export function parseSourceSettings(input: SourceInput, optionNameOf: (name: string) => string): SourceSettings {
  const { name, source, store: shouldStore = false, channels: separateTracks = false, headers } = input;
  checkFormat(optionNameOf("name"), name, nameForm);
  const quotaBytes = parseByteSize(input.keep, optionNameOf("keep"));
  if (quotaBytes !== undefined && !shouldStore)
    throw usageError(
      `${optionNameOf("keep")} requires ${optionNameOf("store")}: only uploaded recordings are removed.`,
    );
  if (input.allowRepeats && input.every === undefined)
    throw usageError(
      `${optionNameOf("allowRepeats")} requires ${optionNameOf("every")}: only a feed is checked for repeats.`,
    );
  const maxDurationMs = parseDurationMs(input.length, optionNameOf("length"), 60, secondsPerDay);
  return {
    name,
    source,
    shouldStore,
    hasPublicNames: input.publicNames === true,
    separateTracks,
    headers,
    quotaBytes,
    maxDurationMs,
    registerIntervalMs: parseRegisterInterval(input.registerEvery, optionNameOf("registerEvery")),
    maxSilenceMs: parseDurationMs(input.maxSilence, optionNameOf("maxSilence"), 1, 366 * secondsPerDay),
    allowsRepeats: input.allowRepeats === true,
    ...parsePacing(input, optionNameOf),
  };
}

function parseRegisterInterval(text = "1min", option: string): number {
  if (text === "segment") return 0;
  const intervalMs = ifValid(() => parseDurationMs(text, option, 1, 3600));
  if (intervalMs === undefined) throw usageError(`${option} takes "segment", or a time from 1s to 1h, not "${text}".`);
  return intervalMs;
}

function parsePacing(
  { source = "", every, segment }: SourceInput,
  optionNameOf: (name: string) => string,
): Pick<SourceSettings, "pollIntervalMs" | "segmentSize"> {
  const subscription = parseMqttAddress(source);
  if (isMqttAddress(source) && subscription === undefined)
    throw usageError("Name a broker and a topic, such as mqtt://127.0.0.1/bus/+/position.");
  if (every === undefined) {
    const size = parseSegmentSize(segment ?? "2s", optionNameOf("segment"));
    if (size.maxChunks === undefined || subscription !== undefined)
      return { pollIntervalMs: undefined, segmentSize: size };
    throw usageError(`${optionNameOf("segment")} counts messages only where the source is an MQTT topic.`);
  }
  if (!/^https?:/i.test(source)) throw usageError(`${optionNameOf("every")} requires a URL that begins with http.`);
  if (segment !== undefined)
    throw usageError(`${optionNameOf("every")} makes each answer a segment: leave ${optionNameOf("segment")} out.`);
  const size = parseDurationMs(every, optionNameOf("every"), 1, 3600) as number;
  return { pollIntervalMs: size, segmentSize: { unit: "seconds", size, maxChunks: 1 } };
}

function usageError(message: string): AttestryError {
  return new AttestryError("USAGE", message);
}

/** `PORT`, or `HOST:PORT`. @throws USAGE */
export function parseHealthAddress(text: string | undefined, option: string): HealthAddress | undefined {
  if (text === undefined) return undefined;
  const [, host, port] = /^(?:(.+):)?(\d{1,5})$/.exec(text) ?? [];
  if (port === undefined || Number(port) > 65_535)
    throw usageError(`${option} takes a port, or an address like 127.0.0.1:9465, not "${text}".`);
  return { host: host?.replace(/^\[|\]$/g, "") ?? "127.0.0.1", port: Number(port) };
}

const optionalText = v.optional(v.string());
const optionalFlag = v.optional(v.boolean());
const sourceInputSchema = exactObject({
  name: v.string(),
  source: v.pipe(v.string(), v.notValue(standardInput, "standard input cannot be a source here")),
  segment: optionalText,
  store: optionalFlag,
  publicNames: optionalFlag,
  channels: optionalFlag,
  every: optionalText,
  headers: v.optional(recordSchemaOf(v.string())),
  length: v.optional(v.string(), "1h"),
  keep: optionalText,
  registerEvery: optionalText,
  maxSilence: optionalText,
  allowRepeats: optionalFlag,
});

/**
 * Reads a configuration file. Paths in it are relative to its folder.
 * @throws USAGE_FILE when it cannot be read, USAGE naming the setting that is wrong
 */
export function readRecorderSettings(path: string): RecorderSettings {
  const resolvePath = (location: string): string => resolve(dirname(path), location);
  const sourceSchema = withParser(sourceInputSchema, (input) => {
    const location = isAddress(input.source) ? input.source : resolvePath(input.source);
    return parseSourceSettings({ ...input, source: location }, (member) => `"${member}"`);
  });
  const sources = v.pipe(
    v.array(sourceSchema),
    v.nonEmpty('it lists no source like { "name": "cam-7", "source": "rtsp://10.0.0.7/main" }'),
  );
  const fileSchema = exactObject({
    server: optionalText,
    data: optionalText,
    out: v.string(),
    bandwidth: optionalText,
    health: optionalText,
    sources,
  });
  const settingsSchema = withParser(fileSchema, ({ out, server, data, bandwidth, health, sources: parsedSources }) => {
    const duplicate = parsedSources.find(
      ({ name }, index) => parsedSources.findIndex((candidate) => candidate.name === name) !== index,
    );
    if (duplicate !== undefined) throw usageError(`two sources have the name "${duplicate.name}".`);
    return {
      outFolder: resolvePath(out),
      sources: parsedSources,
      isService: true,
      server: server === undefined ? undefined : serverUrl(server),
      data: data === undefined ? undefined : resolvePath(data),
      bytesPerSecond: parseByteSize(bandwidth, '"bandwidth"'),
      healthAddress: parseHealthAddress(health, '"health"'),
    };
  });
  return parseSettings(
    readText(path),
    settingsSchema,
    fileErrorFactory("USAGE", path, "See docs/files/recordings.md#set-up-a-device."),
  );
}

export function isAddress(source: string): boolean {
  return /^[a-z][a-z0-9+.-]+:\/\//i.test(source);
}

export function isMqttAddress(address: string): boolean {
  return /^mqtts?:/i.test(address);
}
