import { describe, expect, it } from 'vitest';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';

describe('a placeholder without a value', () => {
  it('stays visible', () => {
    const template = '{who} sends {a message} with {count:# entry|# entries} to {peer}';
    expect(fillTemplateUnchecked(template, { who: 'S1' })).toBe(template.replace('{who}', 'S1'));
  });

  it('differs from one whose value is empty or zero', () => {
    expect(fillTemplateUnchecked('term {term}{note}', { term: 0, note: '' })).toBe('term 0');
  });
});

describe('a plural placeholder', () => {
  it('follows the English rules by default', () => {
    const texts = [0, 1, 1.5, 2, 'several'].map((count) => fillTemplate('{count} {count:entry|entries}', { count }));
    expect(texts).toEqual(['0 entries', '1 entry', '1.5 entries', '2 entries', 'several entries']);
  });

  it('follows the rules of the language that it names', () => {
    const polish = [1, 2, 5, 22, 1.5].map((count) => fillTemplate('{count@pl:wpis|wpisy|wpisów|wpisu}', { count }));
    expect(polish).toEqual(['wpis', 'wpisy', 'wpisów', 'wpisy', 'wpisu']);
    expect(fillTemplate('{count@fr:entrée|entrées}', { count: 0 })).toBe('entrée');
  });

  it('writes the number in place of #', () => {
    expect([1, 3].map((count) => fillTemplate('used {count:once|# times}', { count }))).toEqual([
      'used once',
      'used 3 times',
    ]);
  });
});
