/** Removes a parameter from a generated link. */
export function withoutLinkPart(link: string, name: string): string {
  const part = new RegExp(`([?&])${name}=[\\w-]+(&?)`);
  return link.replace(part, (_, sign: string, more: string) => (more === '' ? '' : sign));
}
