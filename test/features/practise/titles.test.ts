import { expect, it } from 'vitest';
import { getPractiseTexts, type PractiseTexts } from '#features/practise/texts/index.ts';
import { getTexts, listLanguages, loadTexts } from '#texts/index.ts';

const listTitles = ({ lab, randomQuestions: { legalLog, followerLog, safeIndex, winners } }: PractiseTexts): string[] =>
  [lab, legalLog, followerLog, safeIndex, winners].map(({ title }) => title);

it.each(listLanguages())(
  'the page translates the titles of generated scenarios into %s as the feature does',
  async (language) => {
    await loadTexts(language);
    const { sayings } = getTexts(language);
    const translated = listTitles(getPractiseTexts('en')).map((title) => sayings[title] ?? title);
    expect(translated).toEqual(listTitles(getPractiseTexts(language)));
  },
);
