/** "Get a certificate or copy": asks which paper, and leads to that register's page. */
import type { VNode } from "preact";
import { officeRegisters } from "../../../office.ts";
import type { PageProps } from "../../../page-props.ts";
import { AgencyContact } from "../../../parts/agency-contact.tsx";
import type { words as en } from "../../../words/en/paper-offers.ts";
import { OfferList } from "./offer-list.tsx";
import { usePaperOffers } from "./use-paper-offers.ts";

export function Page({ words }: PageProps<typeof en>): VNode {
  const offers = usePaperOffers(words);
  return (
    <div>
      <h1>{words.title}</h1>
      <p class="intro">{words.which}</p>
      {offers === undefined && <p role="status">{words.loading}</p>}
      <OfferList offers={offers} />
      {offers !== undefined && offers.length < officeRegisters.length && <p role="alert">{words.incomplete}</p>}
      <h2>{words.other.heading}</h2>
      <p>{words.other.text}</p>
      <AgencyContact />
    </div>
  );
}
