/** Spanish words for a video's route, a fleet's vehicles, and the positions that go with a clip. */
import type { route as en } from "../en/route.ts";

export const route: typeof en = {
  heading: "Ruta",
  source: "Posiciones de",
  noSource: "Ninguno",
  embedded: "El propio video",
  empty: "Este archivo no tiene posiciones que esta página pueda leer.",
  offset: "El video empieza en este segundo de los datos de vuelo",
  offsetByClocks: "Según los relojes de los dos dispositivos. Corríjalo si la marca no coincide con la imagen.",
  offsetUnknown: "Los relojes no lo indican, así que se supone que empiezan a la vez. Corríjalo según la imagen.",
  invalidOffset: "Escriba un número de segundos, como 12.5 o -3.",
  vehicle: "Vehículo",
  allVehicles: "Todos los vehículos",
  typeVehicle:
    "Esta grabación es larga y solo se dibuja su inicio. Escriba el número del vehículo tal como figura en los datos.",
  chooseVehicle: "Para agregar una tabla y un mapa al fragmento, elija arriba un vehículo.",
  vehicleTimes: (count) => `La tabla y el mapa tendrán ${count} de sus posiciones. Primera y última:`,
  noVehiclePositions: "El vehículo no tiene posiciones entre estos tiempos.",
  otherVehicles: (count, names) =>
    `Los datos firmados también muestran ${count === 1 ? "otro vehículo" : `otros ${count} vehículos`}: ${names}. No se pueden quitar sin romper la prueba, así que el destinatario también los recibe.`,
  tooLong: "Es demasiado para una tabla y un mapa. Elija un tiempo más corto. No se exportó nada.",
  include: "Agregar las posiciones, con una tabla y un mapa",
  keepEmbedded: "Conservar las pistas de datos del video, con sus posiciones",
  noPositions: "No hay posiciones entre estos tiempos.",
  included: (from, to) => `Las posiciones de ${from} a ${to} van con el fragmento.`,
  wider: "Es más de lo que muestra el fragmento, porque se firmaron en partes más grandes.",
  otherReadings: "También va todo lo demás que el archivo registró en ese tiempo.",
  reportFiles: "Posiciones",
};
