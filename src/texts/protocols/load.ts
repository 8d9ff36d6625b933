import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import type { ProtocolTexts } from '../en/protocols/index.ts';
import { getTexts, type Language, loadTexts } from '../index.ts';
import { protocolFormatters } from './formatters.ts';

let isNeeded = false;

/** Loads the small protocol texts and merges them into the language's message table. */
export async function loadProtocolTexts(language: Language): Promise<void> {
  isNeeded = true;
  const [own, translations] = await Promise.all([
    import(`../${language}/protocols/index.ts`) as Promise<{ readonly protocolTexts: ProtocolTexts }>,
    SCENE_TRANSLATIONS[language]?.protocols(),
    protocolFormatters.load(),
    loadTexts(language),
  ]);
  const { protocolTexts, sayings } = getTexts(language);
  Object.assign(protocolTexts, own.protocolTexts);
  Object.assign(sayings, translations?.scenes);
}

/** Loads all texts that the page has needed so far, in the language that it is about to switch to. */
export async function loadTextsForLanguage(language: Language): Promise<void> {
  await loadTexts(language);
  if (isNeeded) await loadProtocolTexts(language);
}
