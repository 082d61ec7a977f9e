/** The chapter in which the visitor follows a proof to its witness and its block, then verifies it offline. */
import type { Check } from "@attestry/core";
import type { ComponentChildren, VNode } from "preact";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { Icon } from "../parts/icon.tsx";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import {
  Outcome,
  UnexpectedOutcome,
  VerdictOutcome,
  type VerifyOutput,
  verifyOutputOf,
} from "../parts/step-outcome.tsx";
import { useTour } from "../parts/tour-client.ts";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";

const en = {
  shortTitle: "Stop the server",
  title: "Follow a proof, then stop the server",
  intro: "A proof file carries its own evidence. It still verifies when the office that made it is gone.",
  finishedSummary: "The proof held without the server.",
  follow: { title: "Follow the deed’s proof", button: "Follow the proof" },
  stop: { title: "Do without the server", button: "Stop it and verify" },
  start: { title: "Open the office again", button: "Start the server" },
  isRunning: "It is running.",
  followed: "Each link that passed was computed just now, starting from the deed’s own bytes.",
  offline: "The server did not answer. The deed, its proof and the county’s published keys were enough.",
  altered: "The file files/deed.txt was changed.",
  running: "The server is running again",
  server: { running: "The county’s server is running", stopped: "The county’s server is stopped" },
  links: {
    content: "The deed",
    signature: "Its signature",
    inclusion: "The county’s audit trail",
    witnesses: "The neighboring office",
    anchors: "The ledger",
  },
  content: "Nothing in it has changed.",
  signature: "The county’s recorder signed it.",
  entry: (index: number) => `It is registration ${index}, and none can be removed.`,
  witness: "Juniper County signed the same audit trail.",
  block: (block: unknown) => `It is anchored in block ${block} of an Ethereum chain.`,
  chainNotQueried: "The chain itself was not asked.",
  noBlock: "The proof has no block yet. Follow it while the chain runs.",
  status: { pass: "Passed", fail: "Failed", unknown: "Not checked" },
  portalLink: "See this registration in the portal",
  caveat:
    "Juniper County is invented. Here its system and the chain run on your computer. In real use, others run them.",
};
const es: typeof en = {
  shortTitle: "Detenga el servidor",
  title: "Siga una prueba y detenga el servidor",
  intro: "Un archivo de prueba lleva su propia evidencia. Se verifica aunque la oficina que lo emitió ya no exista.",
  finishedSummary: "La prueba valió sin el servidor.",
  follow: { title: "Siga la prueba de la escritura", button: "Seguir la prueba" },
  stop: { title: "Prescinda del servidor", button: "Detenerlo y verificar" },
  start: { title: "Vuelva a abrir la oficina", button: "Iniciar el servidor" },
  isRunning: "Está en marcha.",
  followed: "Cada eslabón superado se acaba de calcular, empezando por los bytes de la escritura.",
  offline: "El servidor no respondió. Bastaron la escritura, su prueba y las claves que publica el condado.",
  altered: "El archivo files/deed.txt se cambió.",
  running: "El servidor vuelve a estar en marcha",
  server: { running: "El servidor del condado está en marcha", stopped: "El servidor del condado está detenido" },
  links: {
    content: "La escritura",
    signature: "Su firma",
    inclusion: "El historial de auditoría",
    witnesses: "La oficina vecina",
    anchors: "La cadena de bloques",
  },
  content: "Nada en ella ha cambiado.",
  signature: "La firmó el registro del condado.",
  entry: (index) => `Es la entrada ${index}, y no se puede quitar ninguna.`,
  witness: "El condado de Juniper firmó el mismo historial.",
  block: (block) => `Está anclada en el bloque ${block} de una cadena Ethereum.`,
  chainNotQueried: "No se consultó a la propia cadena.",
  noBlock: "La prueba aún no tiene bloque. Sígala con la cadena en marcha.",
  status: { pass: "Superada", fail: "Fallida", unknown: "Sin comprobar" },
  portalLink: "Ver esta entrada en el portal",
  caveat: "Juniper es un condado inventado. Su sistema y la cadena funcionan aquí. En un uso real los operan otros.",
};

function Body(): VNode {
  const texts = useTexts({ en, es });
  const chapter = useChapter("offline");
  const { resultsByStep, clearResults } = chapter;
  const isStopped = useTour().demoState?.isRunning === false;
  const offlineReport = verifyOutputOf(resultsByStep["stop"]);
  useMarkFinished("offline", offlineReport?.verdict === "verified");
  const report = offlineReport ?? verifyOutputOf(resultsByStep["follow"]);
  const renderFollowOutcome = (lines: readonly CommandLineResult[]): VNode => (
    <VerdictOutcome commandResults={lines} verified={texts.followed} altered={texts.altered} />
  );
  // The step's second command contacts the notary, so it must fail while the notary is stopped.
  const renderStopOutcome = (lines: readonly CommandLineResult[]): VNode =>
    lines[1]?.code === 0 ? (
      <UnexpectedOutcome commandResults={lines} />
    ) : (
      <VerdictOutcome commandResults={lines} verified={texts.offline} altered={texts.altered} />
    );
  const picture = (
    <>
      <div class="card chain">
        <p class="chain__server" data-stopped={isStopped}>
          {isStopped ? texts.server.stopped : texts.server.running}
        </p>
        <ProofChain report={report} />
      </div>
      <p class="aside">
        {texts.caveat}{" "}
        {report?.entry && !isStopped && (
          <a href={`/entry/${report.entry.index}`} target="portal">
            {texts.portalLink}
          </a>
        )}
      </p>
    </>
  );
  // The page was loaded before the server stopped, and checks the proof in the browser.
  const shownResults = resultsByStep["stop"] ?? resultsByStep["follow"];
  const files = shownResults ? ["deed.txt", "deed.txt.proof"] : [];
  return (
    <Scene screen={<PortalScreen path="/" files={files} revision={shownResults} />} illustration={picture}>
      <Step
        chapter={chapter}
        name="follow"
        {...texts.follow}
        renderOutcome={renderFollowOutcome}
        onRun={() => clearResults("stop", "start")}
      />
      <Step
        chapter={chapter}
        name="stop"
        {...texts.stop}
        renderOutcome={renderStopOutcome}
        onRun={() => clearResults("start")}
      />
      <Step
        chapter={chapter}
        name="start"
        {...texts.start}
        hint={texts.isRunning}
        renderOutcome={() => <Outcome tone="open" title={texts.running} />}
      />
    </Scene>
  );
}

const icons = { pass: "check", fail: "cross", unknown: "info" } as const;

function ProofChain({ report }: { readonly report: VerifyOutput | undefined }): VNode {
  const texts = useTexts({ en, es });
  const checkOf = (name: string): Check | undefined => report?.checks.find((check) => check.name === name);
  const anchor = checkOf("anchors");
  const block = anchor?.facts?.["block"];
  const details: Readonly<Record<keyof typeof en.links, ComponentChildren>> = {
    content: checkOf("content")?.status === "pass" && texts.content,
    signature: checkOf("signature")?.status === "pass" && texts.signature,
    inclusion: report?.entry && texts.entry(report.entry.index),
    witnesses: checkOf("witnesses")?.status === "pass" && texts.witness,
    anchors:
      report &&
      (block === undefined
        ? texts.noBlock
        : `${texts.block(block)} ${anchor?.status === "pass" ? "" : texts.chainNotQueried}`),
  };
  return (
    <ol>
      {(Object.keys(details) as (keyof typeof details)[]).map((name) => {
        const status = report && (checkOf(name)?.status ?? "unknown");
        return (
          <li key={name} data-link={name} data-status={status}>
            <span class="chain__mark">{status && <Icon name={icons[status]} size={20} />}</span>
            <p class="chain__name">
              {texts.links[name]} {status && <span class="chain__status">{texts.status[status]}</span>}
            </p>
            <p>{details[name]}</p>
          </li>
        );
      })}
    </ol>
  );
}

export const offlinePage: ChapterPage = { name: "offline", texts: { en, es }, Body };
