/** Spanish words for a register's history. */
import type { history as en } from "../en/register-history.ts";

export const history: typeof en = {
  filter: {
    heading: "Acotar la búsqueda",
    role: "Calidad del nombre",
    holder: "Titular",
    kind: "Clase",
    any: "Cualquiera",
    from: "Primer día",
    to: "Último día",
    wrongOrder: "El último día es anterior al primero.",
    former: "antes",
    voidedBy: (order) => `Nulo, por la orden judicial ${order}`,
    restricted: "Solo para personas con derecho",
    more: "Mostrar más",
  },
  review: {
    heading: "En revisión",
    text: "La agencia está comprobando un cambio en esta inscripción. Hasta que decida, el público no recibe imagen ni copia. Consulte a la agencia antes de basarse en ella.",
  },
  linkedFrom: "Inscripciones que remiten a esta",
  linksIncomplete: "El registro aún se está indexando, así que pueden faltar inscripciones que remiten a esta.",
  dayBook: {
    title: "Informe diario",
    intro: (zone) => `Todo lo inscrito, por su orden. Los días se cuentan en ${zone}.`,
    show: "Mostrar",
    countBy: "Contar por",
    periods: { day: "Día", month: "Mes", year: "Año" },
    counts: "Recuento",
    lines: "Inscrito",
    nothing: "No se inscribió nada en esos días.",
    incomplete: "El registro aún se está indexando, así que esto no está completo. Vuelva a mostrarlo en unos minutos.",
    columns: {
      period: "Período",
      kind: "Clase",
      count: "Cantidad",
      time: "Hora",
      application: "Solicitud",
      record: "Inscripción",
      changes: "Qué cambió",
      fees: "Cuotas",
    },
    imported: (count) => `Documentos importados en estos días, que no se listan ni se cuentan: ${count}`,
    total: "En total",
    laterEntries: "Entradas posteriores",
    saveCounts: "Guardar el recuento (CSV)",
    saveLines: "Guardar el informe (CSV)",
    errors: {
      POLICY_FORBIDDEN:
        "El informe diario de este registro no es público. Inicie sesión como su registrador o auditor.",
      MALFORMED_REQUEST: "Elija un primer día, y un último día que no sea anterior.",
      NOT_FOUND: "Esta agencia no lleva ese registro.",
    },
  },
};
