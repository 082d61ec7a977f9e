/** Spanish words of the section "After a restore" in the page `admin`. */
import type { restore as en } from "../en/restore.ts";

export const restore: typeof en = {
  open: "El servicio está abierto. No queda nada por confirmar.",
  behind:
    "A esta copia le faltan sus asientos más recientes, así que no se puede reabrir. Restaure una copia más reciente o inicie una bitácora sucesora.",
  behindLink: "Cómo continuar",
  intro: (time) =>
    `El servicio se restauró de la copia de seguridad del ${time}. No sabe nada de lo que se hizo después, así que pregunte al personal.`,
  access: {
    heading: "1. Quién puede volver a entrar",
    text: "Nada de lo siguiente funciona todavía. Termine lo que se terminó después de la copia y lo que no reconozca.",
    people: "Los cambios de funciones y las llaves de acceso perdidas se repiten en Personas.",
    none: "No hay.",
    since: "desde el",
    label: "Permitir que vuelvan a funcionar",
    title: "¿Son correctas estas listas?",
    confirmText: "Todo lo que sigue en las listas vuelve a funcionar de inmediato.",
    done: "Confirmado. El personal, los programas y los enlaces vuelven a funcionar.",
  },
  grants: {
    person: {
      heading: "Personal e invitaciones",
      label: "Se ha ido",
      title: "¿Se ha ido esta persona?",
      text: "Terminan sus funciones, sus claves y sus enlaces sin usar.",
    },
    token: {
      heading: "Claves de acceso, certificados y cámaras",
      label: "Revocar",
      title: "¿Revocar?",
      text: "No volverá a funcionar.",
    },
    issuer: {
      heading: "Firmantes",
      label: "Retirar",
      title: "¿Retirar esta clave?",
      text: "Ya no puede registrar nada. Lo que firmó antes sigue siendo válido.",
    },
    link: {
      heading: "Enlaces abiertos a pruebas",
      label: "Retirar",
      title: "¿Retirar esta entrega?",
      text: "Su enlace no volverá a funcionar.",
    },
  },
  acts: {
    heading: "2. Qué hay que hacer de nuevo",
    text: "Los registros siguen cerrados al público hasta que confirme esto. Tras el paso 1, su personal puede entrar y repetir:",
    kinds: [
      "Documentos perdidos: la ventanilla los vuelve a inscribir a partir de sus copias selladas",
      "Nombres ocultados y partes tachadas",
      "Inscripciones reservadas, y nombres y archivos borrados",
      "Revocaciones, retenciones y órdenes judiciales",
      "Trámites en los registros, y cambios de reglas y de cargos",
      "Cambios de tasas, y de qué tipos de documento se reservan",
      "Suscripciones a avisos: pida al público que se suscriba de nuevo",
      "Sustituciones de las claves del servicio y cambios de su configuración",
    ],
    known: "Una copia posterior muestra que esto se borró o se ocultó. Hágalo constar de nuevo:",
    file: (name) => `El archivo guardado ${name}`,
    record: (register, record) => `${register}: inscripción ${record}`,
    label: "Abrir los registros al público",
    title: "¿Se ha hecho todo de nuevo?",
    confirmText: "Un nombre que se ocultó después de la copia, y no otra vez, se hace público de inmediato.",
  },
};
