/** The command lines that do the same as a step, to copy, and what they printed. Folded away at first. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "./language.ts";
import { useTour } from "./tour-client.ts";

const en = { title: "Terminal commands", copy: "Copy", copied: "Copied", printed: "Output" };
const es: typeof en = {
  title: "Comandos de terminal",
  copy: "Copiar",
  copied: "Copiado",
  printed: "Resultado",
};

export interface TerminalProps {
  readonly commands: readonly string[];
  readonly commandResults: readonly CommandLineResult[] | undefined;
}

export function Terminal({ commands, commandResults }: TerminalProps): VNode {
  const texts = useTexts({ en, es });
  const enterCommand = useTour().demoState?.enter ?? "";
  const [copiedText, setCopiedText] = useState<string>();
  const text = `${[enterCommand, ...commands].join("\n")}\n`;
  const copy = (): void =>
    void navigator.clipboard.writeText(text).then(
      () => setCopiedText(text),
      () => {}, // harmless: optional
    );
  return (
    <details class="terminal">
      <summary>{texts.title}</summary>
      <button type="button" class="terminal__copy" onClick={copy} onBlur={() => setCopiedText(undefined)}>
        {copiedText === text ? texts.copied : texts.copy}
      </button>
      <pre class="terminal__commands" translate={false}>
        <Command text={enterCommand} />
        {commands.map((command) => (
          <Command key={command} text={command} />
        ))}
      </pre>
      {commandResults && (
        <details>
          <summary>{texts.printed}</summary>
          <pre lang="en">
            {commandResults.map(({ command, printed }) => `$ ${command}\n${printed}`.trim()).join("\n\n")}
          </pre>
        </details>
      )}
    </details>
  );
}

/** Wraps between words, not at the hyphens of options and file names. */
function Command({ text }: { readonly text: string }): VNode {
  const words = text.split(/( )/).map((word) => (word.includes("-") && word.length < 36 ? <span>{word}</span> : word));
  return (
    <span class="terminal__command">
      {words}
      {"\n"}
    </span>
  );
}
