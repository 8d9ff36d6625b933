import type { Plugin } from 'vite';
import { playlistJsonSchema, scenarioJsonSchema } from '#scenario/schema/json-schema.ts';

/** Emits the JSON Schemas of scenarios and playlists next to the page, for editors (docs/reference/scenario-format.md). */
export function scenarioSchemaPlugin(): Plugin {
  return {
    name: 'json-schema',
    apply: 'build',
    generateBundle() {
      for (const [name, schema] of Object.entries({ scenario: scenarioJsonSchema(), playlist: playlistJsonSchema() }))
        this.emitFile({ type: 'asset', fileName: `${name}.schema.json`, source: `${JSON.stringify(schema)}\n` });
    },
  };
}
