/** A status as one sentence, a symbol and a color, so that users need not rely on any one of them. */
import type { ComponentChildren, Ref, VNode } from "preact";
import { Icon, type IconName } from "../../parts/icons.tsx";

export type NoticeTone = "good" | "bad" | "caution" | "open";

const icons: Readonly<Record<NoticeTone, IconName>> = {
  good: "check",
  bad: "cross",
  caution: "replaced",
  open: "info",
};

export interface NoticeProps {
  readonly tone: NoticeTone;
  readonly heading: string;
  /** Default: that of the tone. */
  readonly icon?: IconName;
  /** A ref to the heading, so that the caller can focus it after an action. */
  readonly headingRef?: Ref<HTMLHeadingElement>;
  readonly children?: ComponentChildren;
}

export function Notice({ tone, heading, icon = icons[tone], headingRef, children }: NoticeProps): VNode {
  return (
    <section class={`verdict verdict--${tone}`}>
      <div class="verdict__symbol">
        <Icon name={icon} size={40} />
      </div>
      <div class="verdict__words">
        <h2 tabIndex={-1} {...(headingRef && { ref: headingRef })}>
          {heading}
        </h2>
        {children}
      </div>
    </section>
  );
}
