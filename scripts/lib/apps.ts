// Starter apps for common frameworks, each with its example from docs/guides/embedding.md.
// scripts/more/installed-package.ts builds them.
import { readFileSync } from 'node:fs';

/** Returns an example file from a page of the manual. The file name follows the language tag of its code block. */
export function readDocExample(name: string, page = 'docs/guides/embedding.md'): string {
  const blocks = [...readFileSync(page, 'utf8').matchAll(/^```\w+ (\S+)\n([\s\S]*?)^```/gm)];
  const [, , text] = blocks.find(([, file]) => file === name) ?? [];
  if (text === undefined) throw new Error(`${page} has no example ${name}`);
  return text;
}

/** The arguments of an npx command that serves an app on a port. */
export type ServerCommand = (port: string) => readonly string[];

interface SampleApp {
  /** The npx command that scaffolds the app. */
  readonly creates?: readonly string[];
  /** Further packages to install. */
  readonly needs?: readonly string[];
  readonly files: Readonly<Record<string, string>>;
  /** npm commands. */
  readonly builds: readonly (readonly string[])[];
  readonly develops: ServerCommand;
  /** The folder of the build, or the command that serves it. */
  readonly built: string | ServerCommand;
}

const vite = (template: string, files: SampleApp['files'], checks: SampleApp['builds'] = []): SampleApp => ({
  creates: ['create-vite@9.4.1', '.', '--template', template, '--no-interactive'],
  files,
  // The templates for React and Vue check their types when they build.
  builds: [...checks, ['run', 'build']],
  develops: (port) => ['vite', '--host', '127.0.0.1', '--port', port, '--strictPort'],
  built: 'dist',
});

export const SAMPLE_APPS: Readonly<Record<string, SampleApp>> = {
  react: vite('react-ts', {
    'src/App.tsx': readDocExample('App.tsx'),
    'src/without-framework.ts': readDocExample('main.js'),
  }),
  vue: vite('vue-ts', { 'src/App.vue': readDocExample('App.vue'), 'vite.config.ts': readDocExample('vite.config.ts') }),
  svelte: vite('svelte-ts', { 'src/App.svelte': readDocExample('App.svelte') }, [['run', 'check']]),
  webpack: {
    needs: ['webpack@5.114.2', 'webpack-cli@6.0.1', 'webpack-dev-server@5.2.2', 'html-webpack-plugin@5.6.4'],
    files: {
      'package.json': '{ "private": true }',
      'webpack.config.js': "module.exports = { plugins: [new (require('html-webpack-plugin'))()] };",
      'src/index.js': readDocExample('main.js'),
    },
    builds: [['exec', '--', 'webpack', '--mode', 'production']],
    develops: (port) => ['webpack', 'serve', '--mode', 'development', '--host', '127.0.0.1', '--port', port],
    built: 'dist',
  },
  next: {
    creates: [
      'create-next-app@16.4.3',
      '.',
      '--yes',
      '--empty',
      '--no-tailwind',
      '--no-linter',
      '--skip-install',
      '--disable-git',
    ],
    files: { 'app/page.tsx': readDocExample('App.tsx') },
    builds: [['run', 'build']],
    develops: (port) => ['next', 'dev', '--hostname', '127.0.0.1', '--port', port],
    built: (port) => ['next', 'start', '--hostname', '127.0.0.1', '--port', port],
  },
};
