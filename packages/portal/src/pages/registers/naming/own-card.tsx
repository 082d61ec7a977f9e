/** On a person's own page: their card, to pass on, and the cards of others that they keep. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { HashText } from "../../../parts/hash-text.tsx";
import { ShareLink } from "../../../parts/share-link.tsx";
import { shortCode } from "../party-name.tsx";
import { type ContactCard, cardPath, encodeCard } from "./contact-card.ts";
import { useContacts } from "./contacts.ts";
import type { NamingWords } from "./party-picker.tsx";

export function OwnCard({ words, card }: { readonly words: NamingWords; readonly card: ContactCard }): VNode {
  const { ownCard: labels } = words;
  const [name, setName] = useState(card.name);
  const href = `${location.origin}${cardPath}#${encodeCard({ party: card.party, name })}`;
  return (
    <>
      <p>{labels.intro(shortCode(card.party))}</p>
      <details class="naming__paste">
        <summary>{labels.show}</summary>
        <TextField
          id={`card-${card.party}`}
          autocomplete="name"
          label={labels.name}
          hint={labels.nameHint}
          value={name}
          onInput={setName}
        />
        <ShareLink words={words.share} href={href} copyLabel={labels.copy} isAddressCollapsed />
      </details>
      <details class="naming__paste">
        <summary>{labels.code}</summary>
        <p class="own-passkey__code">
          <HashText hex={card.party} />
        </p>
      </details>
    </>
  );
}

export function SavedCards({ words: { savedCards, unnamed } }: { readonly words: NamingWords }): VNode | null {
  const { cards, remove } = useContacts();
  if (cards.length === 0) return null;
  return (
    <section aria-labelledby="cards">
      <h2 id="cards">{savedCards.heading}</h2>
      <ul>
        {cards.map(({ party, name }) => (
          <li key={party}>
            <bdi>{name ? `${name} (${shortCode(party)})` : unnamed(shortCode(party))}</bdi>{" "}
            <Button variant="unstyled" onClick={() => remove(party)}>
              {savedCards.remove}
              <span class="usa-sr-only"> {name}</span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
