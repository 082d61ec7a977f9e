/** Spanish words of the page `apply`. */
import type { words as en } from "../en/apply.ts";
import { words as offers } from "./paper-offers.ts";

export const words: typeof en = {
  title: "Solicitar",
  offers,
  intro: "No necesita cuenta. Usted aprueba con su teléfono o computadora, con su dedo, su cara o un PIN.",
  none: "Esta agencia no recibe solicitudes en línea.",
  otherWays: "Otros trámites",
  changeLand: {
    label: "Vender, comprar o hipotecar una propiedad",
    hint: "Busque la propiedad por su dirección o número. La solicitud se hace desde su página.",
  },
  change: { label: "Cambiar una inscripción", hint: "Primero búsquela. La solicitud se hace desde su página." },
  approve: { label: "Aprobar una solicitud", hint: "Vea qué espera su aprobación." },
  mine: { label: "Mis inscripciones", hint: "Vea qué está a su nombre y cómo va cada solicitud." },
  help: "Cómo funciona una solicitud",
};
