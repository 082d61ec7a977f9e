/** Links to the page of each paper. */
import type { VNode } from "preact";
import type { PaperOffer } from "./paper-offers.ts";
import "../../../style/paper-offers.scss";

export function OfferList({ offers = [] }: { readonly offers: readonly PaperOffer[] | undefined }): VNode {
  return (
    <ul class="paper-offers">
      {offers.map(({ href, label }) => (
        <li key={href}>
          <a href={href}>{label}</a>
        </li>
      ))}
    </ul>
  );
}
