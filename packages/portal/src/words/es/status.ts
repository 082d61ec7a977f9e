/** Spanish words of the page `status`. */
import type { words as en } from "../en/status.ts";

export const words: typeof en = {
  title: "Estado del sistema",
  intro:
    "Qué contiene el historial de auditoría de la agencia, quién responde por él y cómo ha funcionado. Cualquiera puede verlo.",
  loading: "Cargando…",
  live: {
    on: "Esta página se actualiza sola cada pocos segundos.",
    off: "Las actualizaciones están en pausa.",
    pause: "Pausar las actualizaciones",
    resume: "Reanudar las actualizaciones",
  },
  figures: {
    entries: "Entradas en total",
    cosigned: "Testigos al día",
    countOfTotal: (count: number, all: number) => `${count} de ${all}`,
    noWitness: "No hay",
    anchored: "Entradas con anclaje externo",
    waiting: "Entradas en espera",
  },
  firstStep: {
    heading: "El historial de auditoría está vacío",
    text: "En cuanto haya una entrada, esta página muestra cómo crece el historial de auditoría y qué testigos y cadenas de bloques avalan que nunca se reescribió.",
    action: "Registrar el primer archivo (personal)",
  },
  checkpoint: {
    heading: "Último punto de control",
    intro:
      "Un punto de control resume todo el historial de auditoría en un hash. Su navegador acaba de comprobar las firmas que lleva.",
    origin: "Historial de auditoría",
    size: "Entradas",
    root: "Hash raíz",
    time: "Firmado",
    signature: "Firma de la agencia",
    valid: "Es válida",
    invalid: "No es válida",
    failNote: "No confíe en este historial de auditoría hasta que la agencia lo explique.",
    schemes: "Ed25519 y ML-DSA-44, con las claves que muestra este sitio",
    cosignatures: "Cofirmas",
    cosignature: "Cofirmado",
    notCosigned: "Aún no ha cofirmado este punto de control",
    none: "No se pide a ningún testigo que cofirme este historial de auditoría.",
    add: "Cómo agregar un testigo",
    raw: "El punto de control como lo leen los programas",
  },
  ledgers: {
    heading: "Anclajes y sellos de tiempo",
    intro:
      "Los puntos de control se envían a los lugares siguientes. Cada uno confirma la antigüedad del historial de auditoría solo en la medida en que usted confíe en quien lo lleva.",
    onlyOwnChain:
      "Este historial de auditoría solo está anclado en una cadena que lleva el propio sistema. Ninguna cadena de bloques ni autoridad independiente confirma su antigüedad.",
    ownChain: "La cadena propia del sistema",
    ownChainNote: "No es independiente del sistema.",
    none: "Este historial de auditoría no está anclado en ninguna parte.",
    add: "Cómo anclarlo",
    covered: (size) =>
      size === 1 ? "Cubre la primera entrada" : `Cubre las primeras ${size.toLocaleString("es-US")} entradas`,
    newestAnchor: "El más reciente:",
    noLaterThan: "El más reciente: a más tardar el",
    nothing: "Allí todavía no hay nada definitivo",
    behind: (count) =>
      `${count === 1 ? "1 entrada espera" : `${count.toLocaleString("es-US")} entradas esperan`} el próximo`,
    monthlyCost: (coins) => `Al precio de hoy cuesta hasta ${coins} de sus monedas (como ETH) al mes.`,
    reasons: {
      "fee-ceiling": "Sus tarifas superan el límite de la agencia. El anclaje sigue cuando bajen.",
      "rate-limit": "Su proveedor limita la frecuencia con la que este sistema puede consultarlo.",
    },
    upToDate: "Todas las entradas están cubiertas",
    kinds: { ledger: "Cadena de bloques", authority: "Autoridad de sellado de tiempo" },
    ok: "Funciona",
    trouble: "Con problemas",
    paused: "No se pudo iniciar el anclaje.",
  },
  witnesses: { ok: "Funciona", trouble: "No responde" },
  history: {
    heading: "A lo largo del tiempo",
    spans: { hour: "Última hora", day: "Último día", month: "Últimos 30 días" },
    period: "Período",
    growth: "Entradas en total",
    growthSummary: (from: string, to: string) => `Entradas: de ${from} a ${to}.`,
    rate: "Entradas nuevas",
    rateSteps: { hour: "un minuto", day: "un cuarto de hora", month: "seis horas" },
    rateSummary: (sum: string, most: string, step: string) => `${sum} en total, ${most} como máximo en ${step}.`,
    latency: "Tiempo para registrar",
    latencyLines: { median: "La mitad fue más rápida", slow: "19 de 20 fueron más rápidos" },
    latencySummary: (median: string, slow: string) =>
      `Últimamente la mitad recibió respuesta en ${median}, y 19 de 20 en ${slow}.`,
    delay: "Tiempo hasta el anclaje",
    delaySummary: (parts: string) => `Últimamente: ${parts}.`,
    table: "Mostrar los números",
    time: "Hora",
    empty: "Nada en este período.",
  },
};
