/**
 * The witness's page for visitors (docs/reference/witnesses.md#the-page-for-visitors). An office's portal links to it with the tree
 * that it has shown, and the visitor's browser compares that tree with the last one that this witness cosigned.
 */

import { encodeHex } from "@attestry/core";
import { escapeMarkup } from "@attestry/core/internal/markup";
import { sendPlainPage, uncheckedSchema } from "@attestry/platform/internal/http";
import type { FastifyReply } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import type { Witness } from "./witness.ts";
import { pageScript } from "./witness-page-script.ts";

const english = {
  title: "Does this witness confirm the record?",
  intro: (name: string) =>
    `This is the witness <code>${name}</code>. A witness remembers an office’s log, so that the office cannot rewrite it unnoticed. ` +
    "Check in your browser’s address bar that this site belongs to an organization other than the office.",
  subject: (origin: string) => `Your link names entry <span data-entry></span> of the log <code>${origin}</code>.`,
  limit:
    "This page has checked the link that you followed. It has not seen your document, and does not know whether the record is still in force.",
  unknownLog: "<strong>Not confirmed.</strong> This witness has not cosigned the log that your link names.",
  outcomes: {
    checking: "Your browser is checking. This needs JavaScript.",
    confirmed:
      "<strong>Confirmed.</strong> The entry is part of the one history of this log that the witness has seen. Your browser has checked that.",
    notYet:
      "<strong>Not confirmed yet.</strong> The log continues the history that the witness has seen, but the witness has not seen this entry. Try again later.",
    different:
      "<strong>Not confirmed.</strong> What the office shows does not match the history that the witness has seen. Do not rely on the record, and tell whoever runs this witness.",
    unanswered:
      "<strong>Not confirmed.</strong> The office has not shown that its log matches the history that the witness has seen. If that stays so, tell whoever runs this witness.",
    badLink:
      "<strong>Not confirmed.</strong> The link is incomplete. Verify the document again, and follow the new link.",
  },
};

const spanish: typeof english = {
  title: "¿Confirma este testigo el documento?",
  intro: (name) =>
    `Este es el testigo <code>${name}</code>. Un testigo recuerda el registro de una oficina, para que esta no pueda reescribirlo sin que se note. ` +
    "Compruebe en la barra de direcciones que este sitio pertenece a una organización distinta de la oficina.",
  subject: (origin) => `Su enlace indica la entrada <span data-entry></span> del registro <code>${origin}</code>.`,
  limit: "Esta página comprobó el enlace que usted siguió. No ha visto su documento, ni sabe si sigue vigente.",
  unknownLog: "<strong>Sin confirmar.</strong> Este testigo no ha firmado el registro que indica su enlace.",
  outcomes: {
    checking: "Su navegador lo está comprobando. Se necesita JavaScript.",
    confirmed:
      "<strong>Confirmado.</strong> La entrada forma parte del único historial de este registro que ha visto el testigo. Su navegador lo comprobó.",
    notYet:
      "<strong>Aún sin confirmar.</strong> El registro continúa el historial que ha visto el testigo, pero este no ha visto esta entrada. Inténtelo más tarde.",
    different:
      "<strong>Sin confirmar.</strong> Lo que muestra la oficina no coincide con el historial que ha visto el testigo. No confíe en el documento, y avise a los responsables de este testigo.",
    unanswered:
      "<strong>Sin confirmar.</strong> La oficina no ha demostrado que su registro coincida con el historial que ha visto el testigo. Si sigue así, avise a los responsables de este testigo.",
    badLink:
      "<strong>Sin confirmar.</strong> El enlace está incompleto. Verifique de nuevo el documento y siga el nuevo enlace.",
  },
};

/** The office may be at any address. Its answer is a proof, which the script checks. */
const script = { text: pageScript, connectSources: "https: http://127.0.0.1:* http://localhost:*" };

export const witnessPageQuery = Type.Object({
  /** The log's origin. With it, the witness's own address answers with this page. */
  log: uncheckedSchema,
  lang: uncheckedSchema,
});

export function sendWitnessPage(
  reply: FastifyReply,
  witness: Pick<Witness, "origins" | "verifierKeys" | "getLatestHead">,
  { log, lang }: Static<typeof witnessPageQuery>,
): FastifyReply {
  const [language, words] = lang === "es" ? ["es", spanish] : ["en", english];
  const heading = `<h1>${words.title}</h1><p>${words.intro(escapeMarkup(witness.verifierKeys[0]?.name ?? ""))}</p>`;
  const origin = witness.origins.find((candidate) => candidate === log);
  const head = origin === undefined ? undefined : witness.getLatestHead(origin);
  reply.header("cache-control", "no-store");
  if (origin === undefined || head === undefined || head.size === 0)
    return sendPlainPage(reply.code(404), words.title, `${heading}<p>${words.unknownLog}</p>`, language);
  const outcomes = Object.entries(words.outcomes).map(
    ([outcome, text]) => `<p data-outcome="${outcome}"${outcome === "checking" ? "" : " hidden"}>${text}</p>`,
  );
  const body = `${heading}<p>${words.subject(escapeMarkup(origin))}</p>
<div role="status" data-size="${head.size}" data-root="${encodeHex(head.rootHash)}">${outcomes.join("")}</div>
<p>${words.limit}</p>`;
  return sendPlainPage(reply, words.title, body, language, script);
}
