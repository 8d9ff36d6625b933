import { readFileSync } from 'node:fs';

export interface CodeBlock {
  readonly language: string;
  /** The file name that follows the language, or an empty string. */
  readonly file: string;
  readonly text: string;
  /** The paragraph above the block. */
  readonly introduction: string;
}

export function listCodeBlocks(page: string): CodeBlock[] {
  const markdown = readFileSync(page, 'utf8');
  return [...markdown.matchAll(/^```(\w*) ?(\S*)\n([\s\S]*?)^```/gm)].map((match) => {
    const [, language = '', file = '', text = ''] = match;
    const introduction = markdown.slice(0, match.index).trimEnd().split('\n\n').at(-1) ?? '';
    return { language, file, text, introduction };
  });
}

/** Returns the lines that a block tells the reader to type, without their prompts. */
export function listShellLines({ language, text }: CodeBlock): string[] {
  const isShell = /^(?:sh|bash|zsh|shell)$/.test(language);
  const lines = text.trimEnd().split('\n');
  return lines.filter((line) => isShell || line.startsWith('$ ')).map((line) => line.replace(/^\$ /, ''));
}
