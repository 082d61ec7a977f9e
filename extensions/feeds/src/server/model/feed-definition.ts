/** What an administrator sets up, and the officers approve: where a feed's exports come from, and how they are read. */
import { hash } from "node:crypto";
import type { FeedSettings } from "@attestry/core/client";
import { type FeedMapping, parseFeedMapping } from "@attestry/intake/feed";

export interface FeedDefinition extends Omit<FeedSettings, "mapping"> {
  readonly name: string;
  readonly mapping: FeedMapping;
  /** The SHA-256 of all the rest, by which it is approved. */
  readonly hash: string;
}

/** An export is missing after this many hours: a night and half a day. */
export const defaultOverdueHours = 36;

function withSortedMembers(_name: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** @throws MALFORMED_REQUEST */
export function parseFeedDefinition(name: string, settings: FeedSettings): FeedDefinition {
  const content = { ...settings, name, mapping: parseFeedMapping(settings.mapping) };
  return { ...content, hash: hash("sha256", JSON.stringify(content, withSortedMembers)) };
}

export const toSettings = ({ name: _name, hash: _hash, ...settings }: FeedDefinition): FeedSettings => settings;
