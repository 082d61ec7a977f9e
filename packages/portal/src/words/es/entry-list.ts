/** Spanish words of a list of the log's entries. */
import type { words as en } from "../en/entry-list.ts";

export const words: typeof en = {
  custodyEvent: "Acto de custodia",
  kinds: {
    file: "Archivo",
    pdf: "Documento PDF",
    extract: "Extracto o certificado oficial",
    credential: "Credencial para una billetera digital",
    picture: "Imagen",
    video: "Video",
    sound: "Grabación de sonido",
    mail: "Correo electrónico",
    table: "Tabla",
    text: "Documento de texto",
    archive: "Archivo comprimido",
    folder: "Carpeta de archivos",
    step: "Cambio en un registro",
    event: "Anotación interna",
  },
  record: (register, number) => `${register}, inscripción ${number}`,
  ownNotary: "esta agencia",
  storedSigner: "esta agencia, que solo lo guardó",
  unnamedSigner: "un firmante sin nombre",
  entry: (index: number) => `Entrada ${index}`,
  noSubject: "Sin número",
  by: "de",
  registered: "Registrado",
  relation: { supersedes: "Reemplaza una entrada anterior", revokes: "Revoca una entrada anterior" },
  status: { superseded: "Ya reemplazada", revoked: "Ya revocada", issuer_revoked: "Se revocó la clave de su firmante" },
};
