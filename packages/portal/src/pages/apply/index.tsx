/** The page `apply`: the ways in which the public asks something of the office's registers. */
import type { VNode } from "preact";
import { hasLand, hasRegisters, staffedRegisters } from "../../office.ts";
import type { PageProps } from "../../page-props.ts";
import { Card } from "../../parts/card.tsx";
import { useOfferedSteps } from "../../use-profiles.ts";
import type { words as en } from "../../words/en/apply.ts";
import { OfferList } from "../registers/get-copy/offer-list.tsx";
import { usePaperOffers } from "../registers/get-copy/use-paper-offers.ts";
import "../../style/home.scss";

export function Page({ words }: PageProps<typeof en>): VNode {
  const ways = [
    { href: "/search", ...(hasLand ? words.changeLand : words.change) },
    ...useOfferedSteps(staffedRegisters),
    { href: "/registers/passkey", ...words.approve },
    { href: "/registers/mine", ...words.mine },
  ];
  const offers = usePaperOffers(words.offers);
  return (
    <div class="home">
      <h1>{words.title}</h1>
      <p class="intro">{staffedRegisters.length > 0 ? words.intro : words.none}</p>
      {hasRegisters() && (
        <>
          <h2>{words.offers.title}</h2>
          <OfferList offers={offers} />
        </>
      )}
      {staffedRegisters.length > 0 && (
        <>
          <h2>{words.otherWays}</h2>
          <ul class="home__cards home__cards--wide">
            {ways.map(({ href, label, hint }) => (
              <Card key={href}>
                <h3>
                  <a href={href}>{label}</a>
                </h3>
                <p>{hint}</p>
              </Card>
            ))}
          </ul>
          <p>
            <a href="/help#apply">{words.help}</a>
          </p>
        </>
      )}
    </div>
  );
}
