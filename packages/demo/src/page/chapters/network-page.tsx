/**
 * The chapter in which the visitor plans a ledger network of several agencies, writes its files for Azure Government,
 * and runs it if geth is installed.
 */

import type { VNode } from "preact";
import type { NetworkView } from "../../chapters/network-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { Outcome, UnexpectedOutcome } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";
import { useSessionState } from "../parts/use-session-state.ts";

const en = {
  shortTitle: "Share a blockchain",
  title: "Share a blockchain with other agencies",
  intro:
    "So far, the county runs its blockchain alone. If several agencies run it together, no single agency can rewrite it. Plan such a network, and see which outages it would survive on Azure.",
  finishedSummary: "You planned a shared blockchain.",
  plan: { title: "Choose agencies and regions", button: "Create the plan" },
  files: { title: "Generate deployment templates for Azure Government", button: "Generate the files" },
  run: { title: "Run the network on this computer", button: "Start, check and stop" },
  members: "Agencies",
  regions: "Regions",
  planFirst: "Create a plan first.",
  empty: "No plan yet",
  spareNodes: (count: number) =>
    count === 0
      ? "The network stops if any node fails"
      : `The network can lose ${count} ${count === 1 ? "node" : "nodes"}`,
  region: { survives: "It also survives the loss of any region.", stops: "It stops if its largest region fails." },
  filesWritten: (count: number) => (count === 0 ? "The files are up to date" : `${count} files written`),
  preview:
    "Each agency has its own folder in azure/. These templates for Besu (an Ethereum node) are a preview. Nothing was deployed.",
  nodesRan: (count: number) => `${count} ${count === 1 ? "node" : "nodes"} produced blocks`,
  stopped: "These real geth nodes are now stopped again.",
  install: "This step needs geth, an Ethereum node that the demo does not download. To install geth, run",
  blockReached: (height: number) => `reached block ${height}`,
  caveat: "All keys are in the demo’s folder. In real use, each agency creates its own keys.",
};
const es: typeof en = {
  shortTitle: "Comparta una cadena",
  title: "Cree una cadena con otras agencias",
  intro:
    "El condado ancla sus huellas en una cadena de bloques que opera él solo. Ninguna agencia puede reescribir una que operan varias. Planifíquela y vea qué fallas resistiría en Azure.",
  finishedSummary: "Usted planificó una cadena común.",
  plan: { title: "Elija agencias y regiones", button: "Crear el plan" },
  files: { title: "Genere las plantillas para Azure Government", button: "Generar los archivos" },
  run: { title: "Ejecútela en esta computadora", button: "Iniciar, comprobar y detener" },
  members: "Agencias",
  regions: "Regiones",
  planFirst: "Cree primero un plan.",
  empty: "Aún no hay plan",
  spareNodes: (count) =>
    count === 0 ? "No puede perder ningún nodo" : `Puede perder ${count} ${count === 1 ? "nodo" : "nodos"}`,
  region: {
    survives: "También resiste la pérdida de cualquier región.",
    stops: "Se detiene si pierde su mayor región.",
  },
  filesWritten: (count) => (count === 0 ? "Los archivos están al día" : `${count} archivos escritos`),
  preview:
    "Cada agencia tiene su carpeta en azure/. Estas plantillas para Besu (un nodo de Ethereum) son preliminares. No se desplegó nada.",
  nodesRan: (count) => `${count} ${count === 1 ? "nodo creó" : "nodos crearon"} bloques`,
  stopped: "Eran nodos reales de geth. Ya están detenidos.",
  install: "Este paso necesita geth, un nodo de Ethereum que la demo no descarga. Para obtenerlo, ejecute",
  blockReached: (height) => `llegó al bloque ${height}`,
  caveat: "Todas las claves están en la carpeta de la demo. En un uso real, cada agencia crea las suyas.",
};

interface PlannedNode {
  readonly name: string;
  readonly region: string;
}

/** The members of `attestry network new --json` that the tour shows. */
interface PlanOutput {
  readonly plan: { readonly members: readonly { readonly nodes: readonly PlannedNode[] }[] };
  readonly spareNodes: number;
  readonly survivesRegion?: boolean;
}

/** The members of `attestry network status --json` that the tour shows. */
interface NetworkStatusOutput {
  readonly nodes: readonly { readonly name: string; readonly height: number }[];
}

/** The `--json` output of a command, if it succeeded. */
const resultOf = <Value,>(line: CommandLineResult | undefined): Value | undefined =>
  line?.code === 0 ? (line.value as Value) : undefined;

function Body(): VNode {
  const texts = useTexts({ en, es });
  const [choice, setChoice] = useSessionState("network choice", { members: "3", regions: "3" });
  const chapter = useChapter<NetworkView>("network", choice);
  const { resultsByStep, clearResults } = chapter;
  const planOutput = resultOf<PlanOutput>(resultsByStep["plan"]?.at(-1));
  const filesOutput = resultOf<{ readonly written: readonly string[] }>(resultsByStep["files"]?.at(-1));
  const statusOutput = resultOf<NetworkStatusOutput>(resultsByStep["run"]?.[1]);
  useMarkFinished("network", filesOutput !== undefined || statusOutput !== undefined);

  const renderPlanOutcome = (lines: readonly CommandLineResult[]): VNode =>
    planOutput === undefined ? (
      <UnexpectedOutcome commandResults={lines} />
    ) : (
      <Outcome
        tone={planOutput.survivesRegion === true ? "good" : "caution"}
        title={texts.spareNodes(planOutput.spareNodes)}
        text={planOutput.survivesRegion === true ? texts.region.survives : texts.region.stops}
      />
    );
  const renderFilesOutcome = (lines: readonly CommandLineResult[]): VNode =>
    filesOutput === undefined ? (
      <UnexpectedOutcome commandResults={lines} />
    ) : (
      <Outcome tone="open" title={texts.filesWritten(filesOutput.written.length)} text={texts.preview} />
    );
  const renderRunOutcome = (lines: readonly CommandLineResult[]): VNode => {
    if (statusOutput === undefined || lines.at(-1)?.code !== 0) return <UnexpectedOutcome commandResults={lines} />;
    return <Outcome tone="good" title={texts.nodesRan(statusOutput.nodes.length)} text={texts.stopped} />;
  };
  const install = chapter.view?.install;
  const runHint =
    install === undefined ? (
      texts.planFirst
    ) : (
      <>
        {texts.install} <code>{install}</code>
      </>
    );
  const renderField = (name: keyof typeof choice, max: number): VNode => (
    <label class="field">
      {texts[name]}
      <select
        value={choice[name]}
        onChange={({ currentTarget: { value } }) => setChoice((previous) => ({ ...previous, [name]: value }))}
      >
        {Array.from({ length: max }, (_, index) => String(index + 1)).map((count) => (
          <option key={count}>{count}</option>
        ))}
      </select>
    </label>
  );
  const picture = (
    <>
      <Regions nodes={planOutput?.plan.members.flatMap(({ nodes }) => nodes) ?? []} status={statusOutput} />
      <p class="aside">{texts.caveat}</p>
    </>
  );
  return (
    <Scene screen={<PortalScreen path="/status" scrollTo="#ledgers" />} illustration={picture}>
      <Step
        chapter={chapter}
        name="plan"
        {...texts.plan}
        renderOutcome={renderPlanOutcome}
        onRun={() => clearResults("files", "run")}
      >
        {renderField("members", 6)}
        {renderField("regions", 3)}
      </Step>
      <Step
        chapter={chapter}
        name="files"
        {...texts.files}
        needsNoNotary
        hint={texts.planFirst}
        renderOutcome={renderFilesOutcome}
      />
      <Step chapter={chapter} name="run" {...texts.run} needsNoNotary hint={runHint} renderOutcome={renderRunOutcome} />
    </Scene>
  );
}

function Regions({
  nodes,
  status,
}: {
  readonly nodes: readonly PlannedNode[];
  readonly status: NetworkStatusOutput | undefined;
}): VNode {
  const texts = useTexts({ en, es });
  const heights = new Map(status?.nodes.map(({ name, height }) => [name, texts.blockReached(height)]));
  return (
    <div class="card regions">
      {nodes.length === 0 && <p>{texts.empty}</p>}
      {[...new Set(nodes.map(({ region }) => region))].map((region) => (
        <div key={region} class="region">
          <code>{region}</code>
          <ol>
            {nodes
              .filter((node) => node.region === region)
              .map(({ name }) => (
                <li key={name}>
                  <strong>{name}</strong> {heights.get(name)}
                </li>
              ))}
          </ol>
        </div>
      ))}
    </div>
  );
}

export const networkPage: ChapterPage = { name: "network", texts: { en, es }, Body };
