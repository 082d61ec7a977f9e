/** Spanish words of the page that imports an older register. */
import type { words as en } from "../en/register-import.ts";
import { words as set } from "./register-correction-set.ts";
import { reasons } from "./register-import-reasons.ts";
import { terms } from "./register-terms.ts";

const counted = (count: number, one: string, several: string): string =>
  `${count.toLocaleString("es-US")} ${count === 1 ? one : several}`;
const records = (count: number): string => counted(count, "inscripción", "inscripciones");
const listed = (rows: readonly number[]): string => `${rows.length === 1 ? "fila" : "filas"} ${rows.join(", ")}`;

const areaUnits = {
  "?": "Según el archivo",
  m2: "Metros cuadrados",
  "sq ft": "Pies cuadrados",
  acres: "Acres",
  ares: "Áreas",
  ha: "Hectáreas",
};

const states: Readonly<Record<string, string>> = {
  "in force": "Vigente",
  sealed: "Vigente, y sellada para el público",
  "not imported": "No vigente: no importar",
  stayed: "Suspendida",
  vacated: "Anulada",
  ended: "Terminada",
  expired: "Vencida",
  active: "Activa",
  open: "Abierta",
  registered: "Inscrita",
  recorded: "Registrada",
};

const seals: Readonly<Record<string, string>> = {
  no: "No: el público puede verla",
  content: "Sí, pero el público puede ver que existe",
  existence: "Sí: ocultarla al público",
  "*": "Sí, y también con cualquier otro valor sin respuesta",
};

const problems: Readonly<Record<string, string>> = {
  date: "no es un día del calendario; escríbalo como 2026-11-02",
  time: "no es una hora con su diferencia respecto a UTC; escríbala como 2026-11-02T14:05:00-08:00",
  future: "está en el futuro",
  number: "no es un número; escríbalo como 3250 o 3.25",
  choice: "no es una de las opciones del registro",
  empty: "está vacío",
};

const refusals: Readonly<Record<string, string>> = {
  ...terms.refusals,
  EXISTS: "ya consta en el registro, con otro contenido o anulada",
  STATE: "su estado no es el de las inscripciones que se importan",
};

export const words: typeof en = {
  title: "Importar inscripciones",
  intro:
    "Traiga la tabla o el mapa de un registro anterior. Primero verá las inscripciones; nada cambia hasta que las importe.",
  manual: "Cómo importar un registro",
  loading: "Cargando…",
  signIn: "Importar inscripciones es tarea de los registradores.",
  forbidden: {
    heading: "Su cuenta no puede importar inscripciones",
    text: "Hace falta el rol de registrador. Pídalo a quien gestiona el acceso en su agencia.",
  },
  terms,
  files: "Los archivos y sus columnas",
  choose: "elija en este dispositivo",
  chooseAnother: "elija otro",
  chosen: (name) => `${name}, o`,
  table: { label: "Suelte aquí la tabla o", hint: "Un libro (.xlsx), CSV, un shapefile en ZIP, GeoPackage o GeoJSON" },
  parcels: { label: "Suelte aquí un archivo de parcelas o", hint: "Solo si los contornos están en otro archivo" },
  columns: "Qué hay en cada columna",
  notChosen: "Elija…",
  mustChoose: "El archivo tiene varias hojas o capas. Elija la que quiere importar.",
  header: ({ rows, skipped }) =>
    (rows.length === 0 ? "Sin encabezado: las columnas se nombran por sus letras." : `Encabezado: ${listed(rows)}.`) +
    (skipped.length === 0 ? "" : ` Se omite${rows.length === 0 ? "" : " lo anterior"}: ${listed(skipped)}.`),
  mayBeData: "El encabezado parece una fila de datos. Si lo es, marque la casilla siguiente.",
  noHeader: "La tabla no tiene encabezado",
  noColumn: "Ninguna",
  addColumn: "Agregar una columna",
  nthColumn: (part, position) => `${part}, columna ${position}`,
  inEveryRow: (text) => `“${text}” en todas las filas`,
  byRow: "El número de fila",
  rowPrefix: { label: "Texto antes de cada número", hint: "Si varios libros empiezan por 1: L2-" },
  states,
  standing: "Qué decide la situación de una inscripción",
  byRowOrder: "Ninguna: el orden de las filas",
  columnTable: {
    heading: "Todas las columnas",
    headings: ["Columna", "Algunos valores", "Se importa como"],
    options: { keep: "Conservar como texto", ignore: "Ignorar" },
    rest: {
      keep: (count) => `Conservar como texto ${counted(count, "columna restante", "columnas restantes")}`,
      ignore: (count) => `Ignorar ${counted(count, "columna restante", "columnas restantes")}`,
    },
  },
  openChoices: {
    heading: "Todavía no se puede importar nada",
    parts: (parts) => `Elija una columna, o “Ninguna”, para: ${parts}.`,
    columns: (columns) =>
      `Decida sobre estas columnas: ${columns}. Si una corresponde a una opción de arriba, como un segundo nombre, elíjala allí. Conserve o ignore las demás.`,
  },
  rareParts: { joint: "Titulares en común", key: "Clave del titular", entryKey: "Clave del acreedor" },
  holders: "Titulares",
  nthHolder: (position) => `Titular ${position}`,
  nthShare: (position) => `Participación del titular ${position}`,
  jointWithFirst: "En común con el primero",
  holderSeparator: {
    label: "Varios titulares en una celda",
    options: { "": "No separar", ";": "Separar en “;”", " & ": "Separar en “&”", " and ": "Separar en “and”" },
  },
  doubtfulNames: {
    label: "Nombres dudosos",
    options: {
      "": "Preguntar en cada caso",
      "one holder": "Un titular, tal cual",
      "a holder in each cell": "Un titular por celda",
    },
  },
  entries: "Hipotecas y otras anotaciones",
  currencyFromAmounts: "Según los montos",
  noCurrency: "Ninguna: los montos enteros son centavos",
  dayOrder: {
    label: (column) => `Orden de las fechas en ${column}`,
    options: { "": "Según la columna", "day-month-year": "Primero el día", "month-day-year": "Primero el mes" },
  },
  parts: {
    number: "Número de la inscripción",
    state: "Estado",
    holder: "Titular",
    share: "Participación",
    parcel: "Parcela",
    area: "Superficie",
    address: "Dirección de la propiedad (pública)",
    outline: "Contorno",
    entryHolder: "Acreedor o beneficiario",
    entry: "Tipo de anotación",
    amount: "Monto",
    currency: "Moneda",
    until: "Fecha de fin",
    text: "Para qué es",
    rank: "Rango de una hipoteca o un gravamen",
  },
  areaUnit: "Unidad de la superficie",
  areaUnits,
  moreSettings: "Más opciones",
  settings: {
    on: {
      label: "Columna que nombra la parcela en ambos archivos",
      hint: "APN, o APN=PARCEL_ID si los nombres difieren",
    },
    sheet: { label: "Hoja" },
    headerRows: { label: "Filas del encabezado", hint: "Si no son las que se detectaron: 5, 5-6, o none (ninguna)" },
    layer: { label: "Capa" },
    crs: { label: "Sistema de coordenadas", hint: "Si el archivo no lo indica: EPSG:2272" },
    encoding: { label: "Codificación", hint: "Si no es Unicode: windows-1252" },
    decimal: { label: "Separador decimal", hint: "Punto o coma, si no está claro" },
  },
  savedMapping: {
    label: "Suelte aquí las opciones guardadas o",
    hint: "Una correspondencia guardada aquí, o escrita para el comando",
    save: "Guardar estas opciones",
  },
  questions: (rows) => `Preguntas sobre ${counted(rows, "fila", "filas")}`,
  questionRow: (row, others) => `Fila ${row}${others > 0 ? `, y ${others.toLocaleString("es-US")} más` : ""}`,
  questionTexts: {
    names: (names) => `¿A quién se refiere “${names}”?`,
    number: () => "¿Qué columna tiene el número de la inscripción?",
    holder: () => "¿Qué columna nombra al titular?",
    state: (text) => (text === "" ? "¿Qué significa un estado vacío?" : `¿Qué significa el estado “${text}”?`),
    seal: (text) =>
      `¿Está sellada una inscripción si su celda ${{ "": "está vacía", "*": "dice otra cosa" }[text] ?? `dice “${text}”`}?`,
    rank: (text) => `¿Qué rango es “${text}”?`,
    ended: (column) => `¿Dice ${column} que algo ha terminado? Si es así, quítelo de la tabla.`,
    "area-parts": (columns) => `¿Son ${columns} las partes de una misma superficie?`,
    unit: (column) => `¿En qué unidad está ${column}?`,
    currency: (column) => `¿En qué moneda está ${column}? Hay otras en “Moneda”.`,
    order: (column) => `¿Va primero el día o el mes en ${column}?`,
    mark: (column) => `¿Qué signo precede a los decimales en ${column}?`,
    date: (column) => `Algunas celdas de ${column} no son una fecha completa. Corrija la tabla o elija cómo leerlas.`,
  },
  answerTexts: {
    holders: (names) => `${counted(names.length, "titular", "titulares")}: ${names.join(" + ")}`,
    "all-whole": () => "En todas las filas así: cada parte es un nombre completo",
    "all-one": () => "En todas las filas así: un titular, tal cual",
    separator: ([mark]) => `En todas las filas: separar en ${mark === "\n" ? "cada línea" : `“${mark}”`}`,
    column: ([column]) => `La columna ${column}`,
    rows: () => "Ninguna: numerar las filas",
    state: ([state = ""]) => states[state] ?? state,
    seal: ([meaning = ""]) => seals[meaning] ?? meaning,
    rank: ([rank = ""]) => rank,
    yes: () => "Sí",
    ignore: () => "No",
    unit: ([unit]) => areaUnits[unit as keyof typeof areaUnits],
    currency: ([code = ""]) => code,
    order: ([order]) => (order === "day-month-year" ? "El día" : "El mes"),
    mark: ([mark]) => (mark === "." ? "Un punto: 1,234.5" : "Una coma: 1.234,5"),
    date: () => "Conservarlas como texto",
    days: ([zone]) => (zone ? `Son horas de ${zone}` : "Son los días que se muestran"),
    pattern: ([pattern = "", years]) =>
      `Están escritas como ${pattern.replaceAll("Y", "A")}${years ? `, en los años ${years}` : ""}`,
  },
  otherNames: { label: "O escriba los titulares", hint: "Separados por “;”", submit: "Usar estos nombres" },
  previewAgain: "Repetir la vista previa",
  reading: "Leyendo los archivos",
  checking: "Comprobando las inscripciones",
  importing: "Importando. Mantenga abierta esta página.",
  interrupted:
    "La importación se detuvo. Repita la vista previa e importe los mismos archivos: nada se importa dos veces.",
  importable: (count) => `Se ${count === 1 ? "puede" : "pueden"} importar ${records(count)}`,
  inForceCount: (inForce, others) =>
    `Vigentes tras la importación: ${records(inForce)}. No vigentes: ${records(others)}.`,
  imported: (count) => counted(count, "inscripción importada", "inscripciones importadas"),
  unchanged: (count) => `Ya en el registro: ${records(count)}.`,
  refused: (count) => counted(count, "fila rechazada", "filas rechazadas"),
  warningCount: (count) => counted(count, "aviso", "avisos"),
  row: ({ row, number }) => `Fila ${row}${number ? `, ${number}` : ""}:`,
  reasons,
  notaryRefusal: ([sentence = "", code = "", field, problem = ""]) => {
    if (code === "CORRECTION") return `no se puede corregir con esta tabla. El motivo, en inglés: ${sentence}`;
    return problem in problems ? `el valor de ${field} ${problems[problem]}` : (refusals[code] ?? sentence);
  },
  warnings: {
    crossed: "su contorno se cruza consigo mismo",
    deceased: "parece que un titular falleció; se importa tal como está escrito:",
    "doubtful-name": "puede que sus nombres no sean un titular cada uno; se toman como indica la correspondencia",
    duplicate: "tiene el mismo nombre y la misma fecha de nacimiento que",
    expired: "no está vigente, diga lo que diga su estado, porque su último día fue",
    overlap: "su contorno se superpone al de",
    "no-outline": "no tiene contorno, así que no figura en ningún mapa",
    "no-value": "no tiene valor para",
    unowned: "ninguna fila de la tabla nombra esta fila de las parcelas, así que se omite",
  },
  leftOut: (columns) => `Se omiten estas columnas: ${columns}.`,
  saveList: "Guardar la lista completa",
  sample: "Algunas de las inscripciones",
  record: (number) => `Inscripción ${number}`,
  rows: "Filas del archivo",
  jointly: "en común",
  set,
  correct: {
    heading: "¿Hubo un error en una importación anterior?",
    text: (count) =>
      `Se ${count === 1 ? "puede" : "pueden"} corregir ${records(count)} de una importación anterior según las filas rechazadas de abajo.`,
    alsoImports: (count) =>
      `Al presentar, también importa de inmediato ${counted(count, "inscripción nueva", "inscripciones nuevas")}.`,
    otherRecords:
      "Si estas filas son otras inscripciones con los mismos números, no corrija nada y llene “Texto antes de cada número”.",
    submit: (count) => `Presentar ${counted(count, "corrección", "correcciones")}`,
  },
  permanenceNote: "Una vez importada, una inscripción solo cambia mediante una solicitud.",
  settingsChanged: "Cambió las opciones. Repita la vista previa antes de importar.",
  submit: (count) => `Importar ${records(count)}`,
};
