import { existsSync, readdirSync } from 'node:fs';

/** Lists the paths in a folder at any depth, with forward slashes. `plugins/` may have been deleted. */
function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  );
}

/** Lists the matching source files of the visualizer and its plugins. */
export function listSourceFiles(pattern: RegExp): string[] {
  const pluginSources = listFiles('plugins').filter((file) => file.includes('/src/'));
  return [...listFiles('src'), ...pluginSources].filter((file) => pattern.test(file));
}

/** Lists the matching files wherever a test might be put. */
export function listTestFiles(pattern: RegExp): string[] {
  return ['test', 'plugins', 'src', 'scripts'].flatMap(listFiles).filter((file) => pattern.test(file));
}

/** Lists the pages of the manual, including those of the plugins. */
export function listManualPages(): string[] {
  return [...listFiles('docs'), ...listFiles('plugins')].filter(
    (file) => file.endsWith('.md') && !file.includes('/test/'),
  );
}

/** Returns whether a path is inside a plugin that has been deleted. The manual may still mention it. */
export function isInDeletedPlugin(path: string): boolean {
  const [top, plugin] = path.split(/[\\/]/);
  return top === 'plugins' && !existsSync(`plugins/${plugin}`);
}
