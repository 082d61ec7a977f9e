/** A difference between two trust files as a sentence about the published one, for the command and the portal. */
import type { TrustDifference, TrustSubject } from "./compare-trust.ts";

interface Words {
  readonly verbs: Readonly<Record<TrustDifference["change"], string>>;
  /** What is dropped or added, and what is changed if that reads differently. The name follows. */
  readonly objects: Readonly<Record<TrustSubject, readonly [whole: string, part?: string]>>;
}

const wordsByLanguage: Readonly<Record<"en" | "es", Words>> = {
  en: {
    verbs: { dropped: "It drops", changed: "It changes", added: "It adds" },
    objects: {
      witness: ["the witness", "the keys of the witness"],
      requirement: ["the need for a confirmation by"],
      quorum: ["which witnesses are enough. The least number is now"],
      theft: ["the report of stolen keys for the log"],
      log: ["the log", "the keys of the log"],
      operator: ["the office", "the signing keys of the office"],
      ledger: ["the ledger", "who signs for the ledger"],
      register: ["the contract of"],
      authority: ["the time stamp authority", "the certificates of the time stamp authority"],
      organization: ["the outside organization", "which signers belong to"],
      address: ["the address"],
    },
  },
  es: {
    verbs: { dropped: "Quita", changed: "Cambia", added: "Añade" },
    objects: {
      witness: ["el testigo", "las claves del testigo"],
      requirement: ["la necesidad de una confirmación de"],
      quorum: ["qué testigos bastan. El mínimo es ahora"],
      theft: ["el aviso de claves robadas de la bitácora"],
      log: ["la bitácora", "las claves de la bitácora"],
      operator: ["la oficina", "las claves de firma de la oficina"],
      ledger: ["la cadena de bloques", "quién firma por la cadena de bloques"],
      register: ["el contrato de"],
      authority: ["la autoridad de sellos de tiempo", "los certificados de la autoridad de sellos de tiempo"],
      organization: ["la organización externa", "qué firmantes pertenecen a"],
      address: ["la dirección"],
    },
  },
};

export function describeTrustDifference(
  { subject, change, name }: TrustDifference,
  language: "en" | "es" = "en",
): string {
  const { verbs, objects } = wordsByLanguage[language];
  const [whole, part = whole] = objects[subject];
  return `${verbs[change]} ${change === "changed" ? part : whole} ${name.replace(/\.$/, "")}.`;
}
