/** The chapter in which the visitor verifies a deed, changes its price, and verifies it again. */
import type { VNode } from "preact";
import type { DeedView } from "../../chapters/deed-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { VerdictOutcome, verifyOutputOf } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";
import { useSessionState } from "../parts/use-session-state.ts";

const en = {
  shortTitle: "Forge a deed",
  title: "Verify a deed, then forge it",
  intro: "The county has certified this deed. Change one digit, and anybody can tell.",
  finishedSummary: "Your forgery was caught.",
  verify: { title: "Check the deed as it is", button: "Verify the deed" },
  change: { title: "Change its price", button: "Forge and verify" },
  price: "New price in dollars",
  verified: "This is exactly what the county’s recorder signed.",
  altered: "This is not what the recorder signed.",
  downloadIntro: "With your own hands: download",
  deedLink: "the deed",
  and: "and",
  proofLink: "its proof",
  dropInstruction: "edit the deed, and drop both on",
  portalLink: "the portal",
};
const es: typeof en = {
  shortTitle: "Falsifique una escritura",
  title: "Verifique una escritura y falsifíquela",
  intro: "El condado certificó esta escritura. Cambie una cifra y cualquiera lo notará.",
  finishedSummary: "Su falsificación se detectó.",
  verify: { title: "Compruebe la escritura tal como está", button: "Verificar la escritura" },
  change: { title: "Cambie su precio", button: "Falsificar y verificar" },
  price: "Nuevo precio en dólares",
  verified: "Es exactamente lo que firmó el registro del condado.",
  altered: "No es lo que firmó el registro.",
  downloadIntro: "Con sus propias manos: descargue",
  deedLink: "la escritura",
  and: "y",
  proofLink: "su prueba",
  dropInstruction: "edite la escritura y suelte ambas en",
  portalLink: "el portal",
};

function Body(): VNode {
  const texts = useTexts({ en, es });
  const [price, setPrice] = useSessionState("deed price", "85000");
  const [shownPrice, setShownPrice] = useSessionState<string | undefined>("deed shown price", undefined);
  const chapter = useChapter<DeedView>("deed", { price: price || "0" });
  const { view, resultsByStep } = chapter;
  useMarkFinished("deed", verifyOutputOf(resultsByStep["change"])?.verdict === "altered");
  const renderOutcome = (lines: readonly CommandLineResult[]): VNode => (
    <VerdictOutcome commandResults={lines} verified={texts.verified} altered={texts.altered} />
  );
  function begin(step: string, nextPrice: string | undefined): void {
    chapter.clearResults(step); // they are about the earlier file, also if the step fails
    setShownPrice(() => nextPrice);
  }
  const shownResults = resultsByStep[shownPrice === undefined ? "verify" : "change"];
  const files = shownResults ? [shownPrice === undefined ? "deed.txt" : "changed.txt", "deed.txt.proof"] : [];
  const picture = (
    <>
      <DeedPreview text={view?.text ?? ""} price={shownPrice} verdict={verifyOutputOf(shownResults)?.verdict} />
      <p class="aside">
        {texts.downloadIntro}{" "}
        <a href="/tour/api/files/deed.txt" download>
          {texts.deedLink}
        </a>{" "}
        {texts.and}{" "}
        <a href="/tour/api/files/deed.txt.proof" download>
          {texts.proofLink}
        </a>
        , {texts.dropInstruction}{" "}
        <a href="/" target="portal">
          {texts.portalLink}
        </a>
        .
      </p>
    </>
  );
  return (
    <Scene screen={<PortalScreen path="/" files={files} revision={shownResults} />} illustration={picture}>
      <Step
        chapter={chapter}
        name="verify"
        {...texts.verify}
        renderOutcome={renderOutcome}
        onRun={() => begin("verify", undefined)}
      />
      <Step
        chapter={chapter}
        name="change"
        {...texts.change}
        renderOutcome={renderOutcome}
        onRun={() => begin("change", price)}
      >
        <label class="field">
          {texts.price}
          <input
            inputMode="numeric"
            pattern="[0-9]{1,9}"
            maxLength={9}
            required
            value={price}
            onInput={({ currentTarget }) => setPrice(() => currentTarget.value.replace(/\D/g, ""))}
          />
        </label>
      </Step>
    </Scene>
  );
}

interface DeedPreviewProps {
  readonly text: string;
  /** The price to show instead of the one in the deed. */
  readonly price: string | undefined;
  readonly verdict: string | undefined;
}

function DeedPreview({ text, price, verdict }: DeedPreviewProps): VNode {
  const [title, ...paragraphs] = text.split("\n").filter(Boolean);
  return (
    <div class="paper" lang="en" data-verdict={verdict}>
      <p class="paper__title">{title}</p>
      {paragraphs.map((paragraph) => {
        const [, originalPrice] = /^Price: (.*)/.exec(paragraph) ?? [];
        const displayedPrice = price === undefined ? originalPrice : `$${Number(price).toLocaleString("en-US")}`;
        if (originalPrice === undefined) return <p key={paragraph}>{paragraph}</p>;
        return (
          <p key={paragraph} class="paper__price">
            Price:{" "}
            {displayedPrice === originalPrice ? (
              originalPrice
            ) : (
              <>
                <del>{originalPrice}</del> <ins>{displayedPrice}</ins>
              </>
            )}
          </p>
        );
      })}
    </div>
  );
}

export const deedPage: ChapterPage = { name: "deed", texts: { en, es }, Body };
