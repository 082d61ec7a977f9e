/** An address to be opened on another device: as a QR code, and to be copied or sent. */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { encode } from "uqr";
import { Icon } from "../../parts/icons.tsx";
import { Sending } from "./sending.tsx";
import type { Terms } from "./terms.ts";

export interface HandOverProps {
  readonly words: Terms["handOver"];
  readonly heading: string;
  readonly text: string;
  /** The full address, with its origin. */
  readonly href: string;
}

export function HandOver({ words, heading, text, href }: HandOverProps): VNode {
  return (
    <details class="panel hand-over">
      <summary>
        <h3>{heading}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">
        <p>{text}</p>
        <Qr text={href} label={words.label} />
        <p class="hand-over__link">{href}</p>
        <Sending words={words} copy={words.copy} text={href} />
      </div>
    </details>
  );
}

export function Qr({ text, label }: { readonly text: string; readonly label: string }): VNode {
  const { path, size } = useMemo(() => {
    const { data, size } = encode(text, { ecc: "L", border: 2 });
    const dots = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])));
    return { path: dots.join(""), size };
  }, [text]);
  return (
    <svg
      class="hand-over__code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={label}
      shape-rendering="crispEdges"
    >
      <path d={path} />
    </svg>
  );
}
