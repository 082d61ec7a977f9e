/** Spanish words for why an import refuses a row or a file, and for its remarks. */
import type { ReasonMessages } from "@attestry/intake";
import { areaReasons } from "./register-area-reasons.ts";
import { fileReasons } from "./register-file-reasons.ts";

export const reasons: ReasonMessages = {
  ...areaReasons,
  ...fileReasons,
  "no-number": "no tiene número",
  "no-number-column": "ninguna columna está asignada al número",
  "not-a-number": "“{0}” no es el número de una inscripción",
  "shortened-number":
    "una hoja de cálculo abrevió su número a {0}: dé a la columna formato de texto y vuelva a escribirlo",
  "long-number": "su número tiene más de {0} caracteres",
  "ditto-number": "su número “{0}” remite a otra fila; escriba solo el número, y completo",
  continues: "no tiene número y puede pertenecer a {0}, que está encima: escriba su número o quite la fila",
  "repeats-heads": "repite los encabezados de las columnas",
  "other-heads": "tiene los encabezados de otra tabla",
  "below-heads":
    "está debajo de otros encabezados, en la fila {0}; ponga esa tabla en un archivo aparte o, si sus columnas son las mismas, quite esos encabezados",
  heading: "es un título (“{0}”), no una inscripción",
  "below-heading":
    "está debajo del título “{0}” de la fila {1}; quite estas filas o, si son inscripciones vigentes, el título",
  totals: "es una fila de totales (“{0}”), no una inscripción",
  footer: "es un pie de página (“{0}”), no una inscripción",
  "lone-text":
    "solo tiene el texto “{0}”, como un título o un pie de página; quite la fila o, si es una inscripción, complete sus otras celdas",
  unmapped:
    "no tiene nada en las columnas asignadas; quite la fila o, si es una inscripción, complete sus otras celdas",
  note: "parece un título o una nota (“{0}”); quite la fila o, si es una inscripción, complete sus otras celdas",
  surplus: "tiene más celdas que nombres el encabezado; dé nombre a la columna",
  "surplus-separator":
    "tiene más celdas que nombres el encabezado; ponga entre comillas la celda que lleve “{0}”, o dé nombre a la columna",
  ditto: "en {0}, “{1}” remite a otra fila; escríbalo completo",
  merged: "su celda de {0} está combinada entre {1} ({2}); sepárela y dé a cada fila su propio valor",
  "over-parcels": "varias parcelas o títulos",
  "over-lenders": "varios acreedores o títulos",
  "over-holders": "varios titulares",
  "over-records": "varias filas, cada una de las cuales sería una inscripción",
  "sheet-error": "tiene el error {0} de la hoja de cálculo en lugar de un valor",
  struck: "su celda de {0} está tachada; quite de la tabla lo que haya terminado, o quite el tachado",
  ended:
    "“{0}” dice “{1}”, así que la inscripción o su gravamen puede haber terminado; quite de la tabla lo que haya terminado",
  "not-in-force": "su estado “{0}” no es uno de los vigentes: {1}",
  "unknown-state": "no se sabe qué significa su estado “{0}”",
  "unknown-seal": "no se sabe si “{0}” significa que está sellada",
  "unknown-rank": "no se sabe qué rango significa “{0}”",
  "unclear-ranks":
    "sus hipotecas y gravámenes tienen los rangos {0}. Numérelos desde 1, sin saltos ni empates, y agregue los que falten",
  "not-imported": "las inscripciones con el estado “{0}” no se importan, como usted eligió",
  "long-field": "{0} tiene más de {1} caracteres",
  "name-part-kept":
    "“{0}” en la columna {1} se conserva como parte de un nombre (filas: {2}). Si significa que no hay valor, indíquelo en la correspondencia (“empty”).",
  "name-part-empty":
    "“{0}” en la columna {1} se lee como falta de valor (filas: {2}). Si es un nombre, indíquelo en la correspondencia (“empty”).",
  "no-holder": "no tiene titular",
  "no-holder-column": "ninguna columna está asignada al titular",
  holder: "su titular “{0}” {1}",
  "entry-holder": "el titular de su gravamen, “{0}”, {1}",
  "is-ditto": "remite a otra fila; escriba el nombre completo",
  "is-no-name": "no es un nombre; corrija la celda",
  "is-several": "parece ser más de uno; dé una fila a cada gravamen",
  "is-nobody": "no nombra a nadie; escriba el nombre",
  "long-holder": "el nombre de su titular tiene más de {0} caracteres",
  "not-a-key": "“{0}” no es el código de una clave: 64 cifras hexadecimales",
  "care-of": "“{0}” es una línea para el correo, no un titular; escriba el titular",
  "after-care-of": "“{0}” puede ser otro titular, o la continuación de “{1}”",
  "family-name": "los titulares de “{0}” pueden compartir apellido",
  "open-end": "a “{0}” le sigue un titular que la fila no nombra",
  "one-or-two": "“{0}” puede ser otro titular, o parte del nombre “{1}”",
  nobody: "“{0}” no nombra a nadie",
  unnamed: "“{0}” representa a titulares que no nombra",
  "with-share": "“{0}” parece incluir una participación",
  address: "“{0}” parece una dirección",
  "part-of-name": "“{0}” no es un nombre completo",
  "for-life": "“{0}” es titular solo de por vida, y la fila no dice quién lo será después",
  several: "“{0}” parece nombrar a varios titulares",
  "lone-share": "la participación {0} no tiene titular; escríbalo",
  "uneven-shares": "tiene {0} participaciones para {1} titulares; dé una fila a cada titular",
  "not-a-share": "“{0}” no es una participación; escríbala como 1/2",
  "share-range": "una participación es mayor que 0 y como máximo 1, no {0}",
  "share-percent":
    "una participación es mayor que 0 y como máximo 1, no {0}; si es un porcentaje, agregue % al encabezado de la columna",
  "share-precise": "la participación {0} es demasiado precisa para guardarla",
  "share-date":
    "“{0}” es una fecha: una hoja de cálculo convirtió una participación como 1/2. Dé a la columna formato de texto y vuelva a escribir la participación",
  "no-kind": "tiene los datos de un gravamen, pero no su tipo; indique qué columna lo contiene",
  scaled: "“{0}” parece contar en miles o millones; escriba los montos completos y cámbiele el nombre",
  amount: "el monto “{0}” {1}",
  "amount-unreadable": "no se entiende; escríbalo como 250,000.00 EUR",
  "amount-currency": "no indica su moneda; escríbalo como 250,000.00 EUR",
  "amount-unclear": "puede leerse de dos maneras; escriba todos los decimales",
  "amount-decimals": "tiene más decimales que su moneda",
  "amount-large": "es demasiado grande para guardarlo con exactitud",
  "no-parcel": "el archivo de parcelas no tiene {0} “{1}”",
  "parcel-surplus": "la fila {0} del archivo de parcelas tiene más celdas que su encabezado",
  arcs: "su contorno tiene arcos; conviértalos en líneas, como hace ogr2ogr -nlt CONVERT_TO_LINEAR",
  "no-rings": "su contorno está cortado, o no se compone de anillos cerrados de puntos",
  outside: "su contorno queda fuera del sistema de coordenadas; revise --crs",
  "with-broken": "la fila {0} pertenece a la misma inscripción y no se puede importar",
  "same-number": "{0} filas tienen el número {1}",
  "no-shares": "{0} filas tienen el número {1}, y ninguna columna está asignada a sus participaciones",
  differs: "{0} es “{1}” en la fila {2} y “{3}” en la fila {4}; corrija una, o ignore la columna",
  its: "el valor de {0}",
  "its-state": "su estado",
  "same-entry":
    "las filas {0} y {1} tienen el mismo gravamen, que puede ser uno o dos; escríbalo una vez, o distíngalos por su texto",
  "like-entry":
    "las filas {0} y {1} tienen casi el mismo gravamen, que puede ser uno o dos; escríbalo igual en ambas, o distíngalos por su texto",
  notary: "{0}",
  cents: "Los montos sin moneda se toman como centavos: 80000 es 800.00. Si son sumas enteras, indique su moneda.",
  "no-names":
    "Ninguna columna está asignada al nombre, así que una búsqueda no encontrará a estas personas, ni un certificado las nombrará.",
  unsearched: "Una búsqueda no mirará en {0}. Si es la dirección del terreno, que es pública, asígnela a la dirección.",
  "private-address":
    "Las inscripciones sin parcela, como {0}, no publican su dirección, así que el público no las encuentra por ella. Para publicarla, asigne una columna a la parcela; sirve el número de la inscripción.",
  "old-datum":
    "El sistema de coordenadas tiene un datum antiguo cuyo desplazamiento no se conoce aquí. Las formas son correctas, pero pueden quedar a unos cientos de metros de su lugar. Para situarlas bien, convierta antes el archivo a WGS 84 en QGIS.",
  "parcels-skipped": "En el archivo de parcelas se omiten las filas que están sobre el encabezado: {0}.",
  "open-choices": "No se importa nada hasta que cada columna se asigne, conserve o ignore, y se elija cada opción.",
  "changed-export":
    "La tabla es la exportación de un registro, con columnas agregadas: {0}. Quítelas, o escriba “field: ” antes de cada encabezado para conservar la columna como texto.",
  "maybe-export":
    "El mapa puede ser la exportación de un registro, con montos en centavos. Si lo es, exporte el registro como CSV. Si no, guarde el mapa como CSV.",
  "two-columns": "La tabla tiene dos columnas “{0}”. Cambie el nombre de una.",
  "no-column": "La tabla no tiene la columna “{0}”. Tiene {1}.{2}",
  "maybe-no-header": " Si la tabla no tiene encabezado, escriba none en --header-rows.",
  "set-order": "La columna {0}. Indique el orden de sus fechas.",
  "which-key": "Complete el campo --on. La tabla tiene {0}. Las parcelas tienen {1}.",
  "no-match":
    "Ninguna fila nombra una parcela del otro archivo: {0} tiene “{1}”, y en las parcelas {2} tiene “{3}”. Escríbalas igual, o elija otras columnas en --on.",
  "not-degrees":
    "El contorno de la fila {0} empieza en {1}, que no es longitud y latitud, y el archivo no indica otro sistema de coordenadas. Indíquelo, como en --crs EPSG:2272. Para metros de una cuadrícula propia, use --crs local.",
  "unknown-system":
    "No se conoce el sistema de coordenadas “{0}”. Indíquelo en --crs: un código EPSG como EPSG:2272, o su definición tomada de un archivo .prj.",
};
