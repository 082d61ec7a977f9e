/** Spanish words for a QR code's address that can no longer be decrypted. */
import type { words as en } from "../en/unreadable-code.ts";

export const words: typeof en = {
  heading: "Escanee el código de nuevo",
  text: "Por privacidad, este enlace no recupera lo que dice el código del documento. No se comprobó nada.",
};
