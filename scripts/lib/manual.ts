// Reads the users' pages of the manual for the site. The README lists them, so there is no second table of contents.
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';

const USER_GROUPS = ['Getting started', 'Guides', 'Reference'];

interface ManualPage {
  readonly name: string;
  readonly group: string;
  readonly file: string;
  readonly title: string;
  readonly headings: readonly string[];
  readonly source: string;
}

/** Returns the pages in the README's order. Those of a deleted plugin are left out. */
export function readManualPages(): ManualPage[] {
  const readme = readFileSync('README.md', 'utf8');
  const listFiles = (text: string): string[] => text.match(/(?<=\]\()[\w/-]+\.md(?=\))/g) ?? [];

  const groups = USER_GROUPS.map((group) => {
    const row = readme.split('\n').find((line) => line.startsWith(`| ${group} |`));
    if (row === undefined) throw new Error(`README.md: the table of the manual has no row "${group}"`);
    return { group, files: listFiles(row) };
  });
  groups.push({
    group: 'Plugins',
    files: listFiles(readme).filter((file) => file.startsWith('plugins/') && existsSync(file)),
  });

  return groups.flatMap(({ group, files }) => files.map((file) => readPage(group, file)));
}

function readPage(group: string, file: string): ManualPage {
  const source = readFileSync(file, 'utf8');
  const prose = source.replace(/^```[\s\S]*?^```/gm, '');
  const [title, ...headings] = prose.replaceAll('`', '').match(/(?<=^#+ ).+/gm) ?? [];
  if (title === undefined) throw new Error(`${file} has no heading`);
  return { name: basename(file, '.md').toLowerCase(), group, file, title, headings, source };
}
