/** After the chapters: the rest of the county in the portal, and how to start your own notary. */
import type { VNode } from "preact";
import { useTexts } from "./parts/language.ts";
import { StaffPlaces } from "./parts/staff-places.tsx";
import { callApi } from "./parts/tour-client.ts";

const en = {
  title: "Look around",
  intro: "These buttons sign you in to the portal as the county’s administrator, who can open every page.",
  destinations: {
    "/staff/work": ["The work queue", "Applications waiting for a clerk."],
    "/registers/instruments/day-book": ["The daily report", "Today’s recorded documents and fees."],
    "/registers?in=instruments&q=Larkspur+Savings": ["The grantor–grantee index", "A mortgage and its release."],
    "/registers/births/records/B-101": ["A birth", "Closed to the public, open to staff."],
    "/registers/court-orders/records/CV-17": ["A court order", "It freezes a title until the heirs are known."],
    "/vault": ["Stored files", "Videos, a bus route and deeds."],
    "/notarize": ["Certify a file", "Try your own file. It stays on your computer."],
    "/admin/people": ["The staff", "Staff members and their permissions."],
    "/status": ["System status", "The audit trail and who confirms it."],
  },
  ownNotaryIntro: "To start your own server, without demo data or shortcuts, run",
  orInClone: "or, in a clone,",
  manual: "Read the manual",
};
const es: typeof en = {
  title: "Eche un vistazo",
  intro: "Estos botones inician la sesión de administración, que puede abrir todas las páginas.",
  destinations: {
    "/staff/work": ["Los pendientes", "Solicitudes que esperan al personal."],
    "/registers/instruments/day-book": ["El informe diario", "Lo inscrito hoy y las cuotas cobradas."],
    "/registers?in=instruments&q=Larkspur+Savings": [
      "El índice de otorgantes y beneficiarios",
      "Una hipoteca y su cancelación.",
    ],
    "/registers/births/records/B-101": ["Un nacimiento", "Cerrado al público, abierto al personal."],
    "/registers/court-orders/records/CV-17": ["Una orden judicial", "Bloquea un título hasta conocer a los herederos."],
    "/vault": ["Archivos guardados", "Videos, el trayecto de un autobús y escrituras guardadas."],
    "/notarize": ["Certificar un archivo", "Uno suyo. No sale de su computadora."],
    "/admin/people": ["El personal", "Quién trabaja aquí y qué puede hacer."],
    "/status": ["El estado del sistema", "Su historial de auditoría y quién responde de él."],
  },
  ownNotaryIntro: "Para iniciar su propio servidor, sin datos de demo ni atajos, ejecute",
  orInClone: "o, en un clon,",
  manual: "Leer el manual",
};

export function Explore(): VNode {
  const texts = useTexts({ en, es });

  async function preparePage(path: string): Promise<string> {
    await callApi("office"); // some of these records are still being made just after the first start
    return path;
  }

  return (
    <section class="chapter" id="explore" aria-labelledby="explore-title">
      <div class="sheet">
        <h2 id="explore-title">{texts.title}</h2>
        <p class="intro">{texts.intro}</p>
        <StaffPlaces places={texts.destinations} preparePage={preparePage} />
        <p>
          {texts.ownNotaryIntro} <code>attestry up</code> {texts.orInClone} <code>npm run up</code>.{" "}
          <a href="/manual" target="portal">
            {texts.manual}
          </a>
        </p>
      </div>
    </section>
  );
}
