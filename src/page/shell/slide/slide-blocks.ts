/** Consecutive lines of a slide's text that are all code, or all prose. */
export interface SlideBlock {
  readonly isCode: boolean;
  readonly text: string;
}

/** An indented line is code. A blank line stays with the block above it. */
export function splitSlideText(text: string): SlideBlock[] {
  const blocks: { isCode: boolean; lines: string[] }[] = [];
  for (const line of text.trimEnd().split('\n')) {
    const isBlank = line.trim() === '';
    const isCode = /^\s/.test(line);
    const last = blocks.at(-1);
    if (last !== undefined && (isBlank || last.isCode === isCode)) last.lines.push(line);
    else if (!isBlank) blocks.push({ isCode, lines: [line] });
  }
  // A browser draws no line after the last line break, so a blank last line needs one more.
  return blocks.map(({ isCode, lines }) => ({ isCode, text: lines.join('\n').replace(/\n$/, '\n\n') }));
}
