import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import type { ScriptTexts } from '../texts/types.ts';

/** A setup line of a script, and what servers then do. */
export interface RuleLine {
  readonly line: string;
  readonly description: string;
}

const ARTICLES = ['a', 'an', 'the', 'its'];

/** Reduces "forgets", "votes" and "reading" to what their other forms begin with. */
function toStem(word: string): string {
  return word.length > 4 ? word.replace(/(?:ing|ed|es|s)$/, '') : word;
}

/** Returns the broken rules whose name or description has all the words. Stale reads need only a switch. */
export function searchRuleLines(words: string, texts: ScriptTexts): RuleLine[] {
  const lines: RuleLine[] = [
    ...BROKEN_RULE_NAMES.map((rule) => ({ line: `break: ${rule}`, description: texts.brokenRules[rule] })),
    { line: 'with: reads=local', description: texts.scriptTexts.localReads },
  ];

  const stems = words
    .toLowerCase()
    .split(/[\s,]+/)
    .filter((word) => !ARTICLES.includes(word))
    .map(toStem);
  const hasAllStems = (text: string): boolean => stems.every((stem) => text.toLowerCase().includes(stem));
  const byName = lines.filter(({ line }) => hasAllStems(line.replace(/^\w+:/, '')));
  const byDescription = lines.filter(({ description }) => hasAllStems(description));
  return [...new Set([...byName, ...byDescription])];
}
