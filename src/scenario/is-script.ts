/** Tells a script from a scenario in JSON, without loading the parser: by its text and by the file's name. */
export function isScript(text: string, fileName = ''): boolean {
  if (/\.jsonc?$/i.test(fileName) || /^\s*\{/.test(text) || /^[^#\r\n\u2028\u2029]*"raftlight"\s*:/m.test(text))
    return false;
  if (/\.raft$/i.test(fileName)) return true;

  const looksLikeJson = /^[^\S\r\n\u2028\u2029]*\{|"raftlight/m.test(text) || /^\s*(?:[[<]|\/\*)/.test(text);
  const hasWords = /[\p{L}\p{N}][\s:]+\S/u.test(text);
  const hasCsvRow = /^"?\p{L}[\p{L}\p{N}_-]*"?[,;]"?\d/mu.test(text);
  return !looksLikeJson && (hasWords || hasCsvRow);
}
