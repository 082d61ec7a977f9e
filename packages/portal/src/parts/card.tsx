/** The design system's card, as an item of a list. Its style is in `style/home.scss`. */
import type { ComponentChildren, VNode } from "preact";

export function Card({ children }: { readonly children: ComponentChildren }): VNode {
  return (
    <li class="usa-card">
      <div class="usa-card__container">
        <div class="usa-card__body">{children}</div>
      </div>
    </li>
  );
}
