/** Spanish words about the end of a session, and about drafts. */
import type { words as en } from "../en/session.ts";

export const words: typeof en = {
  idle: {
    heading: "¿Sigue ahí?",
    text: "Para proteger los datos, su sesión terminará en menos de 2 minutos. Lo que escribió se conserva.",
    stay: "Mantener la sesión abierta",
  },
  closing: {
    text: "Su sesión terminará en menos de 2 minutos, porque la inició hace 12 horas. Después podrá iniciar sesión de nuevo en esta página. Lo que escribió se conserva.",
    dismiss: "Entendido",
  },
  ended: {
    heading: "Su sesión terminó",
    text: "Inicie sesión de nuevo para continuar donde estaba. Lo que escribió se conserva, y queda oculto hasta entonces.",
    operator: "Abra un enlace de acceso nuevo en otra pestaña, y vuelva a esta. Este comando muestra un enlace:",
    somebodyElse: "Si otra persona inicia sesión, se borra el trabajo sin enviar.",
    leave: "Borrar el trabajo sin enviar y salir",
  },
  left: "Esta página se está cerrando. Si no se cierra, vuelva a cargarla.",
  renewed: "Ya inició sesión de nuevo. Cierre esta pestaña y continúe en la que estaba trabajando.",
  unreadableAddress: "Por privacidad, este enlace no recupera lo que se escribió o escaneó. Ingréselo de nuevo.",
  restored: {
    text: "Se conservó lo que escribió antes en esta página. Revíselo antes de enviarlo.",
    lostFiles: (names) => `El navegador no conservó todos los archivos. Adjunte de nuevo: ${names.join(", ")}`,
    discard: "Descartarlo y empezar de nuevo",
  },
};
