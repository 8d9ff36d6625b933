/**
 * The notation for the spellings of a line: `word` matches the word in the inflections that `tokens.ts` knows, `(a|b)`
 * is a choice, `[a|b]` is an optional choice, `{slot}` captures a value (see `matcher.ts`), and `<marker>` matches
 * nothing and captures a fixed value (see `captures.ts`). A `~word` is not reserved, so it can still name a server or
 * an entry. Every new word must be written so, or it would break the scripts that use it as a name.
 */
export type Spelling = readonly SpellingPart[];

export type SpellingPart =
  | { readonly type: 'word'; readonly name: string; readonly isReserved: boolean }
  | { readonly type: 'slot' | 'marker'; readonly name: string }
  | { readonly type: 'choice'; readonly options: readonly Spelling[] };

export function parseSpelling(notation: string): Spelling {
  const symbols: string[] = notation.match(/[()[\]|]|[^\s()[\]|]+/g) ?? [];
  return parseOptions(symbols)[0] ?? [];
}

/** Consumes the symbols up to the closing bracket. */
function parseOptions(symbols: string[]): Spelling[] {
  let parts: SpellingPart[] = [];
  const options = [parts];

  for (let symbol = symbols.shift(); symbol !== undefined && !')]'.includes(symbol); symbol = symbols.shift()) {
    if (symbol === '|') {
      parts = [];
      options.push(parts);
    } else if (symbol === '(') parts.push({ type: 'choice', options: parseOptions(symbols) });
    else if (symbol === '[') parts.push({ type: 'choice', options: [...parseOptions(symbols), []] });
    else if (symbol.startsWith('{')) parts.push({ type: 'slot', name: symbol.slice(1, -1) });
    else if (symbol.startsWith('<')) parts.push({ type: 'marker', name: symbol.slice(1, -1) });
    else parts.push({ type: 'word', name: symbol.replace('~', ''), isReserved: !symbol.startsWith('~') });
  }
  return options;
}

export function listWords(spelling: Spelling, isReserved: boolean): string[] {
  return spelling.flatMap((part) => {
    if (part.type === 'choice') return part.options.flatMap((option) => listWords(option, isReserved));
    if (part.type === 'word' && part.isReserved === isReserved) return [part.name];
    return [];
  });
}
