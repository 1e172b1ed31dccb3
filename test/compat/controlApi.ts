/** The control API of `up` as its OpenAPI description promised it, and whether this build keeps that promise. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { up } from '../../scenarios/api/up.ts';
import { openApi } from '../../scenarios/node/live/openApi.ts';

interface Body {
  readonly content: { readonly 'application/json': { readonly schema: { $ref?: string; properties?: object } } };
}

interface Api {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: object;
}

interface Operation {
  readonly operationId: string;
  readonly parameters?: readonly { readonly name: string }[];
  readonly requestBody?: Body;
  readonly responses: Readonly<Record<string, Body>>;
}

export interface KeptRoutes {
  /** A line for each operation's id, each field that it takes, and each of its statuses. */
  readonly promises: readonly string[];
  /** In order. `returns`: the schema of the reply, in `components`. */
  readonly requests: readonly { readonly request: string; readonly returns: string }[];
  readonly components: object;
}

const REQUESTS: readonly string[] = [
  'GET /state',
  'POST /inject {"do":"kill","target":"primary"}',
  'POST /skip {"ms":8000}',
  'POST /wait {"event":"failover","after":0,"timeoutMs":30000}',
  'GET /events?after=1',
  'POST /heal {"target":"n1"}',
  'GET /recording?run=0&after=0',
  'GET /report',
  'GET /saved',
  'POST /reset',
];

const apiNow = (): Api => openApi() as unknown as Api;

const promisesOf = ({ paths }: Api): readonly string[] =>
  Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, { operationId, parameters = [], requestBody, responses }]) =>
      [
        `is ${operationId}`,
        ...parameters.map(({ name }) => `takes ?${name}`),
        ...Object.keys(requestBody?.content['application/json'].schema.properties ?? {}).map((name) => `takes ${name}`),
        ...Object.keys(responses).map((status) => `answers ${status}`),
      ].map((promise) => `${method} ${path} ${promise}`),
    ),
  );

export const makeRoutes = (): KeptRoutes => {
  const api = apiNow();
  const requests = REQUESTS.map((request) => {
    const [method = '', path = ''] = request.split(/[ ?]/);
    const reply = api.paths[path]?.[method.toLowerCase()]?.responses['200'];
    return { request, returns: reply?.content['application/json'].schema.$ref ?? '' };
  });
  return { promises: promisesOf(api), requests, components: api.components };
};

/** A line for each promise that the description has dropped, and for each reply that does not fit its earlier schema. */
export const brokenRoutes = async ({ promises, requests, components }: KeptRoutes): Promise<readonly string[]> => {
  const now = promisesOf(apiNow());
  const broken = promises.filter((promise) => !now.includes(promise));
  const ajv = new Ajv2020({ strict: false }).addSchema({ components }, 'api');
  const live = await up('sentinel');
  try {
    for (const { request, returns } of requests) {
      const [method = '', path = '', body = null] = request.split(' ');
      const reply = await fetch(`${live.url}${path}`, { method, body });
      if (!ajv.validate(`api${returns}`, await reply.json()) || !reply.ok)
        broken.push(`${request}: ${reply.status}, ${ajv.errorsText()}`);
    }
  } finally {
    await live.close();
  }
  return broken;
};
