/** How many Latin letters wide a text is: a Chinese character, or a sign as wide, takes two. */
export function countDisplayColumns(text: string): number {
  return text.length + (text.match(/[\u2e80-\uffe0]/g)?.length ?? 0);
}

/** As much of a text as fits, with … where something is missing. */
export function truncateWithEllipsis(text: string, letters: number): string {
  const maxLength = Math.max(1, Math.floor(letters));
  return text.length <= maxLength ? text : `${text.slice(0, Math.max(1, maxLength - 1))}…`;
}

/** How wide a line is in the font of the page, or a little wider. */
export function estimateTextWidth(text: string, size: number): number {
  const count = (letters: RegExp): number => text.match(letters)?.length ?? 0;
  const narrow = count(/[ fijlrt.,:|]/g);
  return size * (0.59 * countDisplayColumns(text) - 0.25 * narrow + 0.1 * count(/[A-Z]/g) + 0.27 * count(/[mwMW…→]/g));
}
