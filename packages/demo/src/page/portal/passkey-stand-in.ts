/**
 * Plays the phone of a door's person: the demo's server signs with their key where the portal asks for a passkey (Web
 * Authentication Level 3, §5.1.4). The notary checks that signature like any other.
 */
import type { SignedChallenge } from "../../stage/tour-protocol.ts";
import { initialLanguage } from "../parts/language.ts";
import { callApi } from "../parts/tour-client.ts";
import { forgetVisit, readVisit } from "../parts/visit.ts";

const signedTexts = {
  en: (name: string) => `The demo signed with ${name}’s passkey. A real phone would ask for a fingerprint or a PIN.`,
  es: (name: string) => `La demo firmó con la llave de acceso de ${name}. Un teléfono real pediría el dedo o el PIN.`,
};
const noticeMs = 6000;

export function standInForPasskey(): void {
  const { credentials } = navigator;
  const get = credentials.get.bind(credentials);
  const create = credentials.create.bind(credentials);
  credentials.get = async (options) => {
    const visit = readVisit();
    if (visit === undefined || options?.publicKey === undefined) return get(options);
    const challenge = (options.publicKey.challenge as Uint8Array).toBase64();
    const signed = await callApi<SignedChallenge>(
      `passkey/${visit.door}?${new URLSearchParams({ challenge })}`,
      "POST",
    );
    const response = Object.fromEntries(
      Object.entries(signed).map(([name, text]) => [name, Uint8Array.fromBase64(text)]),
    );
    showNotice(signedTexts[initialLanguage()](visit.name));
    return { id: visit.door, type: "public-key", response };
  };
  // Whoever makes a passkey of their own goes on as themselves.
  credentials.create = (options) => {
    forgetVisit();
    return create(options);
  };
}

function showNotice(text: string): void {
  const notice = Object.assign(document.createElement("p"), { className: "demo-notice", role: "status" });
  document.querySelector(".demo-banner")?.append(notice);
  notice.textContent = text;
  setTimeout(() => notice.remove(), noticeMs);
}
