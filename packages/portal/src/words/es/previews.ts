/** Spanish words of the label on a preview's pages. The reasons translate those of the table of features. */
import type { words as en } from "../en/previews.ts";

export const words: typeof en = {
  label: "Versión preliminar:",
  reasons: {
    feeds: "Las exportaciones nocturnas nunca se han probado con un sistema real de una agencia.",
    guard: "Un valor modificado solo activa una alarma si infringe una regla que usted haya fijado.",
    recordClasses:
      "Si un archivo recibe una clase documental con un plazo demasiado largo, no puede volver a la anterior.",
    wallets: "Las credenciales nunca se han probado con una billetera digital en un teléfono.",
    besu: "Besu, GoQuorum y Reth nunca se han probado con nodos en funcionamiento.",
    fabric: "Fabric nunca se ha probado con nodos en funcionamiento.",
    networkDeployment: "Los archivos de despliegue de una red nunca se han usado en máquinas reales.",
  },
};
