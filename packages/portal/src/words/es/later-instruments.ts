/** Spanish words for the later documents that refer to a recorded one. */
import type { words as en } from "../en/later-instruments.ts";

export const words: typeof en = {
  heading: "Documentos posteriores que remiten a él:",
  changed: "Inscrito o modificado después de este extracto:",
  through: (number) => `remite a ${number}`,
  review: "en revisión",
  grantor: "Otorgante",
  grantee: "Beneficiario",
};
