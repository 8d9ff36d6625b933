import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/**
 * Reads the files in `testdata`. Each case is a line `=== its name`, a script, a line `---`, and the expected
 * transcript. To add a case, write the first two parts and run `npx vitest run test/languages/script -u`.
 */

export interface TranscriptCase {
  readonly name: string;
  readonly script: string;
}

const FOLDER = resolve('test/languages/script/testdata');

export const TRANSCRIPT_FILES = readdirSync(FOLDER).map((name) => ({ name, path: join(FOLDER, name) }));

export function readCases(path: string): TranscriptCase[] {
  const [, ...sections] = readFileSync(path, 'utf8').split(/^=== /m);
  return sections.map((section) => {
    const [input = ''] = section.split(/^---$/m);
    const [name = '', ...lines] = input.trimEnd().split(/\r?\n/);
    return { name, script: lines.join('\n') };
  });
}

export function formatCase({ name, script }: TranscriptCase, transcript: readonly string[]): string {
  return [`=== ${name}`, script, '---', ...transcript, ''].join('\n');
}
