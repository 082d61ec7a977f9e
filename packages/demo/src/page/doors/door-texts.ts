/** What the doors say, in the tour and above the portal's pages. */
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
      task: "Approve the purchase of your new house.",
    },
    clerk: {
      title: "Be the clerk",
      role: "clerk",
      task: "Approve a pending sale, then record a scanned deed.",
    },
    deputy: {
      title: "Be the deputy clerk",
      role: "deputy clerk",
      task: "Reject a swapped deed image from the county’s old system (preview).",
    },
    custodian: {
      title: "Be the evidence custodian",
      role: "evidence custodian",
      task: "Disclose the video from camera 14 to the defense, then read the sent email.",
    },
    auditor: {
      title: "Be the auditor",
      role: "auditor",
      task: "Run an audit to see whether anyone has tampered with a record.",
    },
  },
  es: {
    citizen: {
      title: "Sea quien compra",
      role: "particular",
      task: "Apruebe la compra de su nueva casa.",
    },
    clerk: {
      title: "Atienda la ventanilla",
      role: "ventanilla",
      task: "Apruebe la venta que le espera y luego inscriba una escritura escaneada.",
    },
    deputy: {
      title: "Revise la exportación",
      role: "registradora adjunta",
      task: "Rechace la imagen de una escritura que se cambió en la exportación nocturna (preliminar).",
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
