import { expect, test } from 'vitest';
import { listManualPages, listSourceFiles } from '../project-files.ts';
import { listCodeBlocks, listShellLines } from './code-blocks.ts';

const PAGES = ['README.md', ...listSourceFiles(/README\.md$/), ...listManualPages()];

const commands = PAGES.flatMap(listCodeBlocks).flatMap((block) =>
  listShellLines(block).map((line) => ({ line, unquoted: line.replace(/'[^']*'|"[^"]*"/g, ''), block })),
);

const listLines = (found: typeof commands): string[] => found.map(({ line }) => line);

test('the README begins with the commands that install, start and test', () => {
  expect(listCodeBlocks('README.md').flatMap(listShellLines)).toEqual(['npm ci', 'npm start', 'npm test']);
});

// An interactive zsh passes a comment on as arguments and fails on a pattern that matches no file. PowerShell 5.1 has
// no `&&` or `||`, and reads a comma as an array.
test('no command has a comment, a chain, or a special character outside quotes', () => {
  expect(listLines(commands.filter(({ unquoted }) => /#|&&|\|\||[?*[,]/.test(unquoted)))).toEqual([]);
});

test('a command that sets a variable names its shell', () => {
  const withVariable = commands.filter(({ unquoted }) => /^\w+=/.test(unquoted));
  expect(withVariable.length).toBeGreaterThan(0);
  expect(listLines(withVariable.filter(({ block }) => !block.introduction.includes('bash')))).toEqual([]);
});
