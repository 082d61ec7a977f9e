/** The chapter in which the visitor sees a deed's thumbprint, block and encrypted copy, and then forges the deed. */
import type { VNode } from "preact";
import type { DeedView, StoredCopy } from "../../chapters/deed-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { ProofChain } from "../parts/proof-chain.tsx";
import { VerdictOutcome, verifyOutputOf } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";
import { useSessionState } from "../parts/use-session-state.ts";

const en = {
  shortTitle: "Forge a deed",
  title: "Verify a deed, then forge it",
  intro:
    "A hash is a number computed from a file. Any edit changes it. The county signed this deed’s hash together with the time, and the result is the deed’s thumbprint.",
  finishedSummary: "Your forgery was caught.",
  verify: { title: "Trace the deed to the blockchain", button: "Verify the deed" },
  change: { title: "Now change the price", button: "Forge and verify", hint: "Verify the deed first." },
  price: "New price in dollars",
  verified: "This is exactly the deed that the county recorder signed.",
  altered: "This file’s hash does not match the thumbprint, so this is not the deed that the recorder signed.",
  chain: "From thumbprint to blockchain",
  storedCopy: "Encrypted copy, off the blockchain",
  storedAs: "The county keeps the deed in its own storage, where it looks like this:",
  downloadIntro: "Or download",
  deedLink: "the deed",
  and: "and",
  proofLink: "its proof, the file that holds the thumbprint",
  dropInstruction: "edit the deed, and drop both files on",
  portalLink: "the portal",
};
const es: typeof en = {
  shortTitle: "Falsifique una escritura",
  title: "Verifique una escritura y falsifíquela",
  intro:
    "Un hash es un número calculado a partir de un archivo. Cualquier edición lo cambia. El condado firmó el hash de esta escritura junto con la hora, y el resultado es la huella de la escritura.",
  finishedSummary: "Su falsificación se detectó.",
  verify: { title: "Siga la escritura hasta la cadena de bloques", button: "Verificar la escritura" },
  change: {
    title: "Ahora cambie el precio",
    button: "Falsificar y verificar",
    hint: "Verifique primero la escritura.",
  },
  price: "Nuevo precio en dólares",
  verified: "Es exactamente la escritura que firmó el registro del condado.",
  altered: "El hash de este archivo no coincide con la huella, así que no es la escritura que firmó el registro.",
  chain: "De la huella a la cadena de bloques",
  storedCopy: "Copia cifrada, fuera de la cadena",
  storedAs: "El condado guarda la escritura en su propio almacenamiento, donde se ve así:",
  downloadIntro: "O descargue",
  deedLink: "la escritura",
  and: "y",
  proofLink: "su prueba, el archivo que contiene la huella",
  dropInstruction: "edite la escritura y suelte ambos archivos en",
  portalLink: "el portal",
};

function Body(): VNode {
  const texts = useTexts({ en, es });
  const [price, setPrice] = useSessionState("deed price", "85000");
  const [shownPrice, setShownPrice] = useSessionState<string | undefined>("deed shown price", undefined);
  const chapter = useChapter<DeedView>("deed", { price: price || "0" });
  const { view, resultsByStep } = chapter;
  const report = verifyOutputOf(resultsByStep["verify"]);
  const forgeryVerdict = verifyOutputOf(resultsByStep["change"])?.verdict;
  useMarkFinished("deed", forgeryVerdict === "altered");

  const renderOutcome = (lines: readonly CommandLineResult[]): VNode => (
    <VerdictOutcome commandResults={lines} verified={texts.verified} altered={texts.altered} />
  );
  function begin(nextPrice: string | undefined, ...outdatedSteps: string[]): void {
    chapter.clearResults(...outdatedSteps); // they are about the earlier file, also if the step fails
    setShownPrice(() => nextPrice);
  }

  const paragraphs = view?.text.split("\n").filter(Boolean) ?? [];
  const titleAndPrice = paragraphs.filter((paragraph, index) => index === 0 || pricePattern.test(paragraph));
  const shownResults = resultsByStep[shownPrice === undefined ? "verify" : "change"];
  const files = shownResults ? [shownPrice === undefined ? "deed.txt" : "changed.txt", "deed.txt.proof"] : [];
  return (
    <>
      <Scene
        illustration={<DeedPreview paragraphs={paragraphs} verdict={report?.verdict} />}
        evidence={
          <>
            <div class="card">
              <p class="card__head">{texts.chain}</p>
              <ProofChain report={report} />
            </div>
            {view?.storedCopy && <StoredCopyCard {...view.storedCopy} />}
          </>
        }
      >
        <Step
          chapter={chapter}
          name="verify"
          {...texts.verify}
          renderOutcome={renderOutcome}
          onRun={() => begin(undefined, "verify", "change")}
        />
      </Scene>
      <Scene
        illustration={<DeedPreview paragraphs={titleAndPrice} price={shownPrice} verdict={forgeryVerdict} />}
        screen={<PortalScreen path="/" files={files} revision={shownResults} />}
      >
        <Step
          chapter={chapter}
          name="change"
          {...texts.change}
          isLocked={resultsByStep["verify"] === undefined}
          renderOutcome={renderOutcome}
          onRun={() => begin(price, "change")}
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
}

function StoredCopyCard({ path, excerpt }: StoredCopy): VNode {
  const texts = useTexts({ en, es });
  return (
    <div class="card stored-copy">
      <p class="card__head">{texts.storedCopy}</p>
      <p>
        {texts.storedAs} <code class="bytes">{excerpt}…</code> <code class="label">{path}</code>
      </p>
    </div>
  );
}

interface DeedPreviewProps {
  /** The title comes first. */
  readonly paragraphs: readonly string[];
  /** The price to show instead of the one in the deed. */
  readonly price?: string | undefined;
  readonly verdict: string | undefined;
}

const pricePattern = /^Price: (.*)/;

function DeedPreview({ paragraphs: [title, ...paragraphs], price, verdict }: DeedPreviewProps): VNode {
  return (
    <div class="paper" lang="en" data-verdict={verdict}>
      <p class="paper__title">{title}</p>
      {paragraphs.map((paragraph) => {
        const [, originalPrice] = pricePattern.exec(paragraph) ?? [];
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
