/** The supported formats, for errors about files in none of them. */
import { type Said, said } from '../../../engine/core/said.ts';

export const FORMATS: Said = said`a Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, or a cluster's nodes.conf`;
export const UNSUPPORTED_FORMAT: Said = said`is not in a supported format; pass ${FORMATS}`;
