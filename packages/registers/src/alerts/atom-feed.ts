/** News of a register or a record as an Atom feed (RFC 4287), for feed readers; it names no person. */

import type { RegisterNews } from "@attestry/core/client";
import { escapeMarkup } from "@attestry/core/internal/markup";
import type { TimeStyle } from "@attestry/notary/internal/pdf-text";
import type { Shown } from "../model/viewer.ts";
import { alertMailTexts, describeNews } from "./alert-mail-texts.ts";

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

export function renderAtomFeed(
  { title, origin, selfUrl, pageUrl, nextUrl, news, staleReason }: AtomFeed,
  style: TimeStyle,
): string {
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
    ...news.map((item) => renderEntry(origin, item, style)),
    `</feed>`,
  ];
  return `${lines.join("\n")}\n`;
}

function renderEntry(origin: string, news: RegisterNews, style: TimeStyle): string {
  const { type, register, document, application, reason, time, link } = news;
  const alert = alertMailTexts[style.language].alerts[type === "recorded" ? "document" : type];
  const [change, ...notice] = describeNews(news, style);
  const title = `${alert.subject}. ${change}`;
  const text = [alert.text, ...notice, ...(reason ? [reason] : [])].join(" ");
  return [
    `<entry>`,
    `<title>${escapeMarkup(title)}</title>`,
    `<id>${toTagUri(origin, `/${document?.register ?? register}/${application}/${type}`)}</id>`,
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
