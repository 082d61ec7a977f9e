/** The page that a card's link opens: it keeps the card in this browser, so that forms offer the person by name. */
import type { VNode } from "preact";
import type { PageProps } from "../../../page-props.ts";
import { TextField } from "../../../parts/field.tsx";
import { useAction } from "../../../use-action.ts";
import type { ApplicationWords } from "../display-context.ts";
import { shortCode } from "../party-name.tsx";
import { type ContactCard, parseCard } from "./contact-card.ts";
import { useContacts } from "./contacts.ts";
import type { NamingWords } from "./party-picker.tsx";
import "../../../style/registers.scss";
import { SubmitButton } from "../../../parts/button.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";

export function Page({ words }: PageProps<ApplicationWords>): VNode {
  const { card: labels } = words.apply.naming;
  const card = parseCard(location.hash);
  return (
    <div class="registers">
      <h1>{labels.title}</h1>
      {card === undefined ? (
        <p>{labels.brokenLink}</p>
      ) : (
        <SaveCardForm key={location.hash} words={labels} card={card} />
      )}
    </div>
  );
}

function SaveCardForm({ words, card }: { readonly words: NamingWords["card"]; readonly card: ContactCard }): VNode {
  const { cards, save } = useContacts();
  const draft = useDraft(`card of ${card.party}`);
  const { error, run } = useAction(draft);
  const [name, setName] = useDraftState(draft, "name", card.name);
  const isSaved = cards.some((contact) => contact.party === card.party && contact.name === name);
  const submit = (event: Event): void => {
    event.preventDefault();
    void run(async () => save({ party: card.party, name }));
  };
  return (
    <form class="apply" onSubmit={submit}>
      <p>{words.verifyWarning(shortCode(card.party))}</p>
      <TextField id="name" label={words.name} error={error && words.notSaved} value={name} onInput={setName} />
      <div class="buttons">
        <SubmitButton label={words.save} />
      </div>
      <p role="status">{isSaved && words.saved}</p>
      {isSaved && <a href="/registers">{words.findRecord}</a>}
    </form>
  );
}
