/** Icons of 24 by 24, in the colour of the text. They add nothing to the text, so screen readers skip them. */
import type { VNode } from "preact";

const shapes = {
  check: "M9.2 16.6 4.9 12.3l-1.5 1.5 5.8 5.8L21 7.8l-1.5-1.5z",
  cross: "m6.4 5-1.4 1.4 5.6 5.6L5 17.6 6.4 19l5.6-5.6 5.6 5.6 1.4-1.4-5.6-5.6L19 6.4 17.6 5 12 10.6z",
  warning: "M12 3 1.5 21h21zm1 15h-2v-2h2zm0-4h-2V9.5h2z",
  info: "M11 10h2.4v9H11zm0-5h2.4v2.6H11z",
  seal: "M12 1 3 5v6.5c0 5.2 3.8 9.9 9 11.5 5.2-1.6 9-6.3 9-11.5V5zm-1.4 15.2-4-4L8 10.8l2.6 2.6 5.6-5.6 1.4 1.4z",
} as const;

export type IconName = "check" | "cross" | "warning" | "info" | "seal";

export function Icon({ name, size = 24 }: { readonly name: IconName; readonly size?: number }): VNode {
  return (
    <svg class="icon" viewBox="0 0 24 24" width={size} height={size} fill="currentColor" aria-hidden="true">
      <path d={shapes[name]} />
    </svg>
  );
}
