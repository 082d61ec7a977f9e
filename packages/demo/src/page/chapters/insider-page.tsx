/**
 * The chapter in which the visitor edits an owner in the notary's database. The edit is refused, reported and repaired.
 */
import type { AuditFinding, RegisterRecord } from "@attestry/core/client";
import { describeFinding } from "@attestry/core/internal/audit";
import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { InsiderView } from "../../chapters/insider-chapter.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { LanguageContext, useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { Outcome, UnexpectedOutcome } from "../parts/step-outcome.tsx";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";

const en = {
  shortTitle: "Edit the database",
  title: "Edit the database as an insider",
  intro:
    "You run the county’s database and want a second house. But Attestry checks every row against the signed audit trail.",
  finishedSummary: "Your edit was found and repaired.",
  edit: { title: "Make yourself the owner", button: "Edit the database" },
  ask: { title: "Look up the house", button: "Look up and audit" },
  repair: { title: "Undo the damage", button: "Repair the database" },
  slowRepairHint: "The repair takes a few seconds.",
  backupsQuestion: "Why are backups not enough?",
  backupsAnswer:
    "Backups copy fraudulent edits too, and cannot prove which version is correct. The audit trail can. No insider can rewrite it unnoticed, because a partner agency also signs it.",
  edited: "The database accepted your edit",
  editedDetail: (name: string) => `One SQL statement changed the owner to ${name}.`,
  refused: "Tampering detected",
  refusedDetail: "The row differs from the audit trail, so the server refuses to show or use it. The audit found:",
  shownTitle: "The record is intact",
  owner: (name: string) => `The owner is ${name}.`,
  repaired: "Repaired",
  intact: "Nothing needed repair",
  evidence: "Your edit is kept as evidence:",
  tableCaption: "A live row from the county’s database",
  columns: { record: "Record and address", owner: "Owner" },
  you: "you",
};
const es: typeof en = {
  shortTitle: "Edite la base de datos",
  title: "Edite la base de datos desde dentro",
  intro:
    "Usted administra la base de datos del condado y quiere otra casa. Pero cada fila se coteja con el historial de auditoría firmado.",
  finishedSummary: "Su cambio se detectó y se reparó.",
  edit: { title: "Póngase como titular", button: "Editar la base de datos" },
  ask: { title: "Consulte la casa", button: "Consultar y auditar" },
  repair: { title: "Deshaga el daño", button: "Reparar la base de datos" },
  slowRepairHint: "La reparación tarda unos segundos.",
  backupsQuestion: "¿Por qué no bastan las copias de seguridad?",
  backupsAnswer:
    "Una copia de seguridad guarda un cambio oculto tan fielmente como uno legítimo y, si dos copias difieren, nada dice cuál es la verdadera. El historial de auditoría firmado sí lo dice. Nadie aquí puede reescribirlo sin que se note, porque una agencia asociada también lo firmó.",
  edited: "La base de datos lo aceptó",
  editedDetail: (name) => `Una sentencia SQL puso como titular a ${name}.`,
  refused: "Manipulación detectada",
  refusedDetail:
    "La fila no concuerda con el historial de auditoría, así que no se muestra ni se tramita. La auditoría encuentra:",
  shownTitle: "La inscripción está intacta",
  owner: (name) => `La titularidad es de ${name}.`,
  repaired: "Reparado",
  intact: "No había nada que reparar",
  evidence: "Su cambio se guarda como prueba:",
  tableCaption: "Una fila de la base de datos del condado, tal como está ahora",
  columns: { record: "Título", owner: "Titular" },
  you: "usted",
};

/** What the commands of this chapter print with `--json`. */
type CommandOutput = Partial<RegisterRecord> & {
  readonly findings?: readonly AuditFinding[];
  readonly error?: { readonly code: string };
  readonly ok?: boolean;
  readonly evidence?: string;
};

const outputOf = (line: CommandLineResult | undefined): CommandOutput => line?.value ?? {};

function Body(): VNode {
  const texts = useTexts({ en, es });
  const chapter = useChapter<InsiderView>("insider");
  const { view, resultsByStep } = chapter;
  const repairOutput = outputOf(resultsByStep["repair"]?.[1]);
  useMarkFinished("insider", repairOutput.ok === true && repairOutput.evidence !== undefined);

  const renderEditOutcome = (): VNode => (
    <Outcome tone="caution" title={texts.edited} text={texts.editedDetail(view?.insider ?? "")} />
  );

  function renderLookupOutcome(lines: readonly CommandLineResult[]): VNode {
    const { holders, error } = outputOf(lines[0]);
    const { findings = [] } = outputOf(lines[1]);
    if (holders !== undefined)
      return <Outcome tone="open" title={texts.shownTitle} text={texts.owner(holders[0]?.name ?? "")} />;
    if (error?.code !== "UNAVAILABLE_MISMATCH") return <UnexpectedOutcome commandResults={lines} />;
    return (
      <Outcome tone="bad" title={texts.refused}>
        <p>{texts.refusedDetail}</p>
        {findings.map((finding) => (
          <Finding key={finding.message} finding={finding} />
        ))}
      </Outcome>
    );
  }

  function renderRepairOutcome(lines: readonly CommandLineResult[]): VNode {
    const { ok, evidence } = outputOf(lines[1]);
    const { holders } = outputOf(lines[3]);
    if (ok !== true || holders === undefined) return <UnexpectedOutcome commandResults={lines} />;
    return (
      <Outcome tone="good" title={evidence === undefined ? texts.intact : texts.repaired}>
        <p>
          {texts.owner(holders[0]?.name ?? "")}{" "}
          {evidence && (
            <>
              {texts.evidence} <code>{evidence.split(/[\\/]/).slice(-2).join("/")}</code>
            </>
          )}
        </p>
      </Outcome>
    );
  }

  const row = view && (
    <div class="card database" data-edited={view.isEdited}>
      <p class="database__head">
        <code>registers.db</code> {texts.tableCaption}
      </p>
      <dl>
        <dt>{texts.columns.record}</dt>
        <dd>
          {view.record}, {view.address}
        </dd>
        <dt>{texts.columns.owner}</dt>
        <dd class="database__owner">
          {view.isEdited ? (
            <>
              <del>{view.owner}</del>{" "}
              <ins>
                {view.insider} ({texts.you})
              </ins>
            </>
          ) : (
            (view.stored.name ?? "?")
          )}
        </dd>
      </dl>
    </div>
  );
  const picture = (
    <>
      {row}
      <p class="backups">
        <strong>{texts.backupsQuestion}</strong> {texts.backupsAnswer}
      </p>
    </>
  );
  const lookup = resultsByStep["repair"] ?? resultsByStep["ask"];
  const screen = view && <PortalScreen path={`/registers/land/records/${view.record}`} isForStaff revision={lookup} />;
  return (
    <Scene screen={screen} illustration={picture}>
      <Step
        chapter={chapter}
        name="edit"
        {...texts.edit}
        renderOutcome={renderEditOutcome}
        onRun={() => chapter.clearResults("ask", "repair")}
      />
      <Step
        chapter={chapter}
        name="ask"
        {...texts.ask}
        renderOutcome={renderLookupOutcome}
        onRun={() => chapter.clearResults("repair")}
      />
      <Step chapter={chapter} name="repair" {...texts.repair} renderOutcome={renderRepairOutcome}>
        <p class="step__hint step__hint--above">{texts.slowRepairHint}</p>
      </Step>
    </Scene>
  );
}

/** A finding in the audit's own words: each changed field, with both of its values. */
function Finding({ finding }: { readonly finding: AuditFinding }): VNode {
  const { title, text, differences } = describeFinding(finding, useContext(LanguageContext));
  return (
    <div class="finding">
      <p>
        <strong>{title}</strong>: {differences.map(({ field }) => field).join(", ") || text}
      </p>
      <dl>
        {differences
          .flatMap(({ values }) => values)
          .map((value, index) => (
            <div key={index}>
              <dt>{value.label}</dt>
              <dd>{value.isValue ? <strong>{value.text}</strong> : value.text}</dd>
            </div>
          ))}
      </dl>
    </div>
  );
}

export const insiderPage: ChapterPage = { name: "insider", texts: { en, es }, Body };
