/** Records the OpenAPI description of the control API of `up`, and checks that this build is compatible with it. */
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

export interface RecordedRoutes {
  /** The API's guarantees, one line for each operation ID, accepted field and response status. */
  readonly promises: readonly string[];
  /** The requests to send, in order. `returns` refers to the schema of the reply in `components`. */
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

export const makeRoutes = (): RecordedRoutes => {
  const api = apiNow();
  const requests = REQUESTS.map((request) => {
    const [method = '', path = ''] = request.split(/[ ?]/);
    const reply = api.paths[path]?.[method.toLowerCase()]?.responses['200'];
    return { request, returns: reply?.content['application/json'].schema.$ref ?? '' };
  });
  return { promises: promisesOf(api), requests, components: api.components };
};

/** Returns a line for each recorded guarantee that is gone, and for each reply that violates its recorded schema. */
export const brokenRoutes = async ({ promises, requests, components }: RecordedRoutes): Promise<readonly string[]> => {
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
