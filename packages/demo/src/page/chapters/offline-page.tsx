/** The chapter in which the visitor verifies a deed, stops the server, and verifies the deed offline. */
import type { VNode } from "preact";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { ProofChain } from "../parts/proof-chain.tsx";
import { Outcome, UnexpectedOutcome, VerdictOutcome, verifyOutputOf } from "../parts/step-outcome.tsx";
import { useTour } from "../parts/tour-client.ts";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";

const en = {
  shortTitle: "Verify offline",
  title: "Verify a deed without the server",
  intro:
    "A proof file contains its own evidence. You can verify the deed even if the agency that issued it no longer exists.",
  finishedSummary: "The deed verified without the server.",
  follow: { title: "Verify while the server is running", button: "Verify online" },
  stop: { title: "Stop the server and verify again", button: "Stop and verify" },
  start: { title: "Start the server again", button: "Start the server" },
  isRunning: "The server is running.",
  followed: "These checks ran just now, on the deed itself.",
  offline: "The server was stopped. The check needed only the deed, its proof and the county’s published keys.",
  altered: "The file files/deed.txt was changed.",
  running: "The server is running again",
  server: { running: "The county’s server is running", stopped: "The county’s server is stopped" },
  portalLink: "See this registration in the portal",
  caveat:
    "In this demo, the invented Juniper County and the blockchain run on your computer. In real use, other agencies run them.",
};
const es: typeof en = {
  shortTitle: "Detenga el servidor",
  title: "Verifique una escritura sin el servidor",
  intro: "Un archivo de prueba lleva su propia evidencia. Se verifica aunque la agencia que lo emitió ya no exista.",
  finishedSummary: "La prueba valió sin el servidor.",
  follow: { title: "Verifique con el servidor en marcha", button: "Verificar en línea" },
  stop: { title: "Detenga el servidor y verifique de nuevo", button: "Detenerlo y verificar" },
  start: { title: "Vuelva a iniciar el servidor", button: "Iniciar el servidor" },
  isRunning: "Está en marcha.",
  followed: "Estas comprobaciones se acaban de hacer, con la escritura misma.",
  offline: "El servidor no respondió. Bastaron la escritura, su prueba y las claves que publica el condado.",
  altered: "El archivo files/deed.txt se cambió.",
  running: "El servidor vuelve a estar en marcha",
  server: { running: "El servidor del condado está en marcha", stopped: "El servidor del condado está detenido" },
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
      <div class="card">
        <p class="card__head chain__server" data-stopped={isStopped}>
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

export const offlinePage: ChapterPage = { name: "offline", texts: { en, es }, Body };
