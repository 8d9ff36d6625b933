// Importing this lets Node load the virtual modules of scripts/lib/scenes.ts, for scripts and browser tests, which run
// without Vite.
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { generateVirtualModule } from './scenes.ts';

function importJson(file: string): string {
  return `import(${JSON.stringify(pathToFileURL(file))}, { with: { type: 'json' } })`;
}

registerHooks({
  resolve(name, context, next) {
    return name.startsWith('virtual:') ? { url: name, shortCircuit: true } : next(name, context);
  },
  load(url, context, next) {
    const source = generateVirtualModule(url, importJson);
    return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true };
  },
});
