// What a link shows until its run or page is there. src/page/shell/first-frame.ts removes it.
import { listLanguages } from '#texts/languages.ts';
import { readHtmlTexts } from './html-texts.ts';

/** The first pattern that matches the hash says what is opening. */
const PATTERNS = {
  scene: /^#\/(scene|list)\//,
  script: /^#\/run\?(.*&)?script=/,
  run: /^#\/run/,
  task: /^#\/task/,
  demonstration: /^#\/experiment\/bug-/,
  page: /^/,
};

type Kind = keyof typeof PATTERNS;

const KINDS = Object.keys(PATTERNS) as Kind[];

/** An ES5 expression for the kind of link in the address. */
export const OPENING_KIND = `${KINDS.map((kind) => `${PATTERNS[kind]}.test(location.hash) ? '${kind}'`).join(' : ')} : ''`;

export const OPENING_STYLE = [
  '#opening, #opening p { display: none }',
  '[data-opening] #opening { display: block; position: fixed; inset: 36% 24px auto; text-align: center; pointer-events: none }',
  '#opening b { font-size: 28px }',
  '#opening p { margin-top: 8px; font-size: 16px }',
  '#opening span { display: none; margin-top: 28px; color: var(--text-2) }',
  '[data-opening] #late { animation-delay: 8s }',
  ...listLanguages().map((language) => `#opening:lang(${language}) [lang="${language}"] { display: block }`),
  ...KINDS.map((kind) => `[data-opening="${kind}"] #opening [data-link="${kind}"] { display: block }`),
].join('\n');

export function renderOpeningNotice(): string {
  const paragraphs = listLanguages().map((language) => {
    const { about, opening } = readHtmlTexts(language);
    const lines = KINDS.map((kind) => `<span data-link="${kind}">${opening[kind]}</span>`);
    return `<p lang="${language}">${about}${lines.join('')}</p>`;
  });
  return `<div id="opening"><b>Raftlight</b>${paragraphs.join('')}</div>`;
}
