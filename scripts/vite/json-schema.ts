import type { Plugin } from 'vite';
import { scenarioJsonSchema } from '../../src/run/scenario/json-schema.ts';

/** Puts the format of scenarios beside the page, for editors (docs/scenario-format.md). */
export function scenarioSchemaPlugin(): Plugin {
  return {
    name: 'json-schema',
    apply: 'build',
    generateBundle() {
      const source = `${JSON.stringify(scenarioJsonSchema())}\n`;
      this.emitFile({ type: 'asset', fileName: 'scenario.schema.json', source });
    },
  };
}
