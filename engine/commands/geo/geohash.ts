/**
 * Encodes positions as 52-bit numbers: longitude and latitude are each halved 26 times, and the resulting bits
 * alternate. Also finds the ranges of these numbers that cover the surroundings of a position.
 *
 * A box is given by its column and row in a grid of 2^step x 2^step boxes. Positions on the eastern or northern edge of
 * the map have a column or row beyond the last one.
 * Source: geohash.c and geohash_helper.c of Redis 7.0, for which boxes are searched and in which order.
 */
import { PI, asin, cos, sin } from '../../core/math.ts';

export const LONGITUDE_MAX = 180;
export const LATITUDE_MAX = 85.05112878;
const STEPS = 26;
const EARTH_RADIUS_METRES = 6372797.560856;
/** Half the width of the Mercator projection. */
const MERCATOR_MAX_METRES = 20037726.37;
const DEGREE = PI / 180;

export interface GeoPoint {
  readonly longitude: number;
  readonly latitude: number;
}

interface Box {
  readonly step: number;
  readonly column: number;
  readonly row: number;
}

/** The searched area: a circle, or a rectangle given by its width and height. In metres. */
export type Shape =
  | { readonly kind: 'circle'; readonly center: GeoPoint; readonly radius: number }
  | { readonly kind: 'box'; readonly center: GeoPoint; readonly width: number; readonly height: number };

/** Scores from `min` up to, but not including, `max`. */
export interface ScoreRange {
  readonly min: number;
  readonly max: number;
}

/**
 * Alternates the bits of `row` and `column`, beginning with the column. At the edge of the map each may have 27 bits.
 */
const interleave = (column: number, row: number): number => {
  let value = 0;
  for (let bit = STEPS; bit >= 0; bit--) {
    const size = powerOfTwo(bit);
    value = value * 4 + (Math.floor(column / size) % 2) * 2 + (Math.floor(row / size) % 2);
  }
  return value;
};

/** Returns 2^`exponent`, for exponents up to 52. */
const powerOfTwo = (exponent: number): number => (exponent < 30 ? 1 << exponent : 0x40000000 * (1 << (exponent - 30)));

const encodeBox = ({ longitude, latitude }: GeoPoint, step: number, latitudeMax: number): Box => {
  const boxes = powerOfTwo(step);
  return {
    step,
    column: Math.floor(((longitude + LONGITUDE_MAX) / (2 * LONGITUDE_MAX)) * boxes),
    row: Math.floor(((latitude + latitudeMax) / (2 * latitudeMax)) * boxes),
  };
};

/** Returns a position's score as text, because on the eastern edge the score is too large for an exact double. */
export const pointScoreText = (place: GeoPoint): string => {
  const { column, row } = encodeBox(place, STEPS, LATITUDE_MAX);
  const boxes = powerOfTwo(STEPS);
  const onEdge = column === boxes ? BigInt(boxes) * BigInt(boxes) * 2n : 0n;
  return String(onEdge + BigInt(interleave(column % boxes, row)));
};

/** Extracts the even-numbered bits of a 32-bit value. */
const everyOther = (bits: number): number => {
  let value = bits & 0x55555555;
  value = (value | (value >>> 1)) & 0x33333333;
  value = (value | (value >>> 2)) & 0x0f0f0f0f;
  value = (value | (value >>> 4)) & 0x00ff00ff;
  return (value | (value >>> 8)) & 0xffff;
};

/** The centre of the box for a score. Any score is accepted and converted to 64 bits, as in Redis. */
export const decodeGeoPoint = (score: number): GeoPoint => {
  const isPlain = score >= 0 && score < powerOfTwo(52);
  const wide = isPlain ? 0n : BigInt.asUintN(64, BigInt(Number.isFinite(score) ? Math.trunc(score) : 0));
  const high = isPlain ? Math.floor(score / 0x100000000) : Number(wide >> 32n);
  const low = (isPlain ? score % 0x100000000 : Number(wide & 0xffffffffn)) | 0;
  const row = everyOther(low) + everyOther(high | 0) * 65536;
  const column = everyOther(low >>> 1) + everyOther((high | 0) >>> 1) * 65536;
  const boxes = powerOfTwo(STEPS);
  return {
    longitude: clamped(middle(column, boxes, LONGITUDE_MAX), LONGITUDE_MAX),
    latitude: clamped(middle(row, boxes, LATITUDE_MAX), LATITUDE_MAX),
  };
};

const edge = (place: number, boxes: number, limit: number): number => -limit + (place / boxes) * (2 * limit);
const middle = (place: number, boxes: number, limit: number): number =>
  (edge(place, boxes, limit) + edge(place + 1, boxes, limit)) / 2;
const clamped = (value: number, limit: number): number => Math.max(-limit, Math.min(limit, value));

/** Distance in metres between positions of the same longitude. */
const latitudeDistance = (one: number, other: number): number =>
  EARTH_RADIUS_METRES * Math.abs(other * DEGREE - one * DEGREE);

/** Distance in metres on the sphere (haversine formula). */
export const distanceBetween = (one: GeoPoint, other: GeoPoint): number => {
  const v = sin((other.longitude * DEGREE - one.longitude * DEGREE) / 2);
  if (v === 0) return latitudeDistance(one.latitude, other.latitude);
  const u = sin((other.latitude * DEGREE - one.latitude * DEGREE) / 2);
  const a = u * u + cos(one.latitude * DEGREE) * cos(other.latitude * DEGREE) * v * v;
  return 2 * EARTH_RADIUS_METRES * asin(Math.sqrt(a));
};

/** Distance of a position from the centre of the shape; null if it is outside. */
export const distanceWithin = (shape: Shape, place: GeoPoint): number | null => {
  const { center } = shape;
  if (shape.kind === 'circle') {
    const distance = distanceBetween(center, place);
    return distance > shape.radius ? null : distance;
  }
  if (latitudeDistance(place.latitude, center.latitude) > shape.height / 2) return null;
  const across = distanceBetween(place, { longitude: center.longitude, latitude: place.latitude });
  return across > shape.width / 2 ? null : distanceBetween(center, place);
};

/** Returns the geohash precision at which a box and its neighbours usually cover a circle of this radius. */
const stepFor = (radius: number, latitude: number): number => {
  if (radius === 0) return STEPS;
  let step = 1;
  for (let reach = radius; reach < MERCATOR_MAX_METRES; reach *= 2) step++;
  step -= 2;
  const towardsPole = Math.abs(latitude);
  // Boxes are narrower near the poles.
  if (towardsPole > 66) step--;
  if (towardsPole > 80) step--;
  return Math.max(1, Math.min(STEPS, step));
};

interface Bounds {
  readonly west: number;
  readonly east: number;
  readonly south: number;
  readonly north: number;
}

const boundsOf = (shape: Shape): Bounds => {
  const {
    center: { longitude, latitude },
  } = shape;
  const halfHeight = shape.kind === 'circle' ? shape.radius : shape.height / 2;
  const halfWidth = shape.kind === 'circle' ? shape.radius : shape.width / 2;
  const up = halfHeight / EARTH_RADIUS_METRES / DEGREE;
  // A degree of longitude is shortest on the side that is nearer to a pole.
  const nearPole = latitude < 0 ? latitude - up : latitude + up;
  const across = halfWidth / EARTH_RADIUS_METRES / cos(nearPole * DEGREE) / DEGREE;
  return { west: longitude - across, east: longitude + across, south: latitude - up, north: latitude + up };
};

const areaOf = ({ step, column, row }: Box): Bounds => {
  const boxes = powerOfTwo(step);
  return {
    west: edge(column, boxes, LONGITUDE_MAX),
    east: edge(column + 1, boxes, LONGITUDE_MAX),
    south: edge(row, boxes, LATITUDE_MAX),
    north: edge(row + 1, boxes, LATITUDE_MAX),
  };
};

/** Returns the box at this column and row offset, wrapping around at the edges of the map. */
const neighbour = ({ step, column, row }: Box, columns: number, rows: number): Box => {
  const boxes = powerOfTwo(step);
  return {
    step,
    column: columns === 0 ? column : (column + columns + boxes) % boxes,
    row: rows === 0 ? row : (row + rows + boxes) % boxes,
  };
};

/** The offsets of the centre box and its neighbours, in search order. Columns count east, and rows north. */
const NEIGHBOUR_OFFSETS: readonly (readonly [columns: number, rows: number])[] = [
  [0, 0],
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
  [1, 1],
  [-1, 1],
  [1, -1],
  [-1, -1],
];

/** The ranges of scores that cover the shape, in Redis's search order. */
export const rangesFor = (shape: Shape): readonly ScoreRange[] => {
  const bounds = boundsOf(shape);
  const { center } = shape;
  const reach =
    shape.kind === 'circle'
      ? shape.radius
      : Math.sqrt((shape.width / 2) * (shape.width / 2) + (shape.height / 2) * (shape.height / 2));
  let box = encodeBox(center, stepFor(reach, center.latitude), LATITUDE_MAX);
  if (box.step > 1 && !neighboursCover(box, bounds)) box = encodeBox(center, box.step - 1, LATITUDE_MAX);
  const area = areaOf(box);
  const searched: Box[] = [];
  for (const [columns, rows] of NEIGHBOUR_OFFSETS) {
    if (box.step >= 2 && isNeedless(area, bounds, columns, rows)) continue;
    const next = neighbour(box, columns, rows);
    const last = searched.at(-1);
    // With few large boxes, neighbours may be the same box. As in Redis, the first box is not compared.
    if (searched.length > 1 && last?.column === next.column && last.row === next.row) continue;
    searched.push(next);
  }
  return searched.map(({ step, column, row }) => {
    const unit = powerOfTwo(STEPS - step);
    const min = interleave(column * unit, row * unit);
    return { min, max: min + unit * unit };
  });
};

/** Whether the neighbours reach the bounds on all four sides. */
const neighboursCover = (box: Box, bounds: Bounds): boolean =>
  areaOf(neighbour(box, 0, 1)).north >= bounds.north &&
  areaOf(neighbour(box, 0, -1)).south <= bounds.south &&
  areaOf(neighbour(box, 1, 0)).east >= bounds.east &&
  areaOf(neighbour(box, -1, 0)).west <= bounds.west;

/** Whether a neighbouring box can be skipped, because the centre box already covers the bounds on that side. */
const isNeedless = (area: Bounds, bounds: Bounds, columns: number, rows: number): boolean =>
  (rows < 0 && area.south < bounds.south) ||
  (rows > 0 && area.north > bounds.north) ||
  (columns < 0 && area.west < bounds.west) ||
  (columns > 0 && area.east > bounds.east);

const ALPHABET = '0123456789bcdefghjkmnpqrstuvwxyz';
const TEXT_LENGTH = 11;
/** The latitude limit of standard geohash strings, which include the poles. */
const TEXT_LATITUDE_MAX = 90;
const BITS_PER_LETTER = 5;

/** The standard text form (geohash.org): eleven characters, of which the last carries no information. */
export const geohashText = (place: GeoPoint): string => {
  const { column, row } = encodeBox(place, STEPS, TEXT_LATITUDE_MAX);
  const bits = interleave(column, row);
  let text = '';
  for (let letter = 1; letter < TEXT_LENGTH; letter++) {
    text += ALPHABET.charAt(Math.floor(bits / powerOfTwo(STEPS * 2 - letter * BITS_PER_LETTER)) % 32);
  }
  return `${text}0`;
};
