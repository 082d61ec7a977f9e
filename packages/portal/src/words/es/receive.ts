/** Spanish words of the page on which somebody outside the agency receives evidence. */
import type { words as en } from "../en/receive.ts";
import { words as checked } from "./package.ts";

export const words: typeof en = {
  packageCheck: checked,
  title: "Pruebas que se le entregan",
  loading: "Abriendo…",
  expired: "Su tiempo en esta página terminó. Confirme de nuevo quién es, y después reanude su descarga.",
  errors: {
    NOT_FOUND: "Este enlace está incompleto, venció o fue revocado. Pida uno nuevo a quien se lo envió.",
    POLICY_SIGN_IN: "Ese código o llave de acceso no abre este enlace. Un código vale diez minutos.",
    POLICY_RATE: "Hubo demasiados intentos. Espere media hora y vuelva a intentarlo.",
    UNAVAILABLE_MISMATCH: "No se puede leer el paquete. Pida que se lo entreguen de nuevo.",
    USAGE: "No se usó la llave de acceso. Inténtelo de nuevo.",
    USAGE_FILE: "El archivo no llegó entero, o es demasiado grande para este navegador. Descargue el paquete.",
    VERIFY_DIGEST: "El archivo llegó dañado y no se guardó. Inténtelo de nuevo.",
  },
  auth: {
    disclosedBy: (agency) => `${agency} le entregó pruebas.`,
    byCode: (address) => `Para comprobar que es usted, enviamos un código a ${address}.`,
    refused:
      "El servidor de correo se niega a enviar un código a su dirección. Pida un enlace nuevo a quien se lo envió.",
    sendCode: "Enviarme un código",
    sendAgain: "Enviar otro código",
    code: "Código",
    codeHint: "Las ocho cifras del correo más reciente",
    open: "Abrir",
    byPasskey: "La primera vez, cree una llave de acceso. Desde entonces, solo esa llave abre este enlace.",
    createPasskey: "Crear una llave de acceso",
    usePasskey: "Usar mi llave de acceso",
  },
  privacyNote:
    "Este sitio no anota qué consulta usted, ni cuándo. El remitente solo ve la recepción que usted confirme.",
  facts: { recipient: "Para", sender: "Enviado por", purpose: "Asunto", availableUntil: "Disponible hasta" },
  download: (size) => `Descargar el paquete (${size})`,
  downloadHint:
    "Si la descarga se corta, su navegador puede reanudarla. Descomprímalo y abra index.html, o verify.html para comprobarlo sin red.",
  verify: "Verificar en este navegador",
  basis:
    "Las claves y esta página vienen del servidor de la propia agencia. Para una comprobación independiente, descargue el paquete y use un archivo de confianza obtenido por otra vía.",
  exhibits: "Pruebas",
  save: "Guardar",
  receipt: {
    heading: "Recepción",
    text: "Esto anota su nombre y la hora en la custodia de cada prueba de la lista.",
    confirm: "Confirmar la recepción",
    confirmed: "Usted confirmó la recepción el",
  },
  passkey: {
    add: "Crear una llave de acceso para la próxima vez",
    added: "La próxima vez, su llave de acceso abre este enlace.",
  },
};
