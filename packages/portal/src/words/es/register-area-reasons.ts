/** Spanish words for an area that cannot be read. */
export const areaReasons = {
  "no-unit": "su superficie {0} no tiene unidad; escríbala al lado",
  "unit-column": "la unidad de su superficie puede estar en “{0}”",
  "unit-unsaid": "“{0}” no indica su unidad",
  "unit-drawn": "según los contornos, “{0}” está en {1}",
  "acres-or-ares": "su superficie “{0}” puede estar en acres o en áreas; escriba “ac” o “ares”",
  "not-an-area": "su superficie “{0}” no es un número de metros cuadrados, áreas, hectáreas, acres o pies cuadrados",
  "area-unclear": "su superficie “{0}” puede leerse de dos maneras",
  "area-mark": "su superficie “{0}” no es un número con el separador decimal “{1}”; escriba toda la columna igual",
  "area-parts": "su superficie parece tener varias partes",
  "area-part": "“{0}” no es una parte de una superficie en {1}; corrija la celda",
  "areas-differ": "su superficie {0} no corresponde a “{1}”; corríjala, o vacíe una de las dos celdas",
  "its-area": "la superficie de la parcela {0}",
  "unit-fits": "{0} se lee en {1}, lo que concuerda con los contornos.",
};
