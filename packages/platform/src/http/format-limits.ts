/** Sizes and rates in words, for the routes' descriptions. */
import type { RateLimit } from "./rate-limit.ts";

export const formatCount = (count: number): string => count.toLocaleString("en");

/** In the largest unit that states the size exactly. */
export function formatSize(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return `${formatCount(bytes / 2 ** 20)} MiB`;
  return bytes % 1024 === 0 ? `${formatCount(bytes / 1024)} KiB` : `${formatCount(bytes)} bytes`;
}

/** Such as "2 requests a second, with bursts of 200". A slow rate is given per minute. */
export function formatRate({ perSecond, burst }: RateLimit, unit: "request" | "statement"): string {
  const [count, timeUnit] =
    perSecond < 1 ? [formatCount(60 * perSecond), "minute"] : [formatCount(perSecond), "second"];
  return `${count} ${unit}${count === "1" ? "" : "s"} a ${timeUnit}, with bursts of ${formatCount(burst)}`;
}

export function formatByteRate({ perSecond, burst }: RateLimit): string {
  return `${formatSize(perSecond)} a second, with bursts of ${formatSize(burst)}`;
}
