/** The clients that fit a deployment: see `sim/client/usualClients.ts`. */
export { clientsFor, locatorOf, zonesOf } from '../../sim/client/usualClients.ts';
