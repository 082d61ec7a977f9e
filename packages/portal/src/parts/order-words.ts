/** Puts an order's standing into words. Both languages are small, and are loaded only with an order. */
import type { OrderStatus, Standing } from "@attestry/core/client";
import { useShell } from "../shell.ts";
import { words as en } from "../words/en/order-standing.ts";
import { words as es } from "../words/es/order-standing.ts";
import { formatIsoDate } from "./time.tsx";
import type { Headline } from "./verdict-headline.ts";

export type OrderWords = typeof en;
type FormatDay = (day: string) => string;

export function useOrderWords(): { readonly words: OrderWords; readonly formatDay: FormatDay } {
  const { language } = useShell();
  return { words: language === "es" ? es : en, formatDay: (day) => formatIsoDate(day, language) ?? day };
}

export function orderHeadlineOf(words: OrderWords, standing: Standing, formatDay: FormatDay): Headline {
  if (standing.state === "unknown" && standing.cause === "pending")
    return { title: words.pending, sentence: words.pendingText };
  if (standing.state === "unknown" && standing.cause === "review")
    return { title: words.review, sentence: words.reviewText };
  if (standing.state === "unknown" || standing.state === "disputed")
    return { title: words.unconfirmed, sentence: words.unconfirmedText };
  const lastDay = standing.lastDay && formatDay(standing.lastDay);
  if (standing.state === "in_force")
    return lastDay
      ? { title: words.until(lastDay), sentence: words.throughTheDay }
      : { title: words.inForce, sentence: words.noLastDay };
  if (standing.isMistake) return { title: words.mistake, sentence: words.mistakeText };
  const day = standing.order?.endedOn && formatDay(standing.order.endedOn);
  switch (standing.reason) {
    case "expired":
      return { title: words.expired, sentence: lastDay ? words.lastDay(lastDay) : words.endedText };
    case "suspended":
      return { title: words.stayed, sentence: words.stayedText(day) };
    case "vacated":
      return { title: words.vacated(day), sentence: words.endedText };
    default:
      return { title: words.ended(day), sentence: words.endedText };
  }
}

/** Whether the order was served, and what the court has changed since the paper. */
export function orderNotesOf(words: OrderWords, order: OrderStatus, formatDay: FormatDay): string[] {
  const { service, servedOn, extendedOn, amendedOn, reinstatedOn, correctedOn } = order;
  const served = words.served(servedOn && formatDay(servedOn));
  const services = { none: words.notServed, served, served_before_change: `${served} ${words.changeNotServed}` };
  return [
    services[service],
    ...(reinstatedOn === undefined ? [] : [words.reinstated(formatDay(reinstatedOn))]),
    ...(extendedOn === undefined ? [] : [words.extended(formatDay(extendedOn))]),
    ...(amendedOn === undefined ? [] : [words.amended(formatDay(amendedOn))]),
    ...(correctedOn === undefined ? [] : [words.corrected(formatDay(correctedOn))]),
  ];
}
