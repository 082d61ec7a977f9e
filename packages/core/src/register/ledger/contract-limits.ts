/** How large a register's rules may be on a ledger, whose contract packs each step and entry kind into one word. */
import type { Rules } from "../register-rules.ts";

type Size = readonly [place: string, count: number, maxCount: number];

/** Describes the first part of the rules that the contract has no room for; undefined if all of them fit. */
export function findExceededContractLimit({ states, entries, steps, officials }: Rules): string | undefined {
  const sizes: Size[] = [
    ["states", states.length, 15],
    ["entries", Object.keys(entries).length, 16],
    ["steps", Object.keys(steps).length, 128],
    ["officials", Object.keys(officials).length, 48],
    ...Object.entries(steps).flatMap(([name, { needs, notice }]): Size[] => [
      [`steps.${name}.needs`, needs.length, 8],
      [`steps.${name}.notice`, notice, 65_535],
      ...needs.map((choices, index): Size => [`steps.${name}.needs[${index}]`, choices.length, 2]),
    ]),
  ];
  const [place, count, maxCount] = sizes.find(([, count, maxCount]) => count > maxCount) ?? [];
  return place && `${place}: the contract has room for ${maxCount}, and there are ${count}`;
}
