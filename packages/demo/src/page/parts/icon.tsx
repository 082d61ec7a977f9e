/** Icons of 24 by 24, in the colour of the text. They add nothing to the text, so screen readers skip them. */
import type { VNode } from "preact";
import type { DoorName } from "../../stage/office-protocol.ts";

const shapes = {
  check: "M9.2 16.6 4.9 12.3l-1.5 1.5 5.8 5.8L21 7.8l-1.5-1.5z",
  cross: "m6.4 5-1.4 1.4 5.6 5.6L5 17.6 6.4 19l5.6-5.6 5.6 5.6 1.4-1.4-5.6-5.6L19 6.4 17.6 5 12 10.6z",
  warning: "M12 3 1.5 21h21zm1 15h-2v-2h2zm0-4h-2V9.5h2z",
  info: "M11 10h2.4v9H11zm0-5h2.4v2.6H11z",
  seal: "M12 1 3 5v6.5c0 5.2 3.8 9.9 9 11.5 5.2-1.6 9-6.3 9-11.5V5zm-1.4 15.2-4-4L8 10.8l2.6 2.6 5.6-5.6 1.4 1.4z",
  citizen: "M12 3 2 12h3v9h5.5v-6h3v6H19v-9h3z",
  clerk: "M12 2a4 4 0 0 0-2 7.5V13H6a2 2 0 0 0-2 2v3h16v-3a2 2 0 0 0-2-2h-4V9.5A4 4 0 0 0 12 2M5 20h14v2H5z",
  deputy: "M10 3a9 9 0 1 0 11 11A8 8 0 0 1 10 3",
  custodian: "M3 3h18v5H3zm1 6.5V21h16V9.5zm5 2.5v2h6v-2z",
  auditor:
    "M10 2a8 8 0 1 0 4.7 14.5L20.2 22l1.8-1.8-5.5-5.5A8 8 0 0 0 10 2m0 2.5a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11",
} as const;

export type IconName = "check" | "cross" | "warning" | "info" | "seal" | DoorName;

export function Icon({ name, size = 24 }: { readonly name: IconName; readonly size?: number }): VNode {
  return (
    <svg
      class="icon"
      viewBox="0 0 24 24"
      width={size}
      height={size}
      fill="currentColor"
      fill-rule="evenodd"
      aria-hidden="true"
    >
      <path d={shapes[name]} />
    </svg>
  );
}
