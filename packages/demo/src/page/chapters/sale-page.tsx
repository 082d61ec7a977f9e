/** The chapter in which the visitor sells a house, acting as seller, buyer and registrar. */
import type { ApplicationState } from "@attestry/core/client";
import type { VNode } from "preact";
import type { SaleView } from "../../chapters/sale-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { Icon } from "../parts/icon.tsx";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { Outcome, UnexpectedOutcome } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";
import { useSessionState } from "../parts/use-session-state.ts";

const en = {
  loading: "One moment…",
  shortTitle: "Sell a house",
  title: "Sell a house",
  intro:
    "A title is transferred only when the seller, the buyer and the registrar have each signed with their own key. You play all three.",
  finishedSummary: "Three signatures transferred the title.",
  apply: { title: (name: string) => `You are ${name}, the seller`, button: "Apply and sign" },
  accept: { title: (name: string) => `You are ${name}, the buyer`, button: "Sign as the buyer" },
  register: { title: (name: string) => `You are ${name}, the registrar`, button: "Approve the sale" },
  hint: "The seller applies first.",
  waiting: (application: number) => `Application ${application} is waiting`,
  missing: (names: string) => `Still to sign: ${names}.`,
  registered: "Registered",
  sold: (name: string) => `The house now belongs to ${name}. The sale is permanently in the audit trail.`,
  version: (record: string, version: number) => `Title ${record}, version ${version}`,
  owner: "Owner",
  roles: { apply: "Seller", accept: "Buyer", register: "Registrar" },
  signed: "Signed",
  unsigned: "Not signed",
  sellBack: "Sell it back",
  alreadyRunNote: "To try it again:",
};
const es: typeof en = {
  loading: "Un momento…",
  shortTitle: "Venda una casa",
  title: "Venda una casa",
  intro:
    "Un título solo cambia de manos cuando quien vende, quien compra y el registro firman, cada cual con su clave. Sea los tres.",
  finishedSummary: "Tres firmas traspasaron el título.",
  apply: { title: (name) => `Usted es ${name}, que vende`, button: "Solicitar y firmar" },
  accept: { title: (name) => `Usted es ${name}, que compra`, button: "Firmar la compra" },
  register: { title: (name) => `Usted es ${name}, la registradora`, button: "Aprobar la venta" },
  hint: "Primero lo solicita quien vende.",
  waiting: (application) => `La solicitud ${application} está en espera`,
  missing: (names) => `Falta la firma de: ${names}.`,
  registered: "Inscrita",
  sold: (name) => `La casa es ahora de ${name}. La venta queda en el historial de auditoría para siempre.`,
  version: (record, version) => `Título ${record}, versión ${version}`,
  owner: "Titular",
  roles: { apply: "Vende", accept: "Compra", register: "Registra" },
  signed: "Firmado",
  unsigned: "Sin firmar",
  sellBack: "Venderla de vuelta",
  alreadyRunNote: "Para probarlo de nuevo:",
};

const steps = ["apply", "accept", "register"] as const;
const stateOf = (lines: readonly CommandLineResult[] | undefined): Partial<ApplicationState> =>
  lines?.at(-1)?.value ?? {};

function Body(): VNode {
  const texts = useTexts({ en, es });
  const chapter = useChapter<SaleView>("sale");
  const { view, resultsByStep, commands } = chapter;
  const isSold = steps.some((step) => stateOf(resultsByStep[step]).state === "registered");
  useMarkFinished("sale", isSold);
  // After a sale the server's view names the buyer as the next seller. The page keeps showing the parties of the
  // finished sale until the visitor asks for the next one.
  const [viewAtLastStep, setViewAtLastStep] = useSessionState<SaleView | undefined>("sale parties", undefined);
  const saleView = isSold ? viewAtLastStep : view;
  const { seller = "…", buyer = "…", registrar = "…" } = saleView ?? {};
  const names = { apply: seller, accept: buyer, register: registrar };
  const isPending = "accept" in commands || "register" in commands;
  const hasSigned = (step: string): boolean => isSold || (isPending ? !(step in commands) : step in resultsByStep);
  function hintFor(step: string): string {
    if (hasSigned(step)) return texts.signed;
    return step === "apply" ? "" : texts.hint;
  }

  function renderOutcome(lines: readonly CommandLineResult[]): VNode {
    const { state, application = 0, missing = [] } = stateOf(lines);
    if (state === "registered") return <Outcome tone="good" title={texts.registered} text={texts.sold(buyer)} />;
    if (state !== "waiting") return <UnexpectedOutcome commandResults={lines} />;
    const awaitedNames = missing.map(({ as }) => (as === "officer" ? registrar : buyer)).join(", ");
    return <Outcome tone="open" title={texts.waiting(application)} text={texts.missing(awaitedNames)} />;
  }

  const picture = view && (
    <div class="card title">
      <House />
      <div class="title__words">
        <p class="label">{texts.version(view.record, view.version)}</p>
        <p class="title__address">{view.address}</p>
        <p class="label">{texts.owner}</p>
        <p class="title__owner" key={view.version}>
          {view.owners.join(", ")}
        </p>
      </div>
      <ul class="signatures">
        {steps.map((step) => (
          <li key={step} data-signed={hasSigned(step)}>
            <span class="label">{texts.roles[step]}</span>
            <span class="signatures__name">{names[step]}</span>
            <span class="signatures__state">
              {hasSigned(step) && <Icon name="check" size={16} />} {hasSigned(step) ? texts.signed : texts.unsigned}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
  const application = isSold ? undefined : view?.application;
  const path = application === undefined ? `records/${view?.record}` : `applications/${application}`;
  const screen = <PortalScreen path={`/registers/land/${path}`} isForStaff revision={resultsByStep} />;
  if (saleView === undefined) return <p class="aside">{texts.loading}</p>;
  return (
    <>
      <Scene screen={screen} illustration={picture}>
        {steps.map((step) => (
          <Step
            key={step}
            chapter={chapter}
            name={step}
            title={texts[step].title(names[step])}
            button={texts[step].button}
            hint={hintFor(step)}
            isLocked={isSold}
            onRun={() => setViewAtLastStep(() => view)}
            renderOutcome={renderOutcome}
          />
        ))}
      </Scene>
      {isSold && (
        <p class="afterword">
          {texts.alreadyRunNote}{" "}
          <button type="button" class="button button--outline" onClick={() => chapter.clearResults(...steps)}>
            {texts.sellBack}
          </button>
        </p>
      )}
    </>
  );
}

function House(): VNode {
  return (
    <svg class="title__house" viewBox="0 0 200 160" aria-hidden="true">
      <path d="M0 0h200v160H0z" fill="#d9e8f6" />
      <path d="M0 124h200v36H0z" fill="#94bf7f" />
      <path d="M171 96h6v34h-6z" fill="#6b4a2f" />
      <circle cx="174" cy="84" r="21" fill="#4c9153" />
      <path d="M36 72h108v60H36zM116 34h13v26h-13z" fill="#fff" />
      <path d="M24 76 90 28l66 48zM80 94h20v38H80z" fill="#1a4480" />
      <path d="M48 88h20v20H48zM112 88h20v20h-20z" fill="#73b3e7" />
      <path d="M80 132h20l8 28H72z" fill="#e6e2d8" />
    </svg>
  );
}

export const salePage: ChapterPage = { name: "sale", texts: { en, es }, Body };
