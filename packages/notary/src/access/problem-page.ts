/** The page after a failed sign-in: one sentence, and links to continue. No scripts, no external assets. */

import type { ErrorCode } from "@attestry/core";
import { sendPlainPage } from "@attestry/platform/internal/http";
import type { FastifyReply } from "fastify";

type Language = "en" | "es";

interface ProblemPageWords {
  readonly title: string;
  readonly retryLabel: string;
  readonly homeLabel: string;
  readonly problems: Partial<Readonly<Record<ErrorCode, string>>>;
  readonly defaultProblem: string;
}

const words: Readonly<Record<Language, ProblemPageWords>> = {
  en: {
    title: "You are not signed in",
    retryLabel: "Try again",
    homeLabel: "Go to the front page",
    problems: {
      UNAVAILABLE_SIGN_IN: "The sign-in service cannot be reached at the moment. Try again in a few minutes.",
      POLICY_SIGN_IN: "This sign-in is not valid: it took too long, was used before, or was refused. Start again.",
      POLICY_FORBIDDEN: "Your account is known, but it has no role here. Ask an administrator for one.",
      POLICY_RATE: "There were too many attempts from here. Wait a minute, then try again.",
      NOT_FOUND: "This sign-in service does not exist here.",
    },
    defaultProblem: "The sign-in failed. Try again, or ask an administrator.",
  },
  es: {
    title: "No se inició la sesión",
    retryLabel: "Intentar de nuevo",
    homeLabel: "Ir a la página principal",
    problems: {
      UNAVAILABLE_SIGN_IN:
        "No se puede conectar con el servicio de inicio de sesión en este momento. No se perdió nada. Inténtelo en unos minutos.",
      POLICY_SIGN_IN:
        "Este inicio de sesión no se puede usar: tardó demasiado, ya se usó o fue rechazado. Empiece de nuevo.",
      POLICY_FORBIDDEN: "Su cuenta es conocida, pero no tiene ninguna función aquí. Pídasela a un administrador.",
      POLICY_RATE: "Hubo demasiados intentos desde aquí. Espere un minuto e inténtelo de nuevo.",
      NOT_FOUND: "Aquí no existe esa forma de iniciar sesión.",
    },
    defaultProblem: "No se pudo iniciar sesión. Inténtelo de nuevo o consulte a un administrador.",
  },
};

/** @param retryPath path that starts the same sign-in again, on this server; undefined if there is none */
export function sendProblemPage(
  reply: FastifyReply,
  {
    status,
    code,
    retryPath,
    acceptLanguage,
  }: { status: number; code: ErrorCode; retryPath: string | undefined; acceptLanguage: string },
): FastifyReply {
  const language: Language = /^\s*es\b/i.test(acceptLanguage) ? "es" : "en";
  const { title, problems, defaultProblem, homeLabel, retryLabel: retry } = words[language];
  const link = retryPath === undefined ? "" : `<p><a href="${retryPath}">${retry}</a></p>\n`;
  const body = `<h1>${title}</h1>\n<p>${problems[code] ?? defaultProblem}</p>\n${link}<p><a href="/">${homeLabel}</a></p>`;
  return sendPlainPage(reply.code(status).header("cache-control", "no-store"), title, body, language);
}
