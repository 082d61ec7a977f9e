/** The five checks that lead from the deed's bytes to its block, with the values that `attestry verify` reported. */
import type { Check } from "@attestry/core";
import { localeOf } from "@attestry/core/internal/format";
import type { ComponentChildren, VNode } from "preact";
import { useContext } from "preact/hooks";
import { Icon } from "./icon.tsx";
import { LanguageContext, useTexts } from "./language.ts";
import type { VerifyOutput } from "./step-outcome.tsx";
import { useTour } from "./tour-client.ts";

const en = {
  links: {
    content: "Thumbprint: hash",
    signature: "Thumbprint: signature and time",
    inclusion: "Audit trail",
    witnesses: "Partner agency",
    anchors: "Blockchain",
  },
  signature: (signer: string, time: string) => `${signer} signed this hash on ${time}.`,
  entry: (index: number) => `The thumbprint is registration ${index} in the county’s audit trail.`,
  witness: "Juniper County also signed the audit trail.",
  block: (block: unknown) => `Block ${block}`,
  anchor: "of the demo’s Ethereum blockchain holds a hash of the audit trail, which covers this thumbprint.",
  chainNotQueried: "The proof names this block, but the check did not contact the blockchain.",
  noBlock: "The proof has no block yet. Verify again in a few seconds, with the server running.",
  status: { pass: "Passed", fail: "Failed", unknown: "Not checked" },
};
const es: typeof en = {
  links: {
    content: "Huella: hash",
    signature: "Huella: firma y hora",
    inclusion: "Historial de auditoría",
    witnesses: "Agencia asociada",
    anchors: "Cadena de bloques",
  },
  signature: (signer, time) => `Este hash se firmó el ${time}, con la clave de ${signer}.`,
  entry: (index) => `La huella es la entrada ${index} del historial de auditoría del condado.`,
  witness: "El condado de Juniper también firmó el historial.",
  block: (block) => `El bloque ${block}`,
  anchor: "de la cadena Ethereum de la demo contiene un hash del historial, que abarca esta huella.",
  chainNotQueried: "La prueba indica este bloque, pero la comprobación no consultó la cadena.",
  noBlock: "La prueba aún no tiene bloque. Verifique de nuevo en unos segundos, con el servidor en marcha.",
  status: { pass: "Superada", fail: "Fallida", unknown: "Sin comprobar" },
};

const icons = { pass: "check", fail: "cross", unknown: "info" } as const;

export function ProofChain({ report }: { readonly report: VerifyOutput | undefined }): VNode {
  const texts = useTexts({ en, es });
  const locale = localeOf(useContext(LanguageContext));
  const timeZone = useTour().demoState?.timeZone;
  const formatTime = (time: string): string =>
    new Date(time).toLocaleString(locale, { dateStyle: "long", timeStyle: "long", timeZone });

  const checkOf = (name: string): Check | undefined => report?.checks.find((check) => check.name === name);
  const statement = checkOf("signature")?.status === "pass" ? report?.statement : undefined;
  const details: Readonly<Record<keyof typeof en.links, ComponentChildren>> = {
    content: statement && <code class="bytes">{statement.hash}</code>,
    signature: statement && texts.signature(statement.issuer, formatTime(statement.issuedAt)),
    inclusion: report?.entry && texts.entry(report.entry.index),
    witnesses: checkOf("witnesses")?.status === "pass" && texts.witness,
    anchors: report && <Anchor check={checkOf("anchors")} />,
  };

  return (
    <ol class="chain">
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

function Anchor({ check }: { readonly check: Check | undefined }): VNode {
  const texts = useTexts({ en, es });
  const block = check?.facts?.["block"];
  if (block === undefined) return <>{texts.noBlock}</>;
  return (
    <>
      <strong class="chain__block">{texts.block(block)}</strong> {texts.anchor}{" "}
      {check?.status === "unknown" && texts.chainNotQueried}
    </>
  );
}
