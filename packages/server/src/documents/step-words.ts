/**
 * The steps of the shipped rule files in words, for an extract. They are the portal's, and a test there keeps them
 * alike. A name that is not listed is printed as the rule file has it.
 */
import type { RegisterStep } from "@attestry/core/client";
import type { CertificateLanguage } from "./words.ts";

type Names = Readonly<Record<string, string>>;

interface StepWords {
  readonly steps: Names;
  /** Steps that have other words in one register, by the register's name. */
  readonly byRegister: Readonly<Record<string, Names>>;
  /** The offices that act for people without a key. */
  readonly offices: Names;
  readonly grounds: Names;
  readonly represented: (who: string, ground: string) => string;
}

const en: StepWords = {
  steps: {
    change: "Change",
    "take-over": "Import from an older register",
    register: "First registration",
    identify: "Passkey of a holder",
    "replace-key": "New passkey for a lost one",
    transfer: "Transfer",
    split: "Division of the land",
    merge: "Joining of titles",
    charge: "Mortgage or easement",
    postpone: "New order of mortgages",
    discharge: "End of a mortgage or easement",
    notify: "Notice",
    restrict: "Restriction",
    lift: "End of a notice or restriction",
    "lift-unanswered": "End of a notice that nobody defended",
    freeze: "Freeze by a court",
    unfreeze: "End of a court’s freeze",
    survive: "Death of a joint owner",
    inherit: "Inheritance",
    "leave-joint": "Leaving a joint ownership",
    reserve: "Reservation of the next turn",
    correct: "Correction",
    "carry-out-order": "Order of a court",
    "dealing-on-paper": "Dealing on a signed paper",
    "dealing-by-attorney": "Dealing by power of attorney",
    declare: "Declaration of a birth",
    "declare-on-paper": "Declaration on a signed paper",
    "certify-on-paper": "Certificate on a signed request",
    suspect: "Possible duplicate",
    "decide-other-child": "Not a duplicate",
    "decide-same-child": "A duplicate",
    "register-late": "Late registration",
    certify: "Certificate",
    entitle: "Right to certificates",
    "ask-correction": "Request for a correction",
    "correct-identity": "Correction of date, sex or parents",
    "refuse-correction": "Correction refused",
    replace: "Replacement by court order",
    revoke: "Revocation",
    reinstate: "Reinstatement",
    make: "New order",
    seal: "Sealing",
    serve: "Service on a party",
    "correct-slip": "Correction of a clerical error",
    vary: "Variation",
    stay: "Stay",
    "lift-stay": "End of the stay",
    "set-aside": "Setting aside",
    satisfy: "Satisfaction",
    expire: "Expiry",
  },
  byRegister: {
    births: {
      notify: "Hospital’s report of a birth",
      register: "Registration of the birth",
      certify: "Birth certificate",
    },
  },
  offices: { clerk: "The clerk", conveyancer: "The conveyancer" },
  grounds: { "signed paper": "a signed paper", "power of attorney": "a power of attorney" },
  represented: (who, ground) => `${who} acted for those without a passkey, on ${ground}.`,
};

const es: StepWords = {
  steps: {
    change: "Cambio",
    "take-over": "Traslado de un registro anterior",
    register: "Primera inscripción",
    identify: "Llave de acceso de un titular",
    "replace-key": "Nueva llave de acceso por una perdida",
    transfer: "Transmisión",
    split: "División de la finca",
    merge: "Agrupación de fincas",
    charge: "Hipoteca o servidumbre",
    postpone: "Nuevo orden de las hipotecas",
    discharge: "Cancelación de una hipoteca o servidumbre",
    notify: "Anotación",
    restrict: "Restricción",
    lift: "Fin de una anotación o restricción",
    "lift-unanswered": "Fin de una anotación que nadie defendió",
    freeze: "Bloqueo judicial",
    unfreeze: "Fin de un bloqueo judicial",
    survive: "Muerte de un copropietario en común",
    inherit: "Herencia",
    "leave-joint": "Salida de una propiedad en común",
    reserve: "Reserva del próximo turno",
    correct: "Corrección",
    "carry-out-order": "Orden judicial",
    "dealing-on-paper": "Acto sobre documento firmado",
    "dealing-by-attorney": "Acto mediante poder",
    "declare-on-paper": "Declaración sobre documento firmado",
    "certify-on-paper": "Certificado por solicitud firmada",
    declare: "Declaración de un nacimiento",
    suspect: "Posible duplicado",
    "decide-other-child": "No es un duplicado",
    "decide-same-child": "Es un duplicado",
    "register-late": "Inscripción tardía",
    certify: "Certificado",
    entitle: "Derecho a certificados",
    "ask-correction": "Petición de una corrección",
    "correct-identity": "Corrección de fecha, sexo o progenitores",
    "refuse-correction": "Corrección rechazada",
    replace: "Sustitución por orden judicial",
    revoke: "Revocación",
    reinstate: "Restablecimiento",
    make: "Nueva resolución",
    seal: "Sello",
    serve: "Notificación a una parte",
    "correct-slip": "Corrección de un error material",
    vary: "Modificación",
    stay: "Suspensión",
    "lift-stay": "Fin de la suspensión",
    "set-aside": "Anulación",
    satisfy: "Cumplimiento",
    expire: "Vencimiento",
  },
  byRegister: {
    births: {
      notify: "Parte de nacimiento del hospital",
      register: "Inscripción del nacimiento",
      certify: "Certificado de nacimiento",
    },
  },
  offices: { clerk: "El funcionario", conveyancer: "El gestor" },
  grounds: { "signed paper": "un documento firmado", "power of attorney": "un poder" },
  represented: (who, ground) => `${who} actuó por quienes no tienen llave de acceso, con ${ground}.`,
};

const stepWords: Readonly<Record<CertificateLanguage, StepWords>> = { en, es };

function say(names: Names, name: string): string {
  return (Object.hasOwn(names, name) && names[name]) || name;
}

export function sayStep(register: string, name: string, language: CertificateLanguage): string {
  const { steps, byRegister } = stepWords[language];
  return say({ ...steps, ...(Object.hasOwn(byRegister, register) && byRegister[register]) }, name);
}

/** Who acted for the parties without a key, and on what. */
export function sayRepresented(
  { office = "clerk", ground }: NonNullable<RegisterStep["represented"]>,
  language: CertificateLanguage,
): string {
  const { represented, offices, grounds } = stepWords[language];
  return represented(say(offices, office), say(grounds, ground));
}
