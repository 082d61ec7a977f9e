/** What the doors say, on the tour's first screen and above the portal's pages. */
import type { DoorName } from "../../stage/office-protocol.ts";
import type { Dictionary } from "../parts/language.ts";

export interface DoorTexts {
  readonly title: string;
  readonly role: string;
  /** What to try, in one sentence. */
  readonly task: string;
}

export const doorTexts: Dictionary<Readonly<Record<DoorName, DoorTexts>>> = {
  en: {
    citizen: {
      title: "Be the citizen",
      role: "citizen",
      task: "Approve the purchase of your new house, and it becomes yours.",
    },
    clerk: {
      title: "Be the clerk",
      role: "clerk",
      task: "Approve the sale that waits for you, then record a scanned deed.",
    },
    deputy: {
      title: "Be the deputy",
      role: "deputy",
      task: "Reject the swapped image in the nightly export. The honest correction raised no alarm.",
    },
    custodian: {
      title: "Be the evidence custodian",
      role: "evidence custodian",
      task: "Select camera 14’s video, disclose it to the defense, and read the sent mail.",
    },
    auditor: {
      title: "Be the auditor",
      role: "auditor",
      task: "Run an audit, and see whether anybody has tampered with a record.",
    },
  },
  es: {
    citizen: {
      title: "Sea quien compra",
      role: "particular",
      task: "Apruebe la compra de su nueva casa y pasará a ser suya.",
    },
    clerk: {
      title: "Atienda la ventanilla",
      role: "ventanilla",
      task: "Apruebe la venta que le espera y luego inscriba una escritura escaneada.",
    },
    deputy: {
      title: "Revise la exportación",
      role: "registradora adjunta",
      task: "Rechace la imagen cambiada en la exportación nocturna. La corrección legítima no generó ninguna alarma.",
    },
    custodian: {
      title: "Custodie la evidencia",
      role: "custodia de evidencia",
      task: "Seleccione el video de la cámara 14, entréguelo a la defensa y lea el correo enviado.",
    },
    auditor: {
      title: "Audite el condado",
      role: "auditoría",
      task: "Ejecute una auditoría y vea si alguien ha manipulado un documento.",
    },
  },
};
