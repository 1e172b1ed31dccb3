/**
 * Helpers for the geo commands: parsing positions and units, and formatting positions and distances.
 * Source: geo.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { ErrorReply, RawReply, type Reply, error } from '../../protocol/reply.ts';
import type { Call } from '../command.ts';
import { readDouble } from '../doubleArgument.ts';
import { type GeoPoint, LATITUDE_MAX, LONGITUDE_MAX } from './geohash.ts';
import { longDoubleText } from '../longDouble.ts';

const METRES: Readonly<Record<string, number>> = { m: 1, km: 1000, ft: 0.3048, mi: 1609.34 };
const UNKNOWN_UNIT = error('ERR unsupported unit provided. please use M, KM, FT, MI');

/** Returns the number of metres in a unit. */
export const readUnit = (argument: Bytes): number | ErrorReply => {
  const name = argument.toLowerCase();
  return Object.hasOwn(METRES, name) ? (METRES[name] as number) : UNKNOWN_UNIT;
};

export const readGeoPoint = (longitudeText: Bytes, latitudeText: Bytes): GeoPoint | ErrorReply => {
  const longitude = readDouble(longitudeText);
  if (longitude instanceof ErrorReply) return longitude;
  const latitude = readDouble(latitudeText);
  if (latitude instanceof ErrorReply) return latitude;
  if (Math.abs(longitude) > LONGITUDE_MAX || Math.abs(latitude) > LATITUDE_MAX) {
    return error(`ERR invalid longitude,latitude pair ${sixDecimals(longitude)},${sixDecimals(latitude)}`);
  }
  return { longitude, latitude };
};

const sixDecimals = (value: number): string => (Number.isFinite(value) ? value.toFixed(6) : value > 0 ? 'inf' : '-inf');

/** Formats a distance with four decimals. */
export const distanceText = (distance: number): Bytes => bytes(distance.toFixed(4));

/** A coordinate with up to 17 decimals, as a double in RESP3. */
const coordinateReply = (call: Call, value: number): Reply => {
  let whole = value;
  let exponent = 0;
  for (; !Number.isInteger(whole); whole *= 2) exponent--;
  const text = longDoubleText({ mantissa: BigInt(whole), exponent });
  return call.client.protocol === 3 ? new RawReply(`,${text}\r\n`) : text;
};

export const geoPointReply = (call: Call, { longitude, latitude }: GeoPoint): Reply => [
  coordinateReply(call, longitude),
  coordinateReply(call, latitude),
];
