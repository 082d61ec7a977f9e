/** An audit's codes in the Spanish of the United States. A missing translation does not compile. */
import type { AuditWords } from "./codes.ts";

export const spanishWords: AuditWords = {
  findings: {
    "entry-missing": "La entrada {entry} se eliminó del historial de auditoría.",
    "entry-changed": "La entrada {entry} del historial de auditoría se modificó fuera de Attestry.",
    "entries-changed": "Al menos una de las entradas de la {from} a la {to} se modificó fuera de Attestry.",
    "entry-inserted":
      "La entrada {entry} se agregó fuera de Attestry. El sistema nunca la firmó como parte del historial de auditoría.",
    "entry-unreadable": "No se puede leer la entrada {entry} del historial de auditoría.",
    "key-change-missing":
      "Las claves del sistema se reemplazaron en la entrada {entry}, pero esta copia del historial de auditoría no lo muestra. Puede ser una copia anterior.",
    "summary-false":
      "La entrada {entry} contiene un resumen firmado de los datos que no se deriva de las entradas anteriores. El programa tiene una falla, o alguien robó la clave del sistema.",
    "proof-data-differs":
      "Los datos con los que se hacen las pruebas ya no concuerdan con las entradas del historial de auditoría.",
    "index-missing": "La entrada {entry} se eliminó de un índice, así que es posible que el sistema no la encuentre.",
    "index-wrong": "Un índice tiene una referencia falsa a la entrada {entry}.",
    "trail-unreadable": "No se puede leer una parte del historial de auditoría guardado.",
    "checkpoint-signature": "No es válida la firma del punto de control que abarca {size} entradas.",
    "checkpoint-missing": "Se eliminó el punto de control que abarca {size} entradas.",
    "checkpoints-missing":
      "Se eliminaron puntos de control entre las entradas {from} y {to}, así que algunas de ellas muestran una hora posterior a la verdadera. Puntos de control eliminados: {count}.",
    "checkpoint-order":
      "El punto de control que abarca {size} entradas está fuera de orden, o tiene una fecha anterior a la del que lo precede.",
    "checkpoint-differs": "El punto de control que abarca {size} entradas no concuerda con el historial de auditoría.",
    "witness-confirmation-extra":
      "Hay guardada una confirmación de un testigo sobre {size} entradas, pero el historial de auditoría no tiene ese punto de control. Es posible que se hayan eliminado entradas.",
    "witness-confirmation-missing": "Los testigos confirmaron {size} entradas, pero su confirmación se eliminó.",
    "witness-data-changed": "Lo que este testigo tiene guardado sobre {origin} se modificó fuera de Attestry.",
    "witness-data-older": "Lo que este testigo tiene guardado sobre {origin} se reemplazó por una copia anterior.",
    "anchors-missing":
      "Se eliminaron confirmaciones externas del historial de auditoría. El sistema tenía {expected} de {ledger}, y ahora tiene {found}.",
    "anchors-unreadable": "No se pueden leer las confirmaciones externas guardadas del historial de auditoría.",
    "anchor-beyond-trail":
      "Esta confirmación externa abarca entradas que faltan en el historial de auditoría. Es posible que se hayan eliminado entradas.",
    "file-missing": "Falta el archivo {file} del sistema.",
    "file-changed": "El archivo {file} del sistema se modificó o se reemplazó fuera de Attestry.",
    "file-damaged": "El archivo {file} del sistema está dañado o incompleto.",
    "storage-damaged": "El almacenamiento informa que está dañado, o contiene menos que antes.",
    "foreign-code":
      "Alguien instaló en la base de datos un programa llamado “{name}”. Podría modificar u ocultar datos más adelante.",
    "part-unfinished":
      "Una parte de los datos está tan dañada que no se pudo auditar. No se sabe nada del resto de esa parte.",
    "actions-missing":
      "Falta la lista guardada de las acciones de los administradores. Acciones en el historial de auditoría: {count}.",
    "retention-changed": "El plazo de conservación de la clase “{name}” se modificó fuera de Attestry.",
    "item-changed": "Esto se modificó fuera de Attestry.",
    "item-missing": "Esto se eliminó fuera de Attestry.",
    "item-inserted": "Esto se agregó o se modificó fuera de Attestry. El historial de auditoría no lo respalda.",
    "item-replaced": "Esto se reemplazó, fuera de Attestry, por datos que corresponden a otro lugar.",
    "item-restored": "Se restableció un estado anterior de esto fuera de Attestry.",
    "access-not-granted": "Este acceso se creó fuera de Attestry. Ningún administrador lo otorgó.",
    "erased-data-stored": "Unos datos que se borraron por una orden están guardados de nuevo.",
    "alert-not-sent": "Una alerta que alguien debía recibir no se envió ni está pendiente de envío.",
    "content-missing": "Falta el contenido de este archivo guardado, por completo o en parte.",
    "content-changed": "El contenido de este archivo guardado se modificó fuera de Attestry.",
    "content-unreadable": "No se puede descifrar este archivo guardado.",
    "content-unproved":
      "La entrada {entry} del historial de auditoría debería respaldar este archivo guardado, pero no lo hace.",
    "catalog-missing":
      "Falta el catálogo de los archivos guardados. Eventos de custodia en el historial de auditoría: {count}.",
    "keys-missing": "Faltan las claves que descifran los archivos guardados.",
    "registers-missing":
      "Los registros faltan en la base de datos, aunque el historial de auditoría contiene su historia.",
    "registers-unreadable": "No se pueden leer los registros de la base de datos.",
    "record-changed": "Esta inscripción se modificó fuera de Attestry.",
    "record-missing": "Esta inscripción se eliminó fuera de Attestry.",
    "record-unopened":
      "La historia guardada no muestra que esta inscripción se haya abierto. Fuera de Attestry, se agregó la inscripción o se eliminó su historia.",
    "history-invalid":
      "La historia guardada de esta inscripción infringe las reglas del registro. Se modificó fuera de Attestry, o se aceptó un cambio que no debía aceptarse.",
    "rules-unapproved": "Las reglas del registro “{register}” se modificaron sin las aprobaciones que exigen.",
    "officers-replaced":
      "En la versión {version} de las reglas de “{register}”, el operador del sistema reemplazó por sí solo a los funcionarios. Pregunte a los funcionarios anteriores si fue correcto, y revise cada cambio posterior.",
    "register-hidden":
      "Los datos de un registro que no es público no concuerdan con el historial de auditoría. Un auditor puede ver cuáles.",
  },
  limits: {
    "no-witness": "Testigos: no se consultó a ninguno. attestry audit --witness comprueba sus firmas.",
    "witness-keys": "Las firmas de los testigos {names}. attestry audit --witness las comprueba.",
    "no-anchors":
      "La antigüedad del historial de auditoría: no la confirma ninguna cadena de bloques ni autoridad de sellado de tiempo.",
    "anchors-offline":
      "No se consultó a cadenas de bloques ni autoridades: los anclajes y sellos de tiempo guardados ({count}) solo se comprobaron sin conexión.",
    "anchors-uncounted":
      "No hay anclajes guardados, aunque el sistema tiene una cadena de bloques: una versión anterior no anotó cuántos eran.",
    sessions:
      "Las sesiones abiertas y las copias de admin.token o de las claves de la carpeta de datos: no constan en el historial de auditoría.",
    "older-copy":
      "Una copia antigua de toda la carpeta de datos es coherente consigo misma. Compárela con testigos, anclajes o recibos.",
    signatures: "La firma de cada firmante se comprueba al registrar y al verificar una prueba, no en esta auditoría.",
    uploads:
      "No se comprueban los archivos subidos que nunca se firmaron, y no se nota si se borró uno de ellos o una vista previa.",
    "vault-keys":
      "No se descifró ningún contenido, porque faltaban las claves; sin ellas no se detectan los segmentos cambiados.",
    retained:
      "Documentos borrados cuyo contenido cifrado se conserva hasta que termine la retención del almacenamiento: {count}.",
    "joined-photo":
      "Si la foto {name} y la grabación del mismo nombre pertenecen a sus casos. Una versión anterior las unió. Ahora están separadas, y ambas conservan sus retenciones y casos. Vea en sus informes de custodia quién las recibió.",
    "joined-photo-erased":
      "Si la foto {name} debía borrarse. Una versión anterior la hizo parte de la grabación del mismo nombre. Su informe de custodia indica la orden.",
    "lost-paper":
      "Si el documento {name} de {record} en “{register}” debía borrarse. Una versión anterior lo borró sin consultar al registro. Su informe de custodia indica la orden.",
    "ownerless-paper":
      "Si el documento {name} debe conservarse. Lo guardó una versión anterior y ninguna inscripción lo nombra: nunca se inscribió, o se borraron los valores de su inscripción. Un custodio que también sea registrador puede borrarlo.",
    "lost-paper-hidden": "Si una versión anterior debía borrar un documento de un registro. Un auditor puede ver cuál.",
    "misread-copy":
      "Si la copia con partes ocultas {name} lleva en su sonido imágenes que se taparon. Una versión anterior leyó mal su original. Haga la copia de nuevo y vea en su informe de custodia quién recibió esta.",
    "misread-recording":
      "Si los fragmentos de la grabación {name} llevan otras imágenes en su sonido. Una versión anterior la leyó mal. Su informe de custodia indica los fragmentos que se exportaron.",
    "unsigned-applications":
      "Las solicitudes sin firmar no constan en el historial de auditoría: no se nota si se borra una.",
    "registers-damaged-log":
      "Las solicitudes, resoluciones y nombres de los registros, porque el historial de auditoría está dañado.",
    "registers-not-upgraded":
      "Las solicitudes, resoluciones y nombres de los registros: no constan en el historial de auditoría hasta que esta versión se inicie una vez.",
    "registers-names": "No se descifraron los nombres de los registros: {reason}",
    "acknowledged-recovery":
      "En la versión {version} de las reglas de “{register}”, el operador sustituyó por sí solo a los titulares de los cargos, y {name} lo confirmó. Pregúntele si fue así.",
    "replaced-passkey":
      "En la versión {version} de las reglas de “{register}”, el operador sustituyó la llave de acceso de un cargo sin su aprobación. Pregúntele si la perdió.",
    "renewal-sealers": "Si {file} fue firmado por quien debía. Nombra a {names}.",
    "predecessor-heads": "{file}: la versión que lo escribió no anotó su huella digital.",
    "foreign-actions":
      "Si todos los tokens los crearon administradores: hay {count} actos guardados que no firmó ninguna clave de este sistema. Revise attestry token list.",
    "record-classes":
      "Si estas clases de documentos son como el operador las escribió en vault.json, lo que no consta en ningún acto: {names}.",
    "actions-not-in-database":
      "Actos administrativos que no están en la base de datos: {count}. Otro servidor los tiene en su carpeta hasta que se inicie con esta versión.",
    "actions-not-in-folder":
      "Actos administrativos que no están en esta carpeta de datos: {count}. Otro servidor los tiene en su carpeta hasta que se inicie con esta versión.",
    "issuers-shared":
      "Si un administrador inscribió a estos firmantes (pudo hacerlo un programa u otro servidor): {names}. Revoque los desconocidos.",
    "issuers-unrecorded":
      "Si un administrador inscribió a estos firmantes (una versión anterior no anotaba las inscripciones hechas por programas): {names}. Revoque los desconocidos.",
    "legacy-tokens": "Si estos tokens conservan sus secretos originales (los creó una versión anterior): {names}.",
    "unentitled-entry":
      "La entrada {entry} la firmó {issuer}, que no estaba autorizado para hacerla. No requiere reparación, pero considere revocar a ese firmante.",
    "unentitled-more": "Otras entradas que sus firmantes no estaban autorizados a hacer: {count}.",
  },
  items: {
    entry: "Historial de auditoría",
    tile: "Datos de prueba del historial de auditoría",
    seen: "Índice del historial de auditoría",
    lookUp: "Índice del historial de auditoría",
    head: "Punto de control",
    checkpoint: "Punto de control",
    cosigned: "Confirmación de testigos",
    anchor: "Confirmación externa",
    segment: "Archivo guardado",
    object: "Archivo guardado",
    row: "Archivo guardado",
    event: "Evento de custodia",
    act: "Acción de un administrador",
    issuer: "Firmante",
    token: "Clave de acceso o certificado",
    session: "Sesión",
    code: "Código de inscripción",
    upload: "Archivo que no terminó de subirse",
    label: "Descripción de un archivo guardado",
    class: "Clase de documentos",
    step: "Historia de un registro",
    record: "Inscripción",
    casework: "Solicitud u otros datos de un registro",
    mark: "Archivo de avance",
    storage: "Datos guardados",
  },
  fields: {
    state: "Estado",
    version: "Versión",
    holders: "Propietario o titular",
    share: "Participación",
    entries: "Gravamen, aviso o derecho",
    "entry-holder": "Titular del gravamen o derecho",
    "entry-text": "Texto del gravamen o aviso",
    amount: "Monto",
    rank: "Prioridad",
    until: "Vence",
    parcels: "Parcela",
    area: "Superficie",
    fields: "Campo",
    name: "Nombre de una parte",
    links: "Inscripción relacionada",
    other: "Notas internas del sistema sobre la inscripción",
    content: "Toda la inscripción",
    retention: "Días de conservación",
  },
  values: {
    none: "(nada)",
    unknown: "No se puede saber: el sistema no tiene una copia legible en la que pueda confiar.",
    unmatched: "No se puede saber: no coincide con nada del historial de auditoría que usted pueda ver.",
    erased: "No se puede saber: se borró, o nunca se proporcionó.",
    withheld: "No se muestra: su función no le permite verlo.",
    "not-read": "No se muestra aquí: los valores se consultan solo para los primeros hallazgos.",
  },
  phrases: {
    logged: "Según el historial de auditoría",
    stored: "Guardado ahora",
    record: "Inscripción {record} del registro “{register}”",
    entry: "Entrada {entry}",
    storedAs: "Está guardado como el código {code}.",
    noValues:
      "No se puede saber qué contenía antes: el sistema no tiene una copia en la que pueda confiar. Quizá la tenga una copia de seguridad.",
    moreDifferences: "Otras diferencias que se omiten: {count}.",
    uncoded: "Esto no concuerda con el historial de auditoría.",
  },
};
