/** The ways to change a call's answers. Well-formed values come from its twin: the same call about something else. */
import { isDeepStrictEqual } from "node:util";
import type { Json } from "../program.ts";
import type { Exchange } from "./proxy.ts";

export interface Change {
  readonly name: string;
  /** Returns the body to serve. */
  apply(exchange: Exchange): Buffer;
}

type Path = readonly string[];

/** It clears the screen, reverses the text, and begins a line of its own. */
export const hostileText = "\x1b[2J\u009b\u202e\r\nFORGED";

/** The status has many figures, and nearly every call reads it through the same function. */
const usedStatusMembers = ["origin", "verifierKeys", "receiptKey", "treeSize", "operator", "timeZone"];

export function parseBody({ headers, body }: Exchange): Json {
  return /json/.test(headers["content-type"] ?? "") && body.length > 0 ? JSON.parse(body.toString()) : undefined;
}

/** Changes the JSON answers of the routes that match. */
export function editAnswers(name: string, route: RegExp, edit: (answer: Json) => unknown): Change {
  return {
    name,
    apply(exchange) {
      if (!route.test(exchange.route)) return exchange.body;
      const answer = parseBody(exchange);
      edit(answer);
      return Buffer.from(JSON.stringify(answer));
    },
  };
}

/** Each answer is genuine, and they fit together, but they are about something else. */
export function swapAll(twin: readonly Exchange[]): Change {
  return {
    name: "all answers are the twin's",
    apply: ({ route, body }) => twin.find((one) => one.route === route)?.body ?? body,
  };
}

export function listChanges(own: readonly Exchange[], twin: readonly Exchange[], hasWholeStatus: boolean): Change[] {
  return own.flatMap((exchange) => {
    const { route, body } = exchange;
    const other = twin.find((one) => one.route === route && !one.body.equals(body));
    const changes: Change[] = [];
    const add = (name: string, apply: Change["apply"]): void =>
      void changes.push({ name: `${route}: ${name}`, apply: (one) => (one.route === route ? apply(one) : one.body) });
    if (body.length === 0) return [];
    add("is cut short", (one) => one.body.subarray(0, one.body.length >> 1));
    if (other !== undefined) add("is the twin's", () => other.body);
    const [answer, otherAnswer] = [parseBody(exchange), other && parseBody(other)];
    if (answer === undefined)
      for (const share of [0.1, 0.5, 0.9]) add(`has a wrong bit at ${share}`, (one) => flipBit(one.body, share));
    const isShortened = route.startsWith("GET /v1/status ") && !hasWholeStatus;
    for (const path of listPaths(answer)) {
      if (isShortened && !usedStatusMembers.includes(path[0] ?? "")) continue;
      const member = path.join(".");
      const set = (name: string, change: (value: Json) => Json): void =>
        add(`${member} ${name}`, (one) => encodeWith(parseBody(one), path, change));
      const [value, otherValue] = [readAt(answer, path), readAt(otherAnswer, path)];
      set("is missing", () => undefined);
      set("is hostile text", () => hostileText);
      set(typeof value === "object" ? "is null" : "is slightly different", alter);
      if (otherValue === undefined || isDeepStrictEqual(value, otherValue)) continue;
      set("is the twin's", () => otherValue);
      add(`all but ${member} is the twin's`, (one) =>
        encodeWith(otherAnswer, path, () => readAt(parseBody(one), path)),
      );
    }
    return changes;
  });
}

/** Of a list, only the first and the last item. */
function listPaths(value: Json): Path[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.keys(value)
    .filter((_, index) => !Array.isArray(value) || index === 0 || index === value.length - 1)
    .flatMap((name) => [[name], ...listPaths(value[name]).map((rest) => [name, ...rest])]);
}

function readAt(value: Json, path: Path): Json {
  return path.reduce((parent, name) => parent?.[name], value);
}

function encodeWith(answer: Json, path: Path, change: (value: Json) => Json): Buffer {
  const copy = structuredClone(answer);
  const [parent = {}, name = ""] = [readAt(copy, path.slice(0, -1)), path.at(-1)];
  parent[name] = change(parent[name]);
  if (Array.isArray(parent) && parent[Number(name)] === undefined) parent.splice(Number(name), 1);
  return Buffer.from(JSON.stringify(copy));
}

/** The new character fits hexadecimal, base32, base64 and dates. */
function alter(value: Json): Json {
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (typeof value !== "string") return null;
  const middle = value.length >> 1;
  return value.slice(0, middle) + (value[middle] === "2" ? "3" : "2") + value.slice(middle + 1);
}

function flipBit(body: Buffer, share: number): Buffer {
  const position = Math.floor(body.length * share);
  return Buffer.from(body.with(position, (body[position] ?? 0) ^ 1));
}
