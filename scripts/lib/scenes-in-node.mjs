// Loader hooks that let plain Node import the virtual modules of scripts/lib/scenes.mjs. Needed because Playwright runs
// the browser tests without Vite.
import { resolve as absolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { generateVirtualModule } from './scenes.mjs';

const importJson = (file) => `import(${JSON.stringify(pathToFileURL(absolute(file)))}, { with: { type: 'json' } })`;

export function resolve(name, context, next) {
  return name.startsWith('virtual:') ? { url: name, shortCircuit: true } : next(name, context);
}

export function load(url, context, next) {
  const source = url.startsWith('virtual:') ? generateVirtualModule(url, importJson) : undefined;
  return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true };
}
