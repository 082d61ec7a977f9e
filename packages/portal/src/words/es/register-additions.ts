/** Spanish words for what a version of a register's rules adds. */
import type { additions as en } from "../en/register-additions.ts";

export const additions: typeof en = {
  field: (label, isPublic) => `Campo nuevo “${label}”, que ${isPublic ? "cualquiera puede leer" : "no es público"}`,
  option: (label, field) => `Opción nueva “${label}” para “${field}”`,
};
