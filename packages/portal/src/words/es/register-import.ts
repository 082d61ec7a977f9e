/** Spanish words of the page that imports an older register. */
import type { words as en } from "../en/register-import.ts";
import { terms } from "./register-terms.ts";

const counted = (count: number, one: string, several: string): string =>
  `${count.toLocaleString("es")} ${count === 1 ? one : several}`;
const records = (count: number): string => counted(count, "inscripción", "inscripciones");
const listed = (rows: readonly number[]): string => `${rows.length === 1 ? "fila" : "filas"} ${rows.join(", ")}`;

export const words: typeof en = {
  title: "Importar inscripciones",
  intro:
    "Traiga la tabla o el mapa de un registro anterior. Primero verá las inscripciones; nada cambia hasta que las importe.",
  manual: "Cómo se leen los archivos",
  loading: "Cargando…",
  signIn: "Importar inscripciones es tarea de los registradores.",
  forbidden: {
    heading: "Su cuenta no puede importar inscripciones",
    text: "Hace falta el rol de registrador. Pídalo a quien gestiona el acceso en su organismo.",
  },
  terms,
  files: "Los archivos y sus columnas",
  choose: "elija en este dispositivo",
  another: "elija otro",
  chosen: (name) => `${name}, o`,
  table: { label: "Suelte aquí la tabla o", hint: "Un libro (.xlsx), CSV, un shapefile en ZIP, GeoPackage o GeoJSON" },
  parcels: { label: "Suelte aquí un archivo de parcelas o", hint: "Solo si los contornos están en otro archivo" },
  columns: "Qué hay en cada columna",
  notChosen: "Elija…",
  mustChoose: "El archivo tiene varias hojas o capas. Elija la que quiere importar.",
  header: ({ rows, skipped }) =>
    (rows.length === 0
      ? "Ninguna fila parece un encabezado, así que las columnas se nombran por sus letras."
      : `Encabezado: ${listed(rows)}.`) + (skipped.length === 0 ? "" : ` Se omite lo anterior: ${listed(skipped)}.`),
  noColumn: "Ninguna",
  parts: {
    number: "Número de la inscripción",
    holder: "Titular",
    share: "Cuota",
    parcel: "Parcela",
    area: "Superficie",
    address: "Dirección de la finca (pública)",
    outline: "Contorno",
  },
  areaUnit: "Unidad de la superficie",
  areaUnits: {
    "?": "Según el archivo",
    m2: "Metros cuadrados",
    "sq ft": "Pies cuadrados",
    acres: "Acres",
    ares: "Áreas",
    ha: "Hectáreas",
  },
  more: "Más ajustes",
  settings: {
    on: {
      label: "Columna que nombra la parcela en ambos archivos",
      hint: "APN, o APN=PARCEL_ID si los nombres difieren",
    },
    sheet: { label: "Hoja" },
    headerRows: { label: "Filas del encabezado", hint: "Si no son las que se detectaron: 5, o 5-6" },
    layer: { label: "Capa" },
    crs: { label: "Sistema de coordenadas", hint: "Si el archivo no lo indica: EPSG:2272" },
    encoding: { label: "Codificación", hint: "Si no es Unicode: windows-1252" },
    decimal: { label: "Separador decimal", hint: "Punto o coma, si no está claro" },
  },
  mapping: "Toda la correspondencia, con hipotecas y otros campos (JSON)",
  check: "Repetir la vista previa",
  reading: "Leyendo los archivos",
  checking: "Comprobando las inscripciones",
  importing: "Importando. Mantenga abierta esta página.",
  interrupted:
    "La importación se detuvo. Repita la vista previa e importe los mismos archivos: nada se importa dos veces.",
  possible: (count) => `Se ${count === 1 ? "puede" : "pueden"} importar ${records(count)}`,
  imported: (count) => counted(count, "inscripción importada", "inscripciones importadas"),
  unchanged: (count) => `Ya en el registro: ${records(count)}.`,
  refused: (count) => counted(count, "fila rechazada", "filas rechazadas"),
  warned: (count) => counted(count, "aviso", "avisos"),
  row: ({ row, number }) => `Fila ${row}${number ? `, ${number}` : ""}:`,
  warnings: {
    crossed: "su contorno se cruza consigo mismo",
    deceased: "parece que un titular ha fallecido; se importa tal como está escrito:",
    "doubtful-name": "puede que sus nombres no sean un titular cada uno; se toman como indica la correspondencia",
    duplicate: "tiene el mismo nombre y la misma fecha de nacimiento que",
    overlap: "su contorno se superpone al de",
    "no-outline": "no tiene contorno, así que no figura en ningún mapa",
    "no-value": "no tiene valor para",
    unowned: "ninguna fila de la tabla nombra esta fila de las parcelas, así que se omite",
  },
  leftOut: (columns) => `Se omiten estas columnas: ${columns}.`,
  save: "Guardar la lista completa",
  sample: "Algunas de las inscripciones",
  record: (number) => `Inscripción ${number}`,
  rows: "Filas del archivo",
  jointly: "en común",
  lasting: "Una vez importada, una inscripción solo cambia mediante una solicitud.",
  changed: "Ha cambiado los ajustes. Repita la vista previa antes de importar.",
  go: (count) => `Importar ${records(count)}`,
};
