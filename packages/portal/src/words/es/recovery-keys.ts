/** Spanish words of the registers' recovery keys, and of the officers' addresses. */
import type { recoveryKeys as en } from "../en/recovery-keys.ts";

export const recoveryKeys: typeof en = {
  heading: "Claves de recuperación",
  intro:
    "Si los titulares de un registro pierden sus llaves de acceso, su clave de recuperación impresa aprueba a sus sucesores. Sin ella, el operador del servidor puede sustituirlos por sí solo, tras 30 días de aviso público.",
  none: "No tiene clave de recuperación.",
  present: (label, names) => `Su clave de recuperación es la hoja ${label}, firmada por ${names}.`,
  make: "Crear una clave de recuperación",
  replace: "Crear una clave de recuperación nueva",
  sheet: {
    heading: (register, label) => `Clave de recuperación de ${register}: hoja ${label}`,
    advice: (site) =>
      `Guarde esta hoja en una caja fuerte que el operador del servidor no pueda abrir. Es la única copia. Si todos los titulares pierden sus llaves, nada más podrá sustituirlos. Para usarla, abra ${site}.`,
    print: "Imprimir la hoja",
    printed: "Ya la imprimí",
    sign: "Firmar con mi llave de acceso",
  },
  code: "Clave de recuperación, de la hoja impresa",
  codeWrong: "Esa no es la clave de la hoja. Revise cada grupo.",
  proposed: (label, names) =>
    `La hoja ${label} lleva la firma de ${names}. Vale cuando la firmen una segunda persona y un titular de cada cargo que aprueba cambios. Firme solo después de ver esa hoja guardada en la caja fuerte.`,
  second: (label) => `Firmar la hoja ${label}`,
  use: "Usar la clave de recuperación",
  useIntro: "Apruebe solo si preguntó en persona a estas personas y ellas tienen las llaves nuevas.",
  approve: "Aprobar con la clave de recuperación",
  approved: "Aprobado. El operador ya puede repetir la recuperación.",
  addressHeading: "Reciba un correo si se le va a sustituir",
  address: "Su correo electrónico",
  addressHint:
    "Elija un buzón que el operador del servidor no pueda leer. Los auditores ven la dirección, y no se puede borrar.",
  saveAddress: "Guardar con mi llave de acceso",
  addressSaved: "Su dirección quedó guardada.",
  errors: {
    POLICY_FORBIDDEN: "Esta llave no puede firmar eso. Debe ocupar un cargo en este registro y seguir vigente.",
    MALFORMED_REQUEST: "Escriba una dirección como nombre@example.gov.",
  },
};
