/** Spanish words of the buttons that pass an address on. */
import type { words as en } from "../en/share.ts";

export const words: typeof en = {
  label: "Código QR con esta dirección",
  show: "Mostrar la dirección",
  copy: "Copiar la dirección",
  send: "Enviar",
  copied: "Copiado.",
  copyByHand: "Su navegador no deja copiar a las páginas. Selecciónelo y cópielo.",
};
