/** The land of the invented county: blocks of parcels on both sides of a river. The same at every start. */

/** Metres east and south of the county's corner. */
export type Point = readonly [x: number, y: number];

export interface Parcel {
  /** The number of its record. */
  readonly number: string;
  readonly address: string;
  /** Square metres. */
  readonly area: number;
  readonly corners: readonly Point[];
  readonly house: readonly Point[];
}

const blockSize = { width: 150, depth: 38, street: 16 };
const columnCount = 5;
const parkBlock = { column: 3, row: 1 };
const blockRows = [
  { top: 34, streets: ["Hill Road", "Maple Street"] },
  { top: 126, streets: ["Maple Street", "River Street"] },
  { top: 286, streets: ["Mill Lane", "Orchard Street"] },
  { top: 378, streets: ["Orchard Street", "Quarry Road"] },
] as const;

/** A number from 0 to 1 that looks random and depends on its arguments alone. */
export function seededRandom(...seeds: number[]): number {
  let state = 0x9e3779b9;
  for (const seed of [...seeds, 1, 2]) state = Math.imul(state ^ (state >>> 15) ^ seed, 0x85ebca6b);
  return ((state ^ (state >>> 13)) >>> 0) / 2 ** 32;
}

/** Shifts a point of the street grid, so that the streets follow the river's bends. */
function bend(x: number, y: number): Point {
  const roundToTenths = (value: number): number => Math.round(value * 10) / 10;
  return [roundToTenths(x + 9 * Math.sin(y / 120 + 0.6)), roundToTenths(y + 15 * Math.sin(x / 150 + 0.4))];
}

function bentRectangle(x: number, y: number, width: number, depth: number): Point[] {
  return [bend(x, y), bend(x, y + depth), bend(x + width, y + depth), bend(x + width, y)];
}

function horizontalLine(y: number, from: number, to: number): Point[] {
  const count = Math.ceil(Math.abs(to - from) / 20);
  return Array.from({ length: count + 1 }, (_, index) => bend(from + ((to - from) * index) / count, y));
}

const leftOf = (column: number): number => 28 + column * (blockSize.width + blockSize.street);

/** One side of a block: the houses face its northern street, or its southern one. */
function parcelsOfBlockSide(row: number, column: number, side: 0 | 1): Omit<Parcel, "number">[] {
  const { top, streets } = blockRows[row] ?? blockRows[0];
  const count = 5 + Math.floor(seededRandom(row, column, side) * 3);
  const edgeX = (index: number): number => {
    const jitter = index % count === 0 ? 0 : 0.4 * seededRandom(row, column, side, index) - 0.2;
    return leftOf(column) + (blockSize.width * (index + jitter)) / count;
  };
  return Array.from({ length: count }, (_, index) => {
    const x = edgeX(index);
    const y = top + side * blockSize.depth;
    const width = edgeX(index + 1) - edgeX(index);
    const houseWidth = width * (0.42 + 0.2 * seededRandom(index, row, column));
    const houseDepth = 9 + 5 * seededRandom(index, column, side);
    return {
      address: `${100 * (column + 1) + 2 * index + 2 - side} ${streets[side]}`,
      area: Math.round(width * blockSize.depth),
      corners: bentRectangle(x, y, width, blockSize.depth),
      house: bentRectangle(
        x + (width - houseWidth) / 2,
        side === 0 ? y + 6 : y + blockSize.depth - 6 - houseDepth,
        houseWidth,
        houseDepth,
      ),
    };
  });
}

export const parcels: readonly Parcel[] = blockRows
  .flatMap((_, row) =>
    Array.from({ length: columnCount }, (_, column) =>
      row === parkBlock.row && column === parkBlock.column
        ? []
        : [...parcelsOfBlockSide(row, column, 0), ...parcelsOfBlockSide(row, column, 1)],
    ).flat(),
  )
  .map((parcel, index) => ({ number: String(1001 + index), ...parcel }));

export function parcelAt(address: string): Parcel {
  const found = parcels.find((parcel) => parcel.address === address);
  if (found === undefined) throw new TypeError(`The county has no parcel at ${address}.`);
  return found;
}

export interface Scenery {
  readonly size: Point;
  readonly river: readonly Point[];
  readonly park: readonly Point[];
  readonly bridges: readonly (readonly Point[])[];
  readonly streets: readonly { readonly name: string; readonly line: readonly Point[] }[];
}

const westBridgeX = leftOf(1) - blockSize.street / 2;
const eastBridgeX = leftOf(4) - blockSize.street / 2;
const streetYByName = { "Maple Street": 118, "River Street": 210, "Mill Lane": 278, "Orchard Street": 370 };

export const scenery: Scenery = {
  size: [872, 488],
  river: horizontalLine(244, -20, 900),
  park: [...horizontalLine(126, leftOf(3), leftOf(3) + 150), ...horizontalLine(202, leftOf(3) + 150, leftOf(3))],
  bridges: [westBridgeX, eastBridgeX].map((x) => [bend(x, 214), bend(x, 274)]),
  streets: Object.entries(streetYByName).map(([name, y]) => ({ name, line: horizontalLine(y, leftOf(2), leftOf(3)) })),
};

/** A round trip over both bridges. */
export const busRoute: readonly Point[] = [
  ...horizontalLine(118, westBridgeX, eastBridgeX),
  ...horizontalLine(370, eastBridgeX, westBridgeX),
  bend(westBridgeX, 118),
];

/** A survey flight in lanes between the bridges. */
export const droneRoute: readonly Point[] = [150, 250].flatMap((y) => [
  ...horizontalLine(y, westBridgeX, eastBridgeX),
  ...horizontalLine(y + 50, eastBridgeX, westBridgeX),
]);

/** Longitude and latitude (RFC 7946), on a prairie where there is no town. */
export function toCoordinates([x, y]: Point): readonly [longitude: number, latitude: number] {
  return [Number((-101.9 + x / 79_000).toFixed(7)), Number((44.8 - y / 111_320).toFixed(7))];
}
