/** Spanish words of the pages for help, accessibility and privacy. */
import type { words as en } from "../en/help.ts";

export const words: typeof en = {
  title: "Ayuda",
  contact: "Pregunte a una persona",
  agency: "la agencia responsable de este sitio",
  updates: {
    heading: "Listas que se actualizan solas",
    text: "Las listas de solicitudes y las del personal se actualizan solas. Si las pausa, vuelva a cargar la página para ver las novedades.",
    pause: "Pausar las actualizaciones automáticas en este navegador",
  },
  topics: {
    help: {
      title: "Ayuda",
      intro:
        "Aquí puede comprobar que un documento es auténtico y consultar lo que esta agencia ha registrado. No necesita ninguna cuenta.",
      sections: {
        getCopy: {
          heading: "Obtener un certificado o una copia",
          text: "Elija el documento que necesita. Su página explica quién puede obtenerlo y qué hacer si la agencia aún no tiene sus datos. Los documentos se emiten en inglés, y usted puede agregar una traducción al español.",
          link: "Elegir un certificado o una copia",
        },
        check: {
          heading: "Comprobar un documento o una grabación",
          steps: [
            "Guarde el archivo tal como lo recibió. Un escaneo, una foto o la copia de una aplicación de mensajes es otro archivo.",
            "Suéltelo en la página de inicio. Si vino con un archivo terminado en .proof, suelte los dos juntos.",
            "Lea la respuesta y mire si el firmante es quien usted esperaba.",
          ],
          link: "Comprobar un archivo ahora",
        },
        answers: {
          heading: "Qué significan las respuestas",
          points: [
            "Verificado: el archivo es exactamente lo que se firmó y existía en la fecha indicada. Eso no dice que su contenido sea cierto.",
            "Alterado: el archivo difiere de aquel al que corresponde su prueba. En una grabación verá qué segundos difieren.",
            "No encontrado: este archivo exacto no se registró aquí. Pida el original y su prueba a quien se lo envió.",
            "Sustituido o revocado: era auténtico, pero ya no vale.",
            "No se puede decir: falta algo que la comprobación necesita. Eso no dice nada en contra del archivo.",
          ],
        },
        paper: {
          heading: "Si solo tiene una copia en papel",
          text: "Escanee el código QR del certificado o del extracto. La página que se abre muestra si ese documento existe y sigue vigente. De un extracto muestra también los nombres y demás datos que firmó el registro. No puede ver su copia en papel, así que compárelos usted.",
        },
        lookUp: {
          heading: "Consultar una inscripción",
          text: "Elija el registro y escriba el número, la parcela o el lugar. Verá su estado actual, las solicitudes pendientes y su historial. Algunos registros no son públicos.",
          link: "Consultar una inscripción ahora",
        },
        apply: {
          heading: "Solicitar un cambio",
          steps: [
            "Busque la inscripción y elija “Solicitar un cambio”.",
            "Elija qué debe ocurrir, por ejemplo una venta, y llene el formulario.",
            "Apruébelo con su llave de acceso y envíe el enlace de la solicitud a los demás que deban aprobarla.",
            "Cuando hayan aprobado todos los que exigen las reglas, el cambio queda inscrito. El enlace muestra cómo va.",
          ],
          text: "Si la inscripción aún no tiene su llave de acceso, la agencia comprueba primero su identidad y la agrega.",
          link: "Buscar su inscripción",
        },
        passkeys: {
          heading: "Llaves de acceso",
          text: "Una llave de acceso es una clave en su teléfono o computadora, que se desbloquea igual que el dispositivo. Hace las veces de su firma. Si la pierde, avise enseguida a la agencia.",
          link: "Crear una llave de acceso o ver qué espera su aprobación",
        },
        staff: {
          heading: "Para el personal y los desarrolladores",
          text: "El manual explica cómo certificar archivos, llevar registros y operar este sistema.",
          link: "Abrir el manual (en inglés)",
        },
      },
      contactText: (agency) => `Si tiene preguntas sobre un documento o una inscripción, comuníquese con ${agency}.`,
    },
    accessibility: {
      title: "Accesibilidad",
      intro:
        "Este sitio está hecho para cumplir las WCAG 2.1 en el nivel AA y la Sección 508. Todavía no las cumple en todos los puntos.",
      sections: {
        works: {
          heading: "Qué puede esperar",
          points: [
            "Puede usar las páginas con el teclado. Donde se puede soltar un archivo, también se puede elegir con un botón.",
            "Las páginas caben en la pantalla de un teléfono, y puede ampliar su texto.",
            "Una respuesta siempre se da con palabras, nunca solo con un color.",
            "Los certificados son archivos PDF etiquetados, para lectores de pantalla.",
          ],
        },
        limits: {
          heading: "Barreras conocidas",
          points: [
            "Las imágenes y grabaciones guardadas se muestran tal cual, sin descripciones ni subtítulos.",
            "En la copia de un documento escaneado, un lector de pantalla puede leer el certificado y el sello de inscripción, pero no las páginas escaneadas.",
            "La sesión del personal termina a las 12 horas, aunque esté en uso. Puede volver a iniciarla en la misma página, sin perder lo que escribió.",
            "El manual solo está en inglés.",
          ],
        },
        tested: {
          heading: "Cómo se ha probado",
          text: "Unas pruebas automáticas comprueban las páginas según estas normas y las manejan con el teclado. Esas pruebas solo encuentran algunas barreras. Nadie ha probado aún el sitio con un lector de pantalla.",
          link: "El informe de conformidad (en inglés)",
        },
      },
      contactText: (agency) =>
        `Si encuentra una barrera o necesita un documento en otro formato, comuníquese con ${agency}. Indique en qué página fue.`,
    },
    privacy: {
      title: "Privacidad",
      intro:
        "Qué llega a saber este sitio de usted y de sus archivos. La agencia puede tener además su propio aviso de privacidad.",
      sections: {
        files: {
          heading: "Sus archivos",
          text: "El archivo que comprueba se lee en su navegador y nunca se envía. Este sitio solo sabe por qué huella digital o entrada pregunta usted; con eso no se puede reconstruir el archivo. Un archivo solo se envía cuando el personal lo guarda, y entonces se cifra.",
        },
        public: {
          heading: "Qué es público",
          text: "Cualquiera puede leer la lista de entradas. De cada archivo registrado contiene la huella digital, el firmante, la hora y lo que este agregó, como un número de documento o el motivo de una revocación. De ella no se puede quitar nada.",
        },
        registers: {
          heading: "Registros",
          text: "Los nombres, las direcciones y los precios se guardan cifrados, y las reglas de cada registro dicen quién los ve. Se pueden borrar por orden legal. Los cambios de una inscripción, las claves públicas de las partes y los textos de objeciones y denegaciones se conservan para siempre. La dirección de correo para los avisos se guarda cifrada hasta que usted los cancele.",
          link: "Qué guardan los registros, en detalle (en inglés)",
        },
        visits: {
          heading: "Su visita",
          text: "Este sitio no tiene publicidad ni analítica, y no carga nada de otros sitios. Ve su dirección IP, y quien lo opera puede conservarla, con la hora y el tipo de petición. Los inicios de sesión y las peticiones rechazadas siempre se anotan.",
        },
        device: {
          heading: "Qué guarda su navegador",
          points: [
            "Su idioma y su moneda, si pausó las actualizaciones, las claves públicas del sistema y, si instala uno, un archivo de confianza.",
            "Una copia de estas páginas, para que funcionen sin conexión.",
            "Que su llave de acceso ha pedido avisos por correo, pero no la dirección.",
            "Qué llaves de acceso usó aquí. Su parte secreta queda en su dispositivo.",
            "Las tarjetas de otras personas, si decidió guardarlas.",
            "Una clave que oculta sus búsquedas en el historial del navegador, hasta que cierre la pestaña.",
            "Para el personal: cookies de inicio de sesión, una clave de firma y la lista de archivos que se están certificando.",
            "Para el personal: lo que escribió o adjuntó y no envió, cifrado, hasta que cierre la sesión o la pestaña.",
          ],
          text: "Para quitar todo esto, borre los datos de este sitio en su navegador. El personal tendrá que hacer inscribir una clave nueva.",
        },
      },
      contactText: (agency) =>
        `Para ver o corregir lo que se guarda sobre usted, o pedir que se borre, comuníquese con ${agency}.`,
    },
  },
};
