/** Finds what may be secret in the variables that a service inherits, and in the command line of its sweep. */
import { passwordsInText } from '../../../sim/inputs/importers/secrets/findSecrets.ts';
import { Redactor, namesIn } from '../../../sim/model/secrets/redactor.ts';
import { unrecognisedIn } from '../../../sim/model/secrets/secretValues.ts';
import { withoutCredentials } from '../io/credentials.ts';
import { secretsOf } from '../runtime/secrets.ts';
import type { ServiceOptions } from './serviceOptions.ts';

export const inheritedVariables = (): Readonly<Record<string, string>> => process.env as Record<string, string>;

/** The IDs in the path of a URL are the service's data. */
export const serviceRedactor = ({ request, setUp, command, scenario }: ServiceOptions): Redactor => {
  const lines = [
    setUp ?? '',
    command.join(' '),
    'url' in request ? request.url.replace(/(?<=\/\/[^/]*)\/[^?]*/, ' ') : request.call,
  ];
  const words = lines.flatMap((line) => line.split(/[\s'"&?=]+/)).filter((word) => !word.includes('/'));
  return new Redactor(
    [...secretsOf({ env: inheritedVariables() }), ...lines.flatMap(passwordsInText), ...words.flatMap(unrecognisedIn)],
    namesIn(scenario.topology),
  );
};

/** Of a shell line, only the program is shown, since no rule finds every password in its arguments. */
export const requestText = ({ request }: ServiceOptions): string => {
  if ('url' in request) return `GET ${withoutCredentials(request.url)}`;
  const [program = '', ...rest] = request.call.trim().split(/\s+/);
  return /^[\w./-]+$/.test(program) ? [program, ...rest.slice(0, 1).map(() => '…')].join(' ') : 'the line of --call';
};
