/**
 * The chapter on guarding an agency's database: a row is edited, the guard raises an alarm, the alarm is acknowledged,
 * and the row's earlier values are proved.
 */
import type { VNode } from "preact";
import type { GuardView } from "../../chapters/guard-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { Outcome, UnexpectedOutcome } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";

const en = {
  shortTitle: "Guard a database",
  title: "Guard an existing database (preview)",
  intro:
    "The tax assessor keeps using an old system. A program called a guard reads that system’s database and reports every row that changes.",
  finishedSummary: "You proved the row’s original value.",
  begin: { title: "Set a rule: no value may change", button: "Scan the table" },
  edit: { title: "Lower a friend’s taxes", button: "Edit a row and scan" },
  acknowledge: { title: "Respond as the officer on duty", button: "Acknowledge the alarm" },
  prove: { title: "Prove the original value", button: "Create a proof" },
  hint: "Scan the table first.",
  scanned: (rows: number) => `${rows} rows signed`,
  scannedDetail: "The audit trail holds one signature for the whole table. It holds none of the table’s values.",
  alarm: "Alarm: a row changed",
  alarmDetail: (key: string, columns: string) =>
    `Account ${key} changed in the column “${columns}”. The staff on duty are notified.`,
  acknowledged: "Acknowledged",
  acknowledgedDetail: "The audit trail now records who reviewed the alarm, when, and the reason given.",
  noAlarm: "No alarm is open",
  verified: "Verified",
  verifiedDetail: (key: string, value: string) =>
    `At the first scan, account ${key} had the value ${value}. The proof hides the owner and the address, and it was verified offline.`,
  saveProofLink: "Save the proof and drop it on the portal’s home page",
  tableCaption: "Live rows from the assessor’s database",
  columns: { account: "Account", owner: "Owner", value: "Value" },
};
const es: typeof en = {
  shortTitle: "Vigile una base de datos",
  title: "Vigile una base de datos existente (preliminar)",
  intro:
    "El viejo sistema del tasador queda como está. Un vigilante solo lee sus tablas, y señala cada fila que cambia.",
  finishedSummary: "Usted probó cómo era la fila.",
  begin: { title: "Fije una regla: ningún valor puede cambiar", button: "Revisar la tabla" },
  edit: { title: "Bájele los impuestos a una amiga", button: "Editar una fila y revisar" },
  acknowledge: { title: "Ahora sea quien está de guardia", button: "Dar la alarma por atendida" },
  prove: { title: "Pruebe el valor original", button: "Crear una prueba" },
  hint: "Revise primero la tabla.",
  scanned: (rows) => `${rows} filas, firmadas`,
  scannedDetail: "El historial de auditoría tiene una firma de toda la tabla, y ninguno de sus valores.",
  alarm: "Alarma: una fila cambió",
  alarmDetail: (key, columns) => `La cuenta ${key} cambió en la columna “${columns}”. Se avisa al personal de guardia.`,
  acknowledged: "Atendida",
  acknowledgedDetail: "El historial de auditoría tiene ahora quién la examinó, cuándo, y el motivo.",
  noAlarm: "No hay ninguna alarma abierta",
  verified: "Verificado",
  verifiedDetail: (key, value) =>
    `En la primera revisión, la cuenta ${key} tenía el valor ${value}. La prueba oculta titular y dirección, y se comprueba sin conexión.`,
  saveProofLink: "Guarde la prueba, y suéltela en la portada del portal",
  tableCaption: "La base de datos del tasador, tal como está ahora",
  columns: { account: "Cuenta", owner: "Titular", value: "Valor" },
};

/** What the commands of this chapter print with `--json`. */
interface CommandOutput {
  readonly rows?: number;
  readonly alarms?: readonly { readonly key: string | null; readonly columns: readonly string[] }[];
  readonly acknowledged?: object;
  readonly verdict?: string;
  readonly row?: { readonly values: Readonly<Record<string, string>> };
}

const outputOf = (lines: readonly CommandLineResult[] | undefined): CommandOutput => lines?.at(-1)?.value ?? {};
const formatDollars = (value: number | string | undefined): string => `$${Number(value).toLocaleString("en-US")}`;

function Body(): VNode {
  const texts = useTexts({ en, es });
  const chapter = useChapter<GuardView>("guard");
  const { view, resultsByStep } = chapter;
  useMarkFinished("guard", outputOf(resultsByStep["prove"]).verdict === "verified");

  function renderScanOutcome(lines: readonly CommandLineResult[]): VNode {
    const { rows, alarms = [] } = outputOf(lines);
    const [alarm] = alarms;
    if (rows === undefined || alarm?.key === null) return <UnexpectedOutcome commandResults={lines} />;
    return (
      <Outcome
        tone={alarm ? "bad" : "good"}
        title={alarm ? texts.alarm : texts.scanned(rows)}
        text={alarm ? texts.alarmDetail(alarm.key, alarm.columns.join(", ")) : texts.scannedDetail}
      />
    );
  }

  function renderAcknowledgeOutcome(lines: readonly CommandLineResult[]): VNode {
    if (lines.at(-1)?.code !== 0) return <UnexpectedOutcome commandResults={lines} />;
    if (outputOf(lines).acknowledged === undefined) return <Outcome tone="open" title={texts.noAlarm} />;
    return <Outcome tone="good" title={texts.acknowledged} text={texts.acknowledgedDetail} />;
  }

  function renderProveOutcome(lines: readonly CommandLineResult[]): VNode {
    const { row } = outputOf(lines);
    if (row === undefined || lines.some(({ code }) => code !== 0)) return <UnexpectedOutcome commandResults={lines} />;
    return (
      <Outcome tone="good" title={texts.verified}>
        <p>
          {texts.verifiedDetail(row.values["account"] ?? "", formatDollars(row.values["value"]))}{" "}
          <a href="/tour/api/files/row.json" download>
            {texts.saveProofLink}
          </a>
        </p>
      </Outcome>
    );
  }

  const isEdited = (row: GuardView["rows"][number]): boolean =>
    row.account === view?.account && row.value !== view.value;
  const picture = view && (
    <div class="card database" data-edited={view.rows.some(isEdited)}>
      <p class="database__head">
        <code>assessor.db</code> {texts.tableCaption}
      </p>
      <table class="assessments">
        <thead>
          <tr>
            {Object.values(texts.columns).map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {view.rows.map((row) => (
            <tr key={row.account}>
              <td>{row.account}</td>
              <td>{row.owner}</td>
              <td>
                {isEdited(row) ? (
                  <>
                    <del>{formatDollars(view.value)}</del> <ins>{formatDollars(row.value)}</ins>
                  </>
                ) : (
                  formatDollars(row.value)
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
  const { hint } = texts;
  // The county has another guard, which comes first unless this one has an alarm.
  const screen = <PortalScreen path="/guards" isForStaff scrollTo='[data-guard="assessor"]' revision={resultsByStep} />;
  return (
    <Scene screen={screen} illustration={picture}>
      <Step chapter={chapter} name="begin" {...texts.begin} renderOutcome={renderScanOutcome} />
      <Step
        chapter={chapter}
        name="edit"
        {...texts.edit}
        hint={hint}
        renderOutcome={renderScanOutcome}
        onRun={() => chapter.clearResults("acknowledge")}
      />
      <Step
        chapter={chapter}
        name="acknowledge"
        {...texts.acknowledge}
        hint={hint}
        renderOutcome={renderAcknowledgeOutcome}
      />
      <Step chapter={chapter} name="prove" {...texts.prove} hint={hint} renderOutcome={renderProveOutcome} />
    </Scene>
  );
}

export const guardPage: ChapterPage = { name: "guard", texts: { en, es }, Body };
