/** News of a register or a record as an Atom feed (RFC 4287), for feed readers; it contains no personal data. */

import type { RegisterNews } from "@attestry/core/client";
import { escapeMarkup } from "@attestry/core/internal/markup";
import type { Shown } from "../model/viewer.ts";

export interface AtomFeed {
  /** "Land register: record 4711" */
  readonly title: string;
  /** The log's name, which never changes: ids are derived from it. */
  readonly origin: string;
  /** The feed's own URL, and that of the corresponding page. */
  readonly selfUrl: string;
  readonly pageUrl: string;
  /** Older news (RFC 5005 §3). */
  readonly nextUrl?: string | undefined;
  /** The newest first. */
  readonly news: readonly Shown<RegisterNews>[];
  /** Why the notary may lack events. */
  readonly staleReason?: string | undefined;
}

const eventLabels: Readonly<Record<RegisterNews["type"], string>> = {
  lodged: "applied for",
  registered: "registered",
  refused: "refused or withdrawn",
};

export function renderAtomFeed({ title, origin, selfUrl, pageUrl, nextUrl, news, staleReason }: AtomFeed): string {
  const [newest] = news;
  const lines = [
    `<?xml version="1.0" encoding="utf-8"?>`,
    `<feed xmlns="http://www.w3.org/2005/Atom">`,
    `<title>${escapeMarkup(title)}</title>`,
    ...(staleReason === undefined
      ? []
      : [`<subtitle>This may be out of date. ${escapeMarkup(staleReason)}</subtitle>`]),
    `<id>${toTagUri(origin, new URL(selfUrl).pathname)}</id>`,
    `<updated>${newest?.time ?? "1970-01-01T00:00:00Z"}</updated>`,
    `<author><name>${escapeMarkup(origin)}</name></author>`,
    `<link rel="self" type="application/atom+xml" href="${escapeMarkup(selfUrl)}"/>`,
    `<link rel="alternate" type="text/html" href="${escapeMarkup(pageUrl)}"/>`,
    ...(nextUrl === undefined
      ? []
      : [`<link rel="next" type="application/atom+xml" href="${escapeMarkup(nextUrl)}"/>`]),
    ...news.map((item) => renderEntry(origin, item)),
    `</feed>`,
  ];
  return `${lines.join("\n")}\n`;
}

function renderEntry(
  origin: string,
  { type, register, record, application, step, reason, time, link }: RegisterNews,
): string {
  const title = `${record}: ${step} ${eventLabels[type]}`;
  const text =
    type === "lodged"
      ? `Somebody has applied for the step "${step}" on record ${record}. If it affects you and you did not expect it, object now.`
      : `Application ${application} for the step "${step}" on record ${record} was ${type}${reason ? `: ${reason}` : "."}`;
  return [
    `<entry>`,
    `<title>${escapeMarkup(title)}</title>`,
    `<id>${toTagUri(origin, `/${register}/${application}/${type}`)}</id>`,
    `<updated>${time}</updated>`,
    `<link rel="alternate" type="text/html" href="${escapeMarkup(link)}"/>`,
    `<summary>${escapeMarkup(text)}</summary>`,
    `</entry>`,
  ].join("\n");
}

/** A tag URI (RFC 4151): the same wherever the notary is reached. */
function toTagUri(origin: string, path: string): string {
  const [host = "localhost", ...rest] = origin.split("/");
  return escapeMarkup(`tag:${host},2026:${encodeURI([...rest, path.replace(/^\//, "")].join("/"))}`);
}
