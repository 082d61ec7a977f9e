/** Says how old a mirror's copy of the log is. */
import { secondsPerDay } from "../../text/units.ts";

const units = [
  ["day", secondsPerDay],
  ["hour", 3600],
  ["minute", 60],
] as const;

/** @param asOf whole seconds since 1970 */
export function describeMirrorAge(asOf: number): string {
  const age = Math.max(0, Math.floor(Date.now() / 1000) - asOf);
  const [unit, unitSeconds] = units.find(([, seconds]) => age >= 2 * seconds) ?? ["second", 1];
  const number = Math.floor(age / unitSeconds);
  const time = new Date(asOf * 1000).toISOString().replace("T", " ").replace(".000Z", " UTC");
  return `The mirror is ${number} ${unit}${number === 1 ? "" : "s"} old: it knows of nothing after ${time}.`;
}
