type BlockTag = 'p' | 'pre' | 'h3' | 'ul' | 'ol' | 'li';
type TableTag = 'table' | 'thead' | 'tbody' | 'tr' | 'th' | 'td';
type InlineTag = 'strong' | 'em' | 'code' | 'a' | 'br';

/** The content of a slide. What the author has typed is only ever a string in it, and never a tag. */
export type SlideNode =
  | string
  | {
      readonly tag: BlockTag | TableTag | InlineTag;
      readonly attributes?: Readonly<Record<string, string | number>>;
      readonly children: readonly SlideNode[];
    };

/** Splits plain text into paragraphs and code. An indented line is code. A blank line stays with the block above it. */
export function splitSlideText(text: string): SlideNode[] {
  const blocks: { isCode: boolean; lines: string[] }[] = [];
  for (const line of text.trimEnd().split('\n')) {
    const isBlank = line.trim() === '';
    const isCode = /^\s/.test(line);
    const last = blocks.at(-1);
    if (last !== undefined && (isBlank || last.isCode === isCode)) last.lines.push(line);
    else if (!isBlank) blocks.push({ isCode, lines: [line] });
  }
  // A browser draws no line after the last line break, so a blank last line needs one more.
  return blocks.map(({ isCode, lines }) => ({
    tag: isCode ? 'pre' : 'p',
    children: [lines.join('\n').replace(/\n$/, '\n\n')],
  }));
}
