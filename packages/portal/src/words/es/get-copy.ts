/** Spanish words of the page that leads to one register's certificate or copy. */
import type { words as en } from "../en/get-copy.ts";
import { words as offers } from "./paper-offers.ts";
import { words as application } from "./register-application.ts";
import { terms } from "./register-terms.ts";

export const words: typeof en = {
  title: "Obtener un certificado o una copia",
  terms,
  offers,
  application,
  intros: {
    search:
      "Cualquier persona puede descargar ahora una copia certificada de un documento público, en PDF. No necesita una cuenta.",
    download: "Si la inscripción está a su nombre, puede descargar ahora el PDF certificado. No necesita una cuenta.",
    order: "Puede pedirlo aquí si la agencia ya vinculó la inscripción con usted. No necesita una cuenta.",
    office: "Solo el personal de la agencia emite este documento. No se puede pedir en este sitio.",
  },
  search: {
    label: "Nombre o número que aparece en el documento",
    hint: "Por ejemplo, su apellido. Luego abra el documento y descargue la copia.",
    empty: "Ingrese un nombre o un número.",
    submit: "Buscar el documento",
  },
  online: "Obténgalo en línea",
  steps: {
    download: [
      "Identifíquese con su llave de acceso: desbloquee su teléfono o computadora con su dedo, su cara o un PIN.",
      "Elija la inscripción y descargue el PDF.",
    ],
    order: [
      "Identifíquese con su llave de acceso: desbloquee su teléfono o computadora con su dedo, su cara o un PIN.",
      "Elija la inscripción y agregue una foto o una imagen escaneada de su identificación.",
      "Cuando la agencia lo apruebe, regrese a esta página y descargue el PDF.",
    ],
  },
  start: "Comenzar",
  yours: "Sus inscripciones",
  notLinked:
    "No hay ninguna inscripción de este tipo vinculada a su llave de acceso. Es posible que la agencia sí la tenga: las antiguas y las presentadas en papel aún no están vinculadas a nadie. Vea abajo qué hacer.",
  otherwise: {
    unknown: {
      heading: "Si es su primera vez o no aparece su inscripción",
      text: "Comuníquese con la agencia, o vaya con una identificación con foto. El personal puede emitir el documento sin llave de acceso. También atiende los pedidos sobre otras personas.",
    },
    search: {
      heading: "Si no lo encuentra",
      text: "Es posible que los documentos antiguos no estén en línea, y algunos no son públicos. Comuníquese con la agencia e indique los nombres y el año del documento.",
    },
    office: {
      heading: "Pídalo en la agencia",
      text: "Comuníquese con la agencia, o vaya con una identificación con foto. Indique los nombres que aparecen en el documento, y su número o año.",
    },
  },
  nextTime:
    "Para obtenerlo en línea la próxima vez, lleve su teléfono y pida que vinculen la inscripción a su llave de acceso.",
  createPasskey: "Crear una llave de acceso",
  fees: {
    heading: "Costo",
    free: "La descarga en este sitio es gratis.",
    howToPay: "Este sitio no acepta pagos. Pregunte en la agencia cómo pagar.",
    unknown: "Este sitio no acepta pagos. Pregunte en la agencia si se cobra una cuota.",
  },
  errors: {
    NOT_FOUND: "Esta agencia no tiene ese tipo de documentos. Regrese y elija uno de la lista.",
    USAGE: "Su dispositivo no usó una llave de acceso. Si aún no tiene una, vea abajo qué hacer.",
  },
};
