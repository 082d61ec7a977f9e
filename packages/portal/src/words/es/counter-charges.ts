/** Spanish words of the counter for fees, withheld kinds, void documents and a scan's pages. */
import type { words as en } from "../en/counter-charges.ts";

export const words: typeof en = {
  charge: {
    price: "Precio, o importe del préstamo",
    priceHint: "La base del impuesto.",
    needsPrice: "Escriba un importe como 350,000.00, o 0 si no se pagó nada.",
    exemptions: "Exenciones",
    reason: (exemption) => `Motivo de «${exemption}»`,
    reasonHint: "Se imprime en el recibo. El público no lo ve.",
    needsReason: "Indique por qué el documento está exento.",
    incomplete: "El total aparece al escribir el precio y los motivos.",
    bill: "Tasas",
    total: "Total",
    exemptCount: (count) => `Documentos exentos: ${count}`,
  },
  access: {
    withholdImage: "No mostrar la imagen al público",
    notices: {
      "image-withheld": "La imagen de este tipo de documento no está en línea. La oficina entrega copias.",
      entitled:
        "Este tipo de documento es solo para personas con derecho. El público no ve sus nombres ni su imagen. Quien tenga derecho puede pedir una copia en la oficina.",
    },
  },
  voiding: {
    heading: "Nulo",
    text: "Un tribunal anuló este documento. Sigue en el índice, y no tiene efecto.",
    openOrder: (order) => `Ver la orden judicial, ${order}`,
    voidedBy: "Nulo por la orden",
    voids: "Anula",
    title: "Marcar como nulo por orden judicial",
    order: "Número de la orden inscrita",
    orderHint: "Para deshacerlo, marque la orden como referencia errónea en una corrección.",
    needsOrder: "Inscriba primero la orden judicial, y escriba aquí su número.",
    note: (order) => `Anulado por la orden judicial ${order}`,
    submit: "Marcar como nulo",
  },
  pages: {
    turn: "Girar esta página",
    remove: "Quitar esta página",
    restore: (page) => `Reponer la página ${page} del escaneo`,
    enlarge: "Ampliar",
    shrink: "Mostrar toda la página",
    enlarged: "La página ampliada",
  },
  chargeFaults: {
    fee_changed: "Las tasas cambiaron, y aún no se inscribió nada. Revise el total y pulse Inscribir de nuevo.",
    price: "Las tasas cambiaron, y aún no se inscribió nada. Escriba el precio y pulse Inscribir de nuevo.",
    exemption: "Las exenciones cambiaron, y aún no se inscribió nada. Revíselas y pulse Inscribir de nuevo.",
    restricted_kind: "Ninguna imagen de este tipo de documento es pública.",
  },
};
