const NEGATION = /\b(ca|wo|sha|do|does|did|is|are|was|were|has|have|had|could|should|would|must|might|need)n['’]?t\b/gi;
const IRREGULAR: Readonly<Record<string, string>> = { ca: 'cannot', wo: 'will not', sha: 'shall not' };

/** Spells out English negative contractions such as "won't", with or without their apostrophe. */
export function expandNegations(text: string): string {
  return text.replace(NEGATION, (_, verb: string) => IRREGULAR[verb.toLowerCase()] ?? `${verb} not`);
}
