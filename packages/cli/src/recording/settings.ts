/**
 * The settings of `attestry record`, from its options or a configuration file with several sources
 * (docs/recordings.md).
 */
import { dirname, resolve } from "node:path";
import { type HealthAddress, parseTopics, type SegmentSize } from "@attestry/agent";
import { AttestryError, whereJsonFails } from "@attestry/core";
import type { Form } from "@attestry/core/client";
import { standardInput } from "../files/walk.ts";
import { checkForm, readText, serverUrl } from "../settings/settings.ts";
import { bytesFrom, millisecondsFrom, segmentSize } from "./size.ts";

/** One source, from the options or the file's `sources`. */
export interface SourceSettings {
  readonly name: string;
  /** If undefined, nothing is recorded, and only the backlog of earlier runs is registered. */
  readonly source: string | undefined;
  readonly segment: SegmentSize;
  readonly store: boolean;
  /** Whether each track of a video is signed separately. */
  readonly isApart: boolean;
  /** Polling interval in milliseconds. */
  readonly every: number | undefined;
  readonly headers: Readonly<Record<string, string>> | undefined;
  /** Milliseconds until the next recording starts. If undefined, it starts when the proof file is full. */
  readonly longest: number | undefined;
  /** How many bytes of this source's uploaded recordings to keep on disk. */
  readonly keep: number | undefined;
}

export interface RecorderSettings {
  readonly out: string;
  readonly server: string | undefined;
  readonly data: string | undefined;
  /** Upload limit in bytes per second. */
  readonly bandwidth: number | undefined;
  readonly health: HealthAddress | undefined;
  readonly sources: readonly SourceSettings[];
  /** Whether the recorder runs as a service: a source that fails is tried again, and the others keep running. */
  readonly isService: boolean;
}

const nameForm: Form = {
  pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$",
  description: "1 to 64 letters, digits, dots, dashes and underscores",
};

/** A source's settings as the user typed them. */
export interface TypedSource {
  readonly name: string;
  readonly source?: string | undefined;
  readonly segment?: string | undefined;
  readonly store?: boolean | undefined;
  readonly channels?: boolean | undefined;
  readonly every?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly length?: string | undefined;
  readonly keep?: string | undefined;
}

/**
 * @param option returns a setting's name as the user would type it, for error messages
 * @throws USAGE
 */
export function sourceSettings(typed: TypedSource, option: (name: string) => string): SourceSettings {
  const { name, source, store = false, channels: isApart = false, headers } = typed;
  checkForm(option("name"), name, nameForm);
  const keep = bytesFrom(typed.keep, option("keep"));
  if (keep !== undefined && !store)
    throw wrong(`${option("keep")} requires ${option("store")}: only uploaded recordings are removed.`);
  const longest = millisecondsFrom(typed.length, option("length"), 60, 24 * 3600);
  return { ...{ name, source, store, isApart, headers, keep, longest }, ...pacing(typed, option) };
}

function pacing(
  { source = "", every, segment }: TypedSource,
  option: (name: string) => string,
): Pick<SourceSettings, "every" | "segment"> {
  const topics = parseTopics(source);
  if (isTopic(source) && topics === undefined)
    throw wrong("Name a broker and a topic, such as mqtt://127.0.0.1/bus/+/position.");
  if (every === undefined) {
    const size = segmentSize(segment ?? "2s", option("segment"));
    if (size.pieces === undefined || topics !== undefined) return { every: undefined, segment: size };
    throw wrong(`${option("segment")} counts messages only where the source is an MQTT topic.`);
  }
  if (!/^https?:/i.test(source)) throw wrong(`${option("every")} requires an address that begins with http.`);
  if (segment !== undefined)
    throw wrong(`${option("every")} makes each answer a segment: leave ${option("segment")} out.`);
  const size = millisecondsFrom(every, option("every"), 1, 3600) as number;
  return { every: size, segment: { unit: "seconds", size, pieces: 1 } };
}

function wrong(message: string): AttestryError {
  return new AttestryError("USAGE", message);
}

/** `PORT`, or `HOST:PORT`. @throws USAGE */
export function healthAddress(text: string | undefined, option: string): HealthAddress | undefined {
  if (text === undefined) return undefined;
  const [, host, port] = /^(?:(.+):)?(\d{1,5})$/.exec(text) ?? [];
  if (port === undefined || Number(port) > 65_535)
    throw wrong(`${option} takes a port, or an address like 127.0.0.1:9465, not "${text}".`);
  return { host: host?.replace(/^\[|\]$/g, "") ?? "127.0.0.1", port: Number(port) };
}

/** The members that a configuration file may have, and their types. */
const fileMembers = {
  server: "string",
  data: "string",
  out: "string",
  bandwidth: "string",
  health: "string",
  sources: "object",
};
const sourceMembers = {
  ...{ name: "string", source: "string", segment: "string", store: "boolean", channels: "boolean" },
  ...{ every: "string", headers: "object", length: "string", keep: "string" },
};

/**
 * Reads a configuration file. Paths in it are relative to its folder.
 * @throws USAGE_FILE when it cannot be read, USAGE naming the setting that is wrong
 */
export function readSettings(path: string): RecorderSettings {
  const wrong = (what: string): AttestryError => new AttestryError("USAGE", `${path}: ${what}`, { data: { path } });
  let parsed: unknown;
  try {
    parsed = JSON.parse(readText(path));
  } catch (error) {
    if (error instanceof SyntaxError)
      throw wrong(`invalid JSON${whereJsonFails(error)}. Check for a surplus comma or a missing quotation mark.`);
    throw error;
  }
  const check = (value: unknown, where: string, members: Readonly<Record<string, string>>): Record<string, unknown> => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) throw wrong(`${where} is not an object.`);
    for (const [name, member] of Object.entries(value)) {
      const type = members[name];
      if (type === undefined)
        throw wrong(`${where} has no member "${name}"; allowed members are ${Object.keys(members).join(", ")}.`);
      if (typeof member !== type || member === null)
        throw wrong(`"${name}" of ${where} must be ${type === "boolean" ? "true or false" : `a ${type}`}.`);
    }
    return value as Record<string, unknown>;
  };
  const file = check(parsed, "the file", fileMembers) as Partial<Record<string, string>> & { sources?: unknown };
  const from = (location: string): string => resolve(dirname(path), location);
  const { out, server, data, sources } = file;
  if (out === undefined) throw wrong('"out" is missing: the folder for recordings and their proofs.');
  if (!Array.isArray(sources) || sources.length === 0)
    throw wrong('"sources" is missing: a list like [{ "name": "cam-7", "source": "rtsp://10.0.0.7/main" }].');
  const read = sources.map((value: unknown, at): SourceSettings => {
    const where = `source ${at + 1}`;
    const typed = check(value, where, sourceMembers) as Partial<TypedSource>;
    const { name, source } = typed;
    if (name === undefined || source === undefined) throw wrong(`${where} needs "name" and "source".`);
    if (source === standardInput) throw wrong(`${where}: standard input cannot be a source here.`);
    if (!Object.values(typed.headers ?? {}).every((one) => typeof one === "string"))
      throw wrong(`"headers" of ${where} must be strings.`);
    const location = isAddress(source) ? source : from(source);
    try {
      return sourceSettings({ length: "1h", ...typed, name, source: location }, (member) => `"${member}"`);
    } catch (error) {
      throw wrong(`${where}: ${(error as Error).message}`);
    }
  });
  const twice = read.find(({ name }, at) => read.findIndex((one) => one.name === name) !== at);
  if (twice !== undefined) throw wrong(`two sources have the name "${twice.name}".`);
  try {
    return {
      ...{ out: from(out), sources: read, isService: true },
      server: server === undefined ? undefined : serverUrl(server),
      data: data === undefined ? undefined : from(data),
      bandwidth: bytesFrom(file["bandwidth"], '"bandwidth"'),
      health: healthAddress(file["health"], '"health"'),
    };
  } catch (error) {
    throw wrong((error as Error).message);
  }
}

export function isAddress(source: string): boolean {
  return /^[a-z][a-z0-9+.-]+:\/\//i.test(source);
}

export function isTopic(address: string): boolean {
  return /^mqtts?:/i.test(address);
}
