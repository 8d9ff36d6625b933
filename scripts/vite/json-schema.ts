import type { Plugin } from 'vite';
import { scenarioJsonSchema } from '#scenario/schema/json-schema.ts';

/** Emits the JSON Schema of the scenario format next to the page, for editors (docs/reference/scenario-format.md). */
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
