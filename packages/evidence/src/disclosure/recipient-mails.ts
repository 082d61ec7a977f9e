/** The mails to a recipient. They name no exhibit and no case, since mail passes through others' hands. */

import { formatTime } from "@attestry/core/internal/format";
import type { PublicMailMessage } from "@attestry/notary/internal/notices";
import type { Disclosure } from "./disclosure-collections.ts";
import { type DisclosureDeps, deriveDisclosureSecret } from "./disclosure-deps.ts";

/** The secret is in the fragment, which browsers do not send: so neither a proxy nor the notary can log it. */
export function disclosureLinkOf(deps: DisclosureDeps, { id, page }: Disclosure): string {
  return `${page}/receive#${id}.${deriveDisclosureSecret(deps, "link", id)}`;
}

export function buildLinkMail(deps: DisclosureDeps, disclosure: Disclosure, to: string): PublicMailMessage {
  const { agencyName, notary } = deps;
  const { recipient, expires_at } = disclosure;
  const language = disclosure.language === "es" ? "es" : "en";
  const link = disclosureLinkOf(deps, disclosure);
  const expiry = formatTime(expires_at, { language, timeZone: notary.timeZone });
  if (language === "es") {
    const instructions = `Al abrir el enlace se le enviará un código a esta dirección. El enlace vence el ${expiry}.`;
    return {
      to,
      language,
      subject: "Le entregaron pruebas",
      paragraphs: [`${agencyName} entrega pruebas a ${recipient}:`, link, instructions],
    };
  }
  const instructions = `When you open the link, a code is sent to this address. The link expires on ${expiry}.`;
  return {
    to,
    language,
    subject: "Evidence was disclosed to you",
    paragraphs: [`${agencyName} has disclosed evidence to ${recipient}:`, link, instructions],
  };
}

export function buildCodeMail({ language }: Disclosure, to: string, code: string): PublicMailMessage {
  return language === "es"
    ? {
        to,
        language,
        subject: "Su código para abrir las pruebas",
        paragraphs: [`Su código es ${code}.`, "Vale diez minutos. No se lo diga a nadie."],
      }
    : {
        to,
        language: "en",
        subject: "Your code to open the evidence",
        paragraphs: [`Your code is ${code}.`, "It works for ten minutes. Do not share it with anyone."],
      };
}
