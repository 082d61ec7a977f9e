/** The frame of a chapter, and one of its steps: a button, its result, and the equivalent commands. */
import type { ComponentChildren, VNode } from "preact";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { Icon } from "./icon.tsx";
import { type Dictionary, useTexts } from "./language.ts";
import { Outcome } from "./step-outcome.tsx";
import { Terminal } from "./terminal.tsx";
import { ApiError, useTour } from "./tour-client.ts";
import type { ChapterController } from "./use-chapter.ts";

export interface ChapterTexts {
  /** For the list of chapters. */
  readonly shortTitle: string;
  readonly title: string;
  readonly intro: string;
  /** What the finished chapter has shown, in one line. It stands below the title while the chapter is folded. */
  readonly finishedSummary: string;
}

/** A chapter of the tour, as the page sees it. `name` matches the chapter's server-side code in `src/chapters/`. */
export interface ChapterPage {
  readonly name: string;
  readonly texts: Dictionary<ChapterTexts>;
  Body(): VNode;
}

export interface SceneProps {
  /** The portal's page, which shows what each step has done. */
  readonly screen?: ComponentChildren;
  /** Shown instead of a screen. On a phone it follows the steps that fill it in. */
  readonly evidence?: ComponentChildren;
  /** What the visitor works on, such as the deed or the database. */
  readonly illustration: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Scene({ screen, evidence, illustration, children }: SceneProps): VNode {
  return (
    <div class="scene">
      <div class="scene__picture">{illustration}</div>
      {screen && <div class="scene__screen">{screen}</div>}
      <ol class="scene__steps">{children}</ol>
      {evidence && <div class="scene__screen">{evidence}</div>}
    </div>
  );
}

const en = {
  working: "Working…",
  failed: "That did not work",
  demoUnreachable: "The demo is not responding. Start it again in your terminal.",
  stopped: "Start the server first.",
};
const es: typeof en = {
  working: "Un momento…",
  failed: "No funcionó",
  demoUnreachable: "La demo no responde. Iníciela de nuevo en su terminal.",
  stopped: "Inicie primero el servidor.",
};

export interface StepProps {
  readonly chapter: ChapterController;
  readonly name: string;
  readonly title: string;
  readonly button: string;
  /** Why the step cannot be taken yet, if that is the case. */
  readonly hint?: ComponentChildren;
  /** If set, a stopped notary is not the reason. */
  readonly needsNoNotary?: boolean;
  /** If set, the step cannot be taken, and its earlier result stays visible. */
  readonly isLocked?: boolean;
  /** Called when the button is pressed. */
  onRun?(): void;
  renderOutcome(lines: readonly CommandLineResult[]): ComponentChildren;
  /** The step's input fields. */
  readonly children?: ComponentChildren;
}

export function Step({
  chapter,
  name,
  title,
  button,
  hint,
  needsNoNotary,
  isLocked,
  onRun,
  renderOutcome,
  children,
}: StepProps): VNode {
  const texts = useTexts({ en, es });
  const isStopped = useTour().demoState?.isRunning === false;
  const commandResults = chapter.resultsByStep[name];
  const plannedCommands = isLocked ? undefined : chapter.commands[name];
  const commands = plannedCommands ?? commandResults?.map(({ command }) => command);
  const isRunning = chapter.runningStep === name;
  const canRun = plannedCommands !== undefined && !chapter.isBusy;
  const error = chapter.failure?.step === name ? chapter.failure.error : undefined;
  const handleSubmit = (event: Event): void => {
    event.preventDefault();
    if (!canRun) return;
    onRun?.();
    void chapter.runStep(name);
  };
  return (
    <li class={commandResults ? "step step--done" : "step"} data-step={name}>
      <span class="step__mark">{commandResults && <Icon name="check" size={18} />}</span>
      <h3>{title}</h3>
      <form onSubmit={handleSubmit}>
        {children}
        {/* Not `disabled`, which would take the focus away. */}
        <button
          type="submit"
          class={commandResults ? "button button--outline" : "button"}
          aria-disabled={!canRun}
          aria-busy={isRunning}
        >
          {isRunning ? texts.working : button}
        </button>
        {commands === undefined && <span class="step__hint">{isStopped && !needsNoNotary ? texts.stopped : hint}</span>}
      </form>
      <div aria-live="polite">
        {error === undefined ? (
          commandResults && !isRunning && renderOutcome(commandResults)
        ) : (
          <Outcome tone="caution" title={texts.failed} isFailure>
            {error instanceof ApiError ? <p lang="en">{error.message}</p> : <p>{texts.demoUnreachable}</p>}
          </Outcome>
        )}
      </div>
      {commands && <Terminal commands={commands} commandResults={commandResults} />}
    </li>
  );
}
