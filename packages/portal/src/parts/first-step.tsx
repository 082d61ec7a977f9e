/** What a page shows while it has nothing to list: what will be here, and how to begin. */
import type { ComponentChildren, VNode } from "preact";

export interface FirstStepProps {
  readonly words: { readonly heading: string; readonly text: string; readonly action: string };
  /** Where the first step is taken. */
  readonly href: string;
  readonly children?: ComponentChildren;
}

export function FirstStep({ words, href, children }: FirstStepProps): VNode {
  return (
    <div class="first-step">
      <p class="first-step__heading">{words.heading}</p>
      <p>{words.text}</p>
      {children}
      <p class="buttons">
        <a class="usa-button" href={href}>
          {words.action}
        </a>
      </p>
    </div>
  );
}
