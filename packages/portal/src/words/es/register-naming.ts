/** Spanish words for naming a person in a form: the picker, invitations and cards. */
import type { words as en } from "../en/register-naming.ts";
import { words as share } from "./share.ts";

export const words: typeof en = {
  share,
  person: "Persona",
  nobody: "Nadie elegido",
  you: "Usted",
  unnamed: (code) => `Persona ${code}`,
  hint: "Elíjala por su nombre. Si no está en la lista, invítela.",
  compare: (code) => `En su propio dispositivo, “Su llave de acceso” debe mostrar ${code}.`,
  missing: "Elija a una persona, o invítela.",
  invite: "Invitar con un código QR o un enlace",
  invitation:
    "Pídale que lo escanee con su teléfono, o envíele la dirección. Deje abierta esta página: su nombre aparecerá aquí.",
  waiting: "Esperando su respuesta…",
  paste: "Pegar el enlace de una tarjeta o una clave",
  code: "Enlace o clave",
  codeInvalid: "No es el enlace de una tarjeta ni una clave. Cópielo entero.",
  invitationPage: {
    title: "Alguien quiere poner su nombre en una solicitud",
    intro:
      "Necesita su nombre y su llave de acceso. Con esto no aprueba nada: primero leerá la solicitud, y la firmará aparte.",
    brokenLink: "Esta dirección está incompleta. Escanee otra vez el código QR, o pida otra invitación.",
    passkey: "Su llave de acceso",
    name: "Su nombre",
    nameHint: "Solo puede leerlo quien le envió la invitación.",
    send: "Enviar mi nombre",
    sent: (code) =>
      `Enviado. El formulario muestra ahora su nombre, y ${code}. Si no es así, envíe su tarjeta desde “Su llave de acceso”.`,
    next: "Su llave de acceso, y lo que le espera",
    errors: {
      CONFLICT_EXISTS: "Alguien ya respondió a esta invitación. Avise a quien le envió la invitación, y pida otra.",
    },
  },
  card: {
    title: "Guardar la tarjeta de esta persona",
    brokenLink: "Esta dirección está incompleta. Pida la tarjeta otra vez.",
    verifyWarning: (code) =>
      `Cualquiera puede poner cualquier nombre en una tarjeta. Guárdela solo si viene de esa persona: en su propio dispositivo, “Su llave de acceso” muestra ${code}.`,
    name: "Nombre",
    save: "Guardarla en este dispositivo",
    notSaved: "Este navegador no guarda nada para esta página. Pegue el enlace de la tarjeta en el formulario.",
    saved: "Guardada. Los formularios de este dispositivo ya ofrecen a esta persona por su nombre.",
    findRecord: "Buscar la inscripción",
  },
  ownCard: {
    intro: (code) =>
      `Quien ponga su nombre en una solicitud puede enviarle una invitación, o usar su tarjeta. El formulario muestra entonces ${code}.`,
    show: "Mostrar su tarjeta",
    name: "Nombre en la tarjeta",
    nameHint: "Quien reciba la tarjeta podrá leerlo.",
    copy: "Copiar el enlace de su tarjeta",
    code: "Su código completo, para programas",
  },
  savedCards: { heading: "Tarjetas que guarda", remove: "Quitar" },
};
