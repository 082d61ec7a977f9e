/** The county's map, coloured by what the land register says now, and the record of the chosen parcel. */
import type { RegisterRecord } from "@attestry/core/client";
import type { RefObject, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { CountyMap, ParcelBadge } from "../county/county-map.ts";
import type { Point } from "../county/county-survey.ts";
import { useTexts } from "./parts/language.ts";
import { StaffLink } from "./parts/portal-links.tsx";
import { ApiError, useRemote, useTour } from "./parts/tour-client.ts";

const en = {
  heading: "The county’s land register",
  map: (count: number) => `A map of ${count} parcels on both sides of a river`,
  choose: "Choose a parcel here or on the map",
  park: "Town Park",
  badges: {
    imported: "Not sold",
    sold: "Sold",
    mortgaged: "Mortgaged",
    pending: "Sale pending",
    frozen: "Frozen by a court",
    refused: "Needs repair",
  },
  owner: "Owner",
  mortgage: (amount: string, lender: string) => `Mortgage of ${amount}, for ${lender}`,
  history: (record: string) => `History of title ${record}`,
  steps: {
    "take-over": "Entered from the old books",
    transfer: "Sold",
    charge: "Mortgaged",
    discharge: "Mortgage paid off",
    freeze: "Frozen by a court",
  },
  entry: (index: number) => `registration ${index}`,
  waiting: "waiting for signatures",
  mismatch: "This record differs from the audit trail, so the server refuses to show it. Repair it in chapter 2.",
  stopped: "The register is unavailable while the server is stopped.",
  noColorsNote: "The map has no colors because the register is unavailable.",
  portalLink: "Open it in the portal",
};
const es: typeof en = {
  heading: "El registro de la propiedad del condado",
  map: (count) => `Un mapa de ${count} parcelas a ambos lados de un río`,
  choose: "Elija una parcela, aquí o en el mapa",
  park: "Parque",
  badges: {
    imported: "Mismo titular",
    sold: "Vendida",
    mortgaged: "Hipotecada",
    pending: "Venta pendiente",
    frozen: "Bloqueo judicial",
    refused: "Necesita reparación",
  },
  owner: "Titular",
  mortgage: (amount, lender) => `Hipoteca de ${amount}, a favor de ${lender}`,
  history: (record) => `Historial del título ${record}`,
  steps: {
    "take-over": "Trasladada de los libros antiguos",
    transfer: "Vendida",
    charge: "Hipotecada",
    discharge: "Hipoteca cancelada",
    freeze: "Bloqueo judicial",
  },
  entry: (index) => `entrada ${index}`,
  waiting: "espera firmas",
  mismatch: "Rechazado: esta inscripción no concuerda con el historial de auditoría. Repárela en el capítulo 2.",
  stopped: "El registro no responde mientras el servidor está detenido.",
  noColorsNote: "Los colores vienen del registro, que ahora no responde.",
  portalLink: "Abrirla en el portal",
};

const toSvgPath = (points: readonly Point[]): string => `M${points.join("L")}`;

export function CountyView(): VNode {
  const texts = useTexts({ en, es });
  const section = useRef<HTMLElement>(null);
  const changeCount = useChangesWhileVisible(section);
  const { value: map } = useRemote<CountyMap>("map", changeCount);
  const [selectedNumber, setSelectedNumber] = useState<string>();
  if (map === undefined) return <section ref={section} class="card county county--loading" />;
  const usedBadges = Object.values(map.marks ?? {});
  const number = selectedNumber ?? map.featured;
  return (
    <section ref={section} class="card county" aria-label={texts.heading}>
      <div class="county__map">
        <MapDrawing map={map} selectedNumber={number} onSelect={setSelectedNumber} />
        {map.marks === undefined ? (
          <p class="legend">{texts.noColorsNote}</p>
        ) : (
          <ul class="legend">
            {(Object.keys(texts.badges) as ParcelBadge[])
              .filter((badge) => usedBadges.includes(badge))
              .map((badge) => (
                <li key={badge} data-mark={badge}>
                  {texts.badges[badge]}
                </li>
              ))}
          </ul>
        )}
      </div>
      <div class="county__record">
        <label class="field">
          {texts.choose}
          <select value={number} onChange={({ currentTarget }) => setSelectedNumber(currentTarget.value)}>
            {map.parcels.map((parcel) => (
              <option key={parcel.number} value={parcel.number}>
                {parcel.address}
              </option>
            ))}
          </select>
        </label>
        <ParcelHistory number={number} changeCount={changeCount} />
      </div>
    </section>
  );
}

/**
 * Returns the tour's `changeCount` counter, but updates it only while the element is on screen. Each update reloads the
 * map, which needs an export of the whole register.
 */
function useChangesWhileVisible(element: RefObject<HTMLElement | null>): number {
  const { changeCount } = useTour();
  const [visibleChanges, setVisibleChanges] = useState(changeCount);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && setVisibleChanges(changeCount),
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, changeCount]);
  return visibleChanges;
}

interface MapDrawingProps {
  readonly map: CountyMap;
  readonly selectedNumber: string;
  onSelect(number: string): void;
}

/** The map for mouse and touch. The list beside it offers the same choices to keyboards and screen readers. */
function MapDrawing({ map, selectedNumber, onSelect }: MapDrawingProps): VNode {
  const texts = useTexts({ en, es });
  const { size, parcels, marks, river, park, bridges, streets } = map;
  const handlePointerUp = ({ target }: Event): void =>
    onSelect((target as SVGElement).dataset["parcel"] ?? selectedNumber);
  const parkCenter = (axis: 0 | 1): number => park.reduce((sum, point) => sum + point[axis], 0) / park.length;
  return (
    <svg
      viewBox={`0 0 ${size.join(" ")}`}
      role="img"
      aria-label={texts.map(parcels.length)}
      onPointerUp={handlePointerUp}
    >
      <path class="map__bank" d={toSvgPath(river)} />
      <path class="map__river" d={toSvgPath(river)} />
      <path class="map__bridge" d={bridges.map(toSvgPath).join("")} />
      <path class="map__park" d={`${toSvgPath(park)}Z`} />
      <text x={parkCenter(0)} y={parkCenter(1) + 4} class="map__name">
        {texts.park}
      </text>
      {parcels.map(({ number, corners, address }) => (
        <path
          key={number}
          class="map__parcel"
          d={`${toSvgPath(corners)}Z`}
          data-parcel={number}
          data-mark={marks?.[number]}
        >
          <title>{address}</title>
        </path>
      ))}
      <path class="map__houses" d={parcels.map(({ house }) => `${toSvgPath(house)}Z`).join("")} />
      {streets.map(({ name, line }, index) => (
        <g key={name}>
          <path id={`street-${index}`} d={toSvgPath(line)} fill="none" />
          <text class="map__name" dy="3.5">
            <textPath href={`#street-${index}`} startOffset="50%">
              {name}
            </textPath>
          </text>
        </g>
      ))}
      <path
        class="map__chosen"
        d={`${toSvgPath(parcels.find(({ number }) => number === selectedNumber)?.corners ?? [[0, 0]])}Z`}
      />
    </svg>
  );
}

function ParcelHistory({
  number,
  changeCount,
}: {
  readonly number: string;
  readonly changeCount: number;
}): VNode | null {
  const texts = useTexts({ en, es });
  const { value: record, error } = useRemote<RegisterRecord>(`parcels/${number}`, changeCount);
  if (error !== undefined)
    return (
      <p class="county__refused">
        {error instanceof ApiError && error.code === "UNAVAILABLE_MISMATCH" ? texts.mismatch : texts.stopped}
      </p>
    );
  if (record === undefined) return null;
  const stepLabelOf = (step: string): string => (texts.steps as Record<string, string>)[step] ?? step;
  return (
    <div aria-live="polite">
      <p class="label">{texts.owner}</p>
      <p class="county__owner">{record.holders.map(({ name }) => name).join(", ")}</p>
      {record.entries.map(
        ({ id, kind, amount = 0, name = "" }) =>
          kind === "mortgage" && (
            <p key={id} class="label">
              {texts.mortgage(`$${(amount / 100).toLocaleString("en-US")}`, name)}
            </p>
          ),
      )}
      <p class="label">{texts.history(record.number)}</p>
      <ol class="history">
        {record.applications.map(({ application }) => (
          <li key={`application ${application}`} class="history__pending">
            {texts.badges.pending} <small>{texts.waiting}</small>
          </li>
        ))}
        {record.steps
          .toSorted((a, b) => b.version - a.version)
          .slice(0, 4)
          .map(({ version, name, entryIndex }) => (
            <li key={version}>
              {stepLabelOf(name)} <small>{texts.entry(entryIndex)}</small>
            </li>
          ))}
      </ol>
      <StaffLink href={`/registers/land/records/${record.number}`}>{texts.portalLink}</StaffLink>
    </div>
  );
}
