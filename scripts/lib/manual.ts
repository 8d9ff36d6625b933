// Reads the users' pages of the manual for the site. docs/README.md lists them.
import { existsSync, readFileSync } from 'node:fs';
import { basename, posix } from 'node:path';

const USER_GROUPS = ['Getting started', 'Guides', 'Reference', 'Plugins'];
const CONTENTS = 'docs/README.md';

interface ManualPage {
  readonly name: string;
  readonly group: string;
  readonly file: string;
  readonly title: string;
  readonly headings: readonly string[];
  readonly source: string;
}

/** Returns the pages in the order of the contents. Those of a deleted plugin are left out. */
export function readManualPages(): ManualPage[] {
  const rows = readFileSync(CONTENTS, 'utf8').split('\n');

  return USER_GROUPS.flatMap((group) => {
    const row = rows.find((line) => line.startsWith(`| ${group} |`));
    if (row === undefined) throw new Error(`${CONTENTS} has no row "${group}"`);

    const links = row.match(/(?<=\]\()[\w./-]+\.md(?=\))/g) ?? [];
    const files = links.map((link) => posix.join('docs', link));
    return files.filter((file) => group !== 'Plugins' || existsSync(file)).map((file) => readPage(group, file));
  });
}

function readPage(group: string, file: string): ManualPage {
  const source = readFileSync(file, 'utf8');
  const prose = source.replace(/^```[\s\S]*?^```/gm, '');
  const [title, ...headings] = prose.replaceAll('`', '').match(/(?<=^#+ ).+/gm) ?? [];
  if (title === undefined) throw new Error(`${file} has no heading`);
  return { name: basename(file, '.md').toLowerCase(), group, file, title, headings, source };
}
