/** Returns a text's width in Latin letters. Chinese and other full-width characters count as two. */
export function countDisplayColumns(text: string): number {
  return text.length + (text.match(/[\u2e80-\uffe0]/g)?.length ?? 0);
}

/** Truncates a text to the given number of characters, ending it with … if anything was removed. */
export function truncateWithEllipsis(text: string, letters: number): string {
  const maxLength = Math.max(1, Math.floor(letters));
  return text.length <= maxLength ? text : `${text.slice(0, Math.max(1, maxLength - 1))}…`;
}

/**
 * Truncates names so that they stay distinct. If cutting their ends would make two alike, as with `frankfurt-1` and
 * `frankfurt-2`, the ellipsis moves towards the start. Returns null if no position keeps them apart.
 */
export function truncateDistinctly(names: readonly string[], letters: number): string[] | null {
  const keptLength = Math.max(1, Math.floor(letters) - 1);
  const distinctCount = new Set(names).size;

  for (let tailLength = 0; tailLength <= keptLength; tailLength++) {
    const truncated = names.map((name) => {
      if (name.length <= keptLength + 1) return name;
      return `${name.slice(0, keptLength - tailLength)}…${name.slice(name.length - tailLength)}`;
    });
    if (new Set(truncated).size === distinctCount) return truncated;
  }
  return null;
}

/** Estimates a line's width in the page's font, erring on the wide side. */
export function estimateTextWidth(text: string, size: number): number {
  const count = (letters: RegExp): number => text.match(letters)?.length ?? 0;
  const narrow = count(/[ fijlrt.,:|]/g);
  return size * (0.59 * countDisplayColumns(text) - 0.25 * narrow + 0.1 * count(/[A-Z]/g) + 0.27 * count(/[mwMW…→]/g));
}

/**
 * Estimates a line's width in an unknown font, for margins that must also hold in an exported picture. Unlike
 * `estimateTextWidth` it allows nothing for narrow letters, which are much wider in common fallback fonts.
 */
export function estimateMaxTextWidth(text: string, size: number): number {
  return countDisplayColumns(text) * size * 0.58;
}

/** Breaks a text into lines of at most `width`, at spaces and between Chinese characters. A longer word is split. */
export function wrapText(text: string, size: number, width: number, measure = estimateTextWidth): string[] {
  const fits = (line: string): boolean => measure(line.trimEnd(), size) <= width;
  // Closing punctuation stays with the character before it, and a comparison such as "(1 < 2)" stays whole.
  const words = text.match(/(?:\(\d+ < \d+\)\S*|[\u2e80-\uffe0]|[^\s\u2e80-\uffe0]+)[，。：；、）”]*\s*/g) ?? [];
  const lines: string[] = [];
  for (const piece of words.flatMap((word) => (fits(word) ? word : Array.from(word)))) {
    const last = lines.at(-1);
    if (last !== undefined && fits(last + piece)) lines[lines.length - 1] = last + piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trimEnd());
}
