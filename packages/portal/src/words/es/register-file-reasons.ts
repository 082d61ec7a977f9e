/** Spanish words for a file or a date that cannot be read, and for remarks on a file. */
export const fileReasons = {
  "not-an-end": "{0}. Si la inscripción no tiene fecha de fin, deje la celda vacía",
  "day-order": "“{0}” no indica si en {1} va primero el día o el mes",
  "not-a-day": "en {0}, “{1}” no es una fecha; escríbala como 2008-11-10 o 10.11.2008",
  "part-of-day": "su fecha ({0}) no está completa; corríjala, con cuatro cifras para el año",
  "year-or-day": "en {0} se ve {2}, pero puede ser el número {1}, escrito en lugar de una fecha completa",
  "maybe-empty": "en {0} dice {1}, que una base de datos pudo escribir en lugar de una fecha vacía",
  "no-zone": "en {0} está la hora {1}, cuyo día depende de su zona horaria (“timeZone” en la correspondencia)",
  unformatted:
    "no se puede aplicar el formato de número de {0}; dé formato de texto a la celda y escríbala como debe leerse",
  "share-rounded":
    "la participación {0} es un redondeo de {1}; dé formato de fracción a la columna, o escríbala como texto, como 1/3",
  "line-break": "en {0} hay un salto de línea; escriba un solo nombre en una línea",
  "cut-short":
    "El sitio de mapas dejó filas fuera de este archivo (exceededTransferLimit). Descargue la capa completa, por ejemplo con la exportación del sitio o con ogr2ogr.",
  "line-length":
    "su línea no tiene {0} caracteres, como las demás, así que sus celdas pueden estar cortadas o desplazadas",
  "no-xml": "No se lee XML. Haga que el sistema exporte CSV, texto de ancho fijo o un libro (.xlsx).",
  "year-1900":
    "Las bases de datos escriben 1900-01-01 cuando no conocen una fecha. Revise la fecha de nacimiento en estas filas: {0}.",
  "one-sheet": "Solo se lee la hoja “{1}”, y no: {0}.",
  "hidden-sheet": "La hoja “{0}” está oculta. Compruebe que no sea una copia antigua.",
  "hidden-rows": "También se leen las filas ocultas: {0}.",
  "merged-cells": "Las celdas combinadas entre varias filas cuentan para cada una: {0}.",
  comments: "No se leen los comentarios de estas celdas: {0}.",
  "and-more": "{0} y {1} más",
  "cut-character": "La fila {0} es la primera con un carácter cortado o que no está en {1}.",
  memos: "No se leen las columnas de notas largas o de valores binarios: {0}.",
  "dbf-encoding":
    "El archivo .dbf dice estar en {0}: una palabra se lee “{1}”. Si no es correcto, indique la codificación en --encoding.",
  empty: "El archivo está vacío: no tiene una fila con los nombres de las columnas.",
  "empty-workbook": "El libro está vacío.",
  damaged: "El archivo está incompleto o dañado. Vuelva a copiarlo o a guardarlo.",
  "other-kind": "Este tipo de archivo no se puede importar. {1}",
  "save-table": "Guarde la tabla como libro (.xlsx) o como CSV.",
  "save-sheet": "Guarde la hoja como CSV (UTF-8) y use ese archivo.",
  "save-map": "Guarde la capa como GeoPackage, shapefile comprimido o GeoJSON; QGIS y ogr2ogr pueden hacerlo.",
  unpack: "Descomprímalo e importe la tabla que contiene.",
  "unpack-outer": "Descomprima el archivo exterior.",
  pack: "Ponga sus archivos .shp, .dbf, .prj y .cpg en un solo ZIP.",
  "ask-for-table": "Pida la tabla con la que se hizo.",
  readable: "Se pueden importar CSV, libros (.xlsx), GeoJSON, shapefiles comprimidos y GeoPackage.",
  "too-large": "El archivo es demasiado grande. Divídalo e importe las partes una por una.",
  "many-cells": "El libro abarca más de 50 millones de celdas. Guarde la hoja como CSV.",
  formula: "La fórmula de {0} aún no tiene resultado. Abra el libro y guárdelo.",
  "unsupported-archive":
    "El archivo comprimido tiene contraseña o una compresión poco habitual. Vuelva a comprimirlo con Deflate y sin contraseña.",
  "ambiguous-archive":
    "El archivo comprimido es ambiguo: cada programa podría extraer archivos distintos. Vuelva a comprimirlo.",
  "no-dbf": "El archivo comprimido tiene {0}, pero no su .dbf. Agréguelo, y también su .prj.",
  "uneven-shapes": "{0} tiene {1} formas, y su .dbf {2} filas. Vuelva a guardar la capa.",
  "cut-geojson": "El archivo parece GeoJSON, pero está incompleto o dañado.",
  "not-geojson": "El archivo no es una FeatureCollection de GeoJSON. Expórtelo como tal, o como CSV.",
  "open-quote": "La fila {0} abre una celda con comillas que nunca se cierran.",
  "not-unicode":
    "La línea {0} tiene un carácter que no está en UTF-8, como cuando Excel guarda un “CSV” simple. Guarde la tabla como “CSV UTF-8”, o indique su codificación: con --encoding windows-1252 la línea se lee “{1}”.",
  "dbf-not-unicode":
    "El archivo .dbf no está en UTF-8, y ningún .cpg indica su codificación. Con --encoding windows-1252 una palabra se lee “{0}”. Si no es correcto, indique la codificación en --encoding.",
  encoding: "--encoding admite un nombre como utf-8, windows-1252, iso-8859-2 o utf-16le, no “{0}”.",
  "header-rows": "--header-rows admite una fila como 5, filas como 5-6, o none, no “{0}”.",
  "empty-header": "--header-rows indica {0}, pero la tabla no tiene nada ahí.",
};
