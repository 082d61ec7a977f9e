/** The import's questions: each in words, with its row beside it, and a button for each answer. */

import type { MappingAnswer, MappingQuestion, RefusedRow } from "@attestry/intake";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import type { ImportWords } from "../display-context.ts";
import type { ImportQuestion } from "./worker.ts";

interface ImportQuestionsProps {
  readonly words: ImportWords;
  readonly questions: readonly ImportQuestion[];
  readonly refused: readonly RefusedRow[];
  onAnswer(answer: Pick<MappingAnswer, "mapping">): void;
}

export function ImportQuestions({ words, questions, refused, onAnswer }: ImportQuestionsProps): VNode | null {
  if (questions.length === 0) return null;
  const { questionTexts, answerTexts } = words;
  const formatAnswer = ({ code, names }: MappingAnswer): string => answerTexts[code](names);
  return (
    <section aria-labelledby="questions">
      <h2 id="questions">{words.questions(refused.filter(({ question }) => question !== undefined).length)}</h2>
      {questions.map(({ question, row, cells, otherRowCount }) => (
        <fieldset key={`${question.code} ${question.about}`} class="import__question">
          <legend>{questionTexts[question.code](question.about)}</legend>
          <div>
            <p>{words.questionRow(row, otherRowCount)}</p>
            <dl>
              {cells.map(([column, cell]) => (
                <div key={column}>
                  <dt>{column}</dt>
                  <dd>{cell}</dd>
                </div>
              ))}
            </dl>
          </div>
          <div>
            <div class="buttons">
              {question.answers.map((option) => (
                <Button key={formatAnswer(option)} label={formatAnswer(option)} onClick={() => onAnswer(option)} />
              ))}
            </div>
            {question.code === "names" && (
              <OtherNames words={words} question={question} row={row} onAnswer={onAnswer} />
            )}
          </div>
        </fieldset>
      ))}
    </section>
  );
}

type OtherNamesProps = Pick<ImportQuestionsProps, "words" | "onAnswer"> & {
  readonly question: MappingQuestion;
  readonly row: number;
};

function OtherNames({ words: { otherNames }, question, row, onAnswer }: OtherNamesProps): VNode {
  const [text, setText] = useState("");
  const names = text.split(";").flatMap((name) => name.trim() || []);
  return (
    <>
      <TextField id={`names-${row}`} label={otherNames.label} hint={otherNames.hint} value={text} onInput={setText} />
      <Button
        label={otherNames.submit}
        disabled={names.length === 0}
        onClick={() => onAnswer({ mapping: { names: { [question.about]: names } } })}
      />
    </>
  );
}
