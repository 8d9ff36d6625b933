/**
 * Puts each tag of an SVG on a line of its own, so that a snapshot's diff shows the marks that have changed. A `text`
 * stays on one line, because a line break inside it would be drawn as a space.
 */
export function splitSvgIntoLines(svg: string): string {
  return svg.replace(/(<text\b.*?<\/text>|<[^>]+>)\n?/gs, (whole: string, tag: string, offset: number) =>
    svg[offset + whole.length] === '<' ? `${tag}\n` : whole,
  );
}
