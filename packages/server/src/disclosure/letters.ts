/** The mails to a recipient. They name no exhibit and no case, since mail passes through others' hands. */
import { spellTime } from "../documents/words.ts";
import type { Letter } from "../notices/channels.ts";
import type { Disclosure } from "./collections.ts";
import { type DisclosingParts, secretFor } from "./context.ts";

/** The secret is in the fragment, which browsers do not send: so neither a proxy nor the notary can log it. */
export function linkOf(parts: DisclosingParts, { id, page }: Disclosure): string {
  return `${page}/receive#${id}.${secretFor(parts, "link", id)}`;
}

export function linkLetter(parts: DisclosingParts, disclosure: Disclosure, to: string): Letter {
  const [{ agency, notary }, { recipient, expires_at }] = [parts, disclosure];
  const language = disclosure.language === "es" ? "es" : "en";
  const [link, end] = [linkOf(parts, disclosure), spellTime(expires_at, { language, timeZone: notary.timeZone })];
  if (language === "es") {
    const how = `Al abrir el enlace se le enviará un código a esta dirección. El enlace vence el ${end}.`;
    return {
      to,
      subject: "Le han entregado pruebas",
      paragraphs: [`${agency} entrega pruebas a ${recipient}:`, link, how],
    };
  }
  const how = `When you open the link, a code is sent to this address. The link expires on ${end}.`;
  return {
    to,
    subject: "Evidence was disclosed to you",
    paragraphs: [`${agency} discloses evidence to ${recipient}:`, link, how],
  };
}

export function codeLetter({ language }: Disclosure, to: string, code: string): Letter {
  return language === "es"
    ? { to, subject: "Su código", paragraphs: [`Su código es ${code}.`, "Vale diez minutos. No se lo diga a nadie."] }
    : {
        to,
        subject: "Your code",
        paragraphs: [`Your code is ${code}.`, "It works for ten minutes. Tell it to nobody."],
      };
}
