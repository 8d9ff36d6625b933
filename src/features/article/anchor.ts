export function toAnchor(heading: string): string {
  return (heading.toLowerCase().match(/[a-z\d]+/g) ?? []).join('-');
}

/** Follows GitHub's rule, so that the manual's links work there and on the site. */
export function toManualAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}
