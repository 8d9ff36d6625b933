import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { createFigureInputAt, loadTestScene, SAMPLE_SCENE_MOMENTS } from '../picture/moments.ts';
import { expect, test } from './fixture.ts';

test('with this browser’s fonts, no text overflows a picture or overlaps other text', async ({ page }) => {
  const pictures: string[] = [];
  for (const [id, atMs] of SAMPLE_SCENE_MOMENTS.filter((_, index) => index % 3 === 0)) {
    const subject = createFigureInputAt(await loadTestScene(id), atMs);
    for (const view of ['cluster', 'diagram', 'logs'] as const) {
      pictures.push(FIGURE_EXPORTERS.svg(subject, { view, theme: 'light' }));
    }
  }
  await page.setContent(pictures.join(''));
  const mistakes = await page.evaluate(() => {
    // A text's box has the font's full height, so compare the centres to decide whether lines are apart.
    const middle = ({ top, bottom }: DOMRect): number => (top + bottom) / 2;
    const isApart = (a: DOMRect, b: DOMRect): boolean =>
      a.right < b.left + 1 || b.right < a.left + 1 || Math.abs(middle(a) - middle(b)) > 9;
    return [...document.querySelectorAll('svg')].flatMap((svg) => {
      const paper = svg.getBoundingClientRect();
      const texts = [...svg.querySelectorAll('text')].map((text) => ({
        text: text.textContent,
        box: text.getBoundingClientRect(),
      }));
      const title = svg.querySelector('title')?.textContent;
      return texts.flatMap(({ text, box }, index) => [
        ...(box.left < paper.left || box.right > paper.right ? [`${title}: ${text} leaves the picture`] : []),
        ...texts
          .slice(index + 1)
          .filter((other) => !isApart(box, other.box))
          .map((other) => `${title}: ${text} covers ${other.text}`),
      ]);
    });
  });
  expect(pictures.length).toBeGreaterThan(20);
  expect(mistakes).toEqual([]);
});
