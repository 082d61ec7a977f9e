/** Spanish words for what an audit did not check. */
import type { AuditLimitTexts } from "@attestry/core/internal/proofs";

export const limitTexts: AuditLimitTexts = {
  "no-witness": () => "Testigos: no se consultó a ninguno. attestry audit --witness comprueba sus firmas.",
  "witness-keys": ({ names }) => `Las firmas de los testigos ${names}. attestry audit --witness las comprueba.`,
  "no-anchors": () =>
    "La antigüedad del historial de auditoría: no la confirma ninguna cadena de bloques ni autoridad de sellado de tiempo.",
  "anchors-offline": ({ count }) =>
    `No se consultó a cadenas de bloques ni autoridades: los anclajes y sellos de tiempo guardados (${count}) solo se comprobaron sin conexión.`,
  "anchors-uncounted": () =>
    "No hay anclajes guardados, aunque el sistema tiene una cadena de bloques: una versión anterior no anotó cuántos eran.",
  sessions: () =>
    "Las sesiones abiertas y las copias de admin.token o de las claves de la carpeta de datos: no constan en el historial de auditoría.",
  "older-copy": () =>
    "Una copia antigua de toda la carpeta de datos es coherente consigo misma. Compárela con testigos, anclajes o recibos.",
  signatures: () =>
    "La firma de cada firmante se comprueba al registrar y al verificar una prueba, no en esta auditoría.",
  uploads: () =>
    "No se comprueban los archivos subidos que nunca se firmaron, y no se nota si se borró uno de ellos o una vista previa.",
  "vault-keys": () =>
    "No se descifró ningún contenido, porque faltaban las claves; sin ellas no se detectan los segmentos cambiados.",
  retained: ({ count }) =>
    `Documentos borrados cuyo contenido cifrado se conserva hasta que termine la retención del almacenamiento: ${count}.`,
  "misread-copy": ({ name }) =>
    `Si la copia con partes ocultas ${name} lleva en su sonido imágenes que se taparon. Una versión anterior leyó mal su original. Haga la copia de nuevo y vea en su informe de custodia quién recibió esta.`,
  "misread-recording": ({ name }) =>
    `Si los fragmentos de la grabación ${name} llevan otras imágenes en su sonido. Una versión anterior la leyó mal. Su informe de custodia indica los fragmentos que se exportaron.`,
  "unsigned-applications": () =>
    "Las solicitudes sin firmar no constan en el historial de auditoría: no se nota si se borra una.",
  "registers-damaged-log": () =>
    "Las solicitudes, resoluciones y nombres de los registros, porque el historial de auditoría está dañado.",
  "registers-not-upgraded": () =>
    "Las solicitudes, resoluciones y nombres de los registros: no constan en el historial de auditoría hasta que esta versión se inicie una vez.",
  "registers-names": ({ reason }) => `No se descifraron los nombres de los registros: ${reason}`,
  "acknowledged-recovery": ({ version, register, name }) =>
    `En la versión ${version} de las reglas de “${register}”, el operador sustituyó por sí solo a los titulares de los cargos, y ${name} lo confirmó. Pregúntele si fue así.`,
  "replaced-passkey": ({ version, register }) =>
    `En la versión ${version} de las reglas de “${register}”, el operador sustituyó la llave de acceso de un cargo sin su aprobación. Pregúntele si la perdió.`,
  "renewal-sealers": ({ file, names }) => `Si ${file} fue firmado por quien debía. Nombra a ${names}.`,
  "predecessor-heads": ({ file }) => `${file}: la versión que lo escribió no anotó su huella digital.`,
  "foreign-actions": ({ count }) =>
    `Si todos los tokens los crearon administradores: hay ${count} actos guardados que no firmó ninguna clave de este sistema. Revise attestry token list.`,
  "record-classes": ({ names }) =>
    `Si estas clases de documentos son como el operador las escribió en vault.json, lo que no consta en ningún acto: ${names}.`,
  "actions-not-in-database": ({ count }) =>
    `Actos administrativos que no están en la base de datos: ${count}. Otro servidor los tiene en su carpeta hasta que se inicie con esta versión.`,
  "actions-not-in-folder": ({ count }) =>
    `Actos administrativos que no están en esta carpeta de datos: ${count}. Otro servidor los tiene en su carpeta hasta que se inicie con esta versión.`,
  "issuers-shared": ({ names }) =>
    `Si un administrador dio de alta a estos firmantes (pudo hacerlo un programa u otro servidor): ${names}. Revoque los desconocidos.`,
  "issuers-unrecorded": ({ names }) =>
    `Si un administrador dio de alta a estos firmantes (una versión anterior no anotaba las altas hechas por programas): ${names}. Revoque los desconocidos.`,
  "legacy-tokens": ({ names }) =>
    `Si estos tokens conservan sus secretos originales (los creó una versión anterior): ${names}.`,
};
