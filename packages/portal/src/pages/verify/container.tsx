/** The result for a mail or ZIP archive without a proof of its own: a verdict for each document in it. */
import type { Ref, VNode } from "preact";
import { Icon } from "../../parts/icons.tsx";
import { useShell } from "../../shell.ts";
import type { JudgedDocument } from "./contents.ts";
import type { VerifyWords } from "./context.ts";
import { headlineOf } from "./headline.ts";

export interface ContainerProps {
  readonly words: VerifyWords;
  readonly name: string;
  readonly documents: readonly JudgedDocument[];
  /** Receives the focus. */
  readonly heading: Ref<HTMLHeadingElement>;
  /** Shows one document's whole result. */
  onOpen(files: readonly File[]): void;
}

export function containerTitle(words: VerifyWords, documents: readonly JudgedDocument[]): string {
  return words.container.title(
    documents.filter(({ answer }) => answer?.outcome === "verified").length,
    documents.length,
  );
}

export function Container({ words, name, documents, heading, onOpen }: ContainerProps): VNode {
  const { language } = useShell();
  return (
    <section class="contents">
      <h2 ref={heading} tabIndex={-1}>
        {containerTitle(words, documents)}
      </h2>
      <p>{words.container.text(name)}</p>
      <ul>
        {documents.map(({ name: path, files, answer }, at) => (
          <li key={`${at} ${path}`} data-outcome={answer?.outcome}>
            <Icon name={answer?.outcome === "verified" ? "check" : "warning"} />
            <p>
              <strong>
                {answer === undefined ? words.container.missing : headlineOf(words, answer, language).title}
              </strong>
              <bdi>{path}</bdi>
            </p>
            {answer !== undefined && (
              <button type="button" class="usa-button usa-button--unstyled" onClick={() => onOpen(files)}>
                {words.container.open} <span class="usa-sr-only">({path})</span>
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
