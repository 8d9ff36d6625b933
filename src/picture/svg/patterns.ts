import { useEffect } from 'react';
import { SVG_PATTERN_DEFS } from './page-paint.ts';

const ID = 'mark-patterns';

/**
 * Adds the fill patterns to the document once for all views, so that their ids stay valid whichever panels are hidden.
 */
export function useSvgPatterns(): void {
  useEffect(() => {
    if (document.getElementById(ID) !== null) return;
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    svg.id = ID;
    svg.setAttribute('width', '0');
    svg.setAttribute('height', '0');
    svg.setAttribute('aria-hidden', 'true');
    svg.style.position = 'absolute';
    svg.innerHTML = SVG_PATTERN_DEFS;
    document.body.append(svg);
  }, []);
}
