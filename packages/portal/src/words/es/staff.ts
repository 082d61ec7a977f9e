/** Spanish words of a staff member's own page, and of their invitation. */
import type { words as en } from "../en/staff.ts";
import { recoveryKeys } from "./recovery-keys.ts";
import { words as applications } from "./register-application.ts";
import { words as work } from "./register-work.ts";

export const words: typeof en = {
  title: "Para el personal",
  intro: "La ciudadanía no necesita cuenta: cualquiera puede comprobar un archivo o consultar un expediente.",
  loading: "Un momento…",
  signIn: "Use la llave de acceso que creó con su invitación. Si la perdió, pida un enlace nuevo a un administrador.",
  applications,
  work,
  recovery: recoveryKeys,
  welcome: (name) => `Le damos la bienvenida, ${name}`,
  review: "Revisar solicitudes",
  addFiles: "Guardar archivos",
  openCase: "Abrir un caso",
  people: "Administrar personas y funciones",
  audit: "Hacer una auditoría",
  actions: "Lo que hicieron los administradores",
  fees: (register) => `${register}: cuotas y reserva`,
  sentences: (register) => `${register}: frases de certificación`,
  queues: "Le espera",
  queue: "Lista",
  waiting: "Cantidad",
  oldest: "Más antiguo",
  openCases: "Casos abiertos",
  due: "Con plazo de conservación vencido",
  underADay: "Menos de un día",
  orMore: "o más",
  unknown: "No disponible",
  today: "Hecho hoy",
  filesOfToday: "Archivos agregados",
  attention: "Requiere atención",
  otherPages: "Más",
  allQueues: "Pendientes",
  application: "Solicitud",
  about: "Asunto",
  age: "Espera",
  hasOlder: "Las solicitudes más antiguas no aparecen aquí. Abra abajo la lista de cada registro.",
  byRegister: "Iniciar una solicitud, o ver la lista de un registro",
  sealWithKey: "Certificar un archivo con una clave inscrita en este dispositivo",
  offices: (register, offices) => `${register}: usted aprueba como ${offices}.`,
  noRole:
    "Para certificar archivos no necesita ninguna función, solo una clave inscrita: esa página le ayuda a pedirla. Para otras tareas, un administrador puede asignarle una función o un cargo.",
  awaitingApproval: (register) => `${register}: cambios que esperan su aprobación`,
  pending: {
    intro: "Quienes ocupan un cargo los aprueban con su llave de acceso. No necesitan iniciar sesión.",
    approved: "Su aprobación quedó anotada.",
    none: "Ningún cambio espera aprobación.",
  },
  invitation: {
    title: "Su invitación",
    forName: (name) => `Esta invitación es para ${name}. Si no es usted, cierre esta página.`,
    explanation:
      "Iniciará sesión y aprobará con una llave de acceso: una clave en su teléfono o computadora, que usa con su dedo, su cara o un PIN. No hay contraseña.",
    asksTwiceNote:
      "Use un dispositivo que solo usted pueda desbloquear. Le preguntará dos veces: para crear la llave y para iniciar sesión.",
    name: "Su nombre",
    nameHint: "Como lo conocen sus colegas.",
    create: "Crear mi llave de acceso",
    signInAgain: "Iniciar sesión con la llave nueva",
    useExisting: "Usar una llave de acceso que ya tengo aquí",
    signIn: "¿Ya tiene su llave de acceso? Inicie sesión",
    errors: {
      POLICY_SIGN_IN: "Este enlace ya se usó, venció o fue reemplazado. Pida uno nuevo a un administrador.",
      POLICY_PASSKEY_ADDRESS:
        "Las llaves de acceso no funcionan en esta dirección. Pida un enlace nuevo a un administrador.",
      USAGE: "Su dispositivo no creó ni usó una llave de acceso, o usted lo rechazó. Inténtelo de nuevo.",
      NOT_FOUND: "Usó dos llaves de acceso distintas. Use la misma cada vez.",
      MALFORMED_REQUEST: "Escriba su nombre: hasta 64 caracteres, sin dos puntos ni paréntesis.",
      CONFLICT_EXISTS: "Este nombre o esta llave está o estuvo en uso aquí. Elija otro nombre o cree una llave nueva.",
    },
  },
};
