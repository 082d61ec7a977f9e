/** Spanish words of the recorders' section of the page `admin`. */
import type { devices as en } from "../en/devices.ts";

export const devices: typeof en = {
  intro: "Cámaras, drones y otros dispositivos que firman lo que graban. Cada uno dice cada minuto cómo está.",
  none: "Todavía no hay cámaras ni otros dispositivos. Un administrador inscribe uno con un código.",
  summary: (all, troubled, away) =>
    `Dispositivos: ${all}. Con algún problema: ${troubled}. Apagados o sin conexión: ${away}.`,
  name: "Dispositivo",
  lastSeen: "Última noticia",
  never: "Ninguna",
  backlog: "Sin registrar o sin subir",
  noBacklog: "Nada",
  unknown: "No se sabe",
  unregistered: (segments, wait) => `Segmentos por registrar: ${segments}, el más antiguo desde hace ${wait}`,
  unstored: (recordings, size) => `Grabaciones por subir: ${recordings} (${size})`,
  problem: "Problema y qué hacer",
  noProblem: "Ninguno",
  recorderMessages: "Lo que dice el dispositivo",
  states: {
    trouble: "Tiene un problema",
    recording: "Graba",
    stopped: "Apagado",
    away: "Apagado o sin conexión",
    new: "Sin iniciar todavía",
  },
  problems: {
    unenrolled: {
      summary: () => "Se agregó, pero nunca se inscribió.",
      hint: "Su código venció. Cree otro código. Si no necesita el dispositivo, permita que esté apagado sin límite.",
    },
    unstarted: {
      summary: () => "Se inscribió, y desde entonces no se supo nada de él.",
      hint: "Inícielo en el dispositivo: attestry record --config recorder.json",
    },
    silent: {
      summary: (time) => `No se sabe nada de él desde hace ${time}.`,
      hint: "Compruebe que está encendido y tiene conexión. Si debe estar apagado, o se perdió, indíquelo más abajo.",
    },
    sources: {
      summary: (count) => `Fuentes que no graban: ${count}.`,
      hint: "Compruebe que la cámara o el sensor está encendido y conectado, y que su dirección en recorder.json es correcta.",
    },
    unregistered: {
      summary: (time) => `No se registró nada desde hace ${time}.`,
      hint: "Compruebe que el dispositivo puede conectarse con este sistema.",
    },
    disk: {
      summary: () => "Su disco está casi lleno.",
      hint: "Dele una conexión para que pueda subir lo grabado, o un disco más grande.",
    },
    ahead: {
      summary: (time) => `Su reloj está adelantado ${time}.`,
      hint: "Haga que el dispositivo ajuste su reloj por la red.",
    },
    behind: {
      summary: (time) => `Su reloj está atrasado ${time}.`,
      hint: "Haga que el dispositivo ajuste su reloj por la red.",
    },
    other: { summary: () => "Comunica un problema.", hint: "Atienda a lo que dice:" },
  },
  add: "Inscribir un dispositivo nuevo",
  newName: "Nombre del dispositivo",
  newNameHint: "Como cam-7. Cualquiera puede leerlo: sin nombres de personas.",
  newNameInvalid: "Dé un nombre de 1 a 64 letras sin acento, cifras, puntos, guiones y espacios interiores.",
  recordClass: "Clase documental",
  classHint: "Decide cuánto se conservan las grabaciones.",
  setClass: "Cambiar la clase de un dispositivo",
  setClassText:
    "Vale para lo que el dispositivo guarde desde ahora. Un custodio puede mover las grabaciones anteriores.",
  deviceToClassify: "Dispositivo",
  setClassNow: "Cambiar la clase",
  silence: {
    title: "Indicar cuánto puede estar apagado un dispositivo",
    text: "El personal de guardia recibe un aviso cuando un dispositivo pasa más tiempo sin dar noticias.",
    length: "Puede estar sin dar noticias",
    choices: {
      alwaysOn: "15 minutos: siempre está encendido",
      nights: "1 día: se apaga de noche",
      weekends: "4 días: se apaga los fines de semana",
      weeks: "30 días: se usa poco",
      unlimited: "Sin límite: está retirado o de reserva",
      default: "El tiempo predeterminado: 7 días como máximo",
    },
    save: "Guardar el tiempo",
    limit: (time) => `Aviso después de ${time}`,
    any: "Sin aviso mientras esté apagado",
  },
  createCode: "Crear un código",
  code: "Escriba esto en el dispositivo",
  codeText: (until) =>
    `El comando lleva el código. Sirve una sola vez, hasta el ${until}, y no se vuelve a mostrar. Crea la clave del dispositivo, que nunca sale de él.`,
  copied: "Copiada.",
  codeDone: "Ya la tengo",
  revoke: "Revocar un dispositivo perdido",
  revokeText:
    "Ya no podrá registrar ni subir nada. Lo que registró antes de perderse sigue verificado; lo que registró después, no. Esto no se puede deshacer, ni cambiar la hora.",
  which: "Dispositivo",
  choose: "Elija uno",
  lostAt: "Perdido desde",
  lostAtHint: (zone) =>
    `Cuándo pudo perderse (${zone}). Si se deja vacío: ahora, y todo lo que registró sigue verificado.`,
  lostAtInvalid: "Indique una hora que no esté en el futuro.",
  lostAtUnchangeable: "Su clave ya se revocó antes, y esa hora no se puede cambiar. Deje este campo vacío.",
  reason: "Motivo",
  reasonHint: "Quien verifique sus grabaciones puede leerlo: sin nombres de personas.",
  revokeNow: "Revocar",
  revoked: (count) => `Revocados (${count})`,
  revokedOn: "revocado el",
};
