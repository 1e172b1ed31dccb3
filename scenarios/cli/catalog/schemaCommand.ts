/** `faultline schema`: the description of scenarios for editors, as the package has it in `scenario.schema.json`. */
import { schemaOf } from '../../../sim/validate/jsonSchema.ts';
import { SCENARIO } from '../../../sim/validate/scenarioFields.ts';

export const schemaText = (): string => `${JSON.stringify(schemaOf(SCENARIO), null, 1)}\n`;

export const schemaCommand = (): number => {
  process.stdout.write(schemaText());
  return 0;
};
