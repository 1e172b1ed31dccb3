/**
 * `faultline schema`: prints `scenario.schema.json` or `faultline.schema.json`, which the package ships for editors.
 */
import { schemaOf } from '../../../sim/run/validate/jsonSchema.ts';
import { SCENARIO } from '../../../sim/run/validate/scenarioFields.ts';
import { configSchemaText } from '../ci/configFields.ts';

export const schemaText = (): string => `${JSON.stringify(schemaOf(SCENARIO), null, 1)}\n`;

export const schemaCommand = ({ config }: { readonly config?: boolean }): number => {
  process.stdout.write(config === true ? configSchemaText() : schemaText());
  return 0;
};
