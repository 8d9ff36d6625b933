import { en } from '../../src/texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { openPage } from './raftlight.ts';

const VIEWPORTS = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 768, height: 1024 },
  { width: 1024, height: 768 },
];

for (const viewport of VIEWPORTS) {
  test(`a notice neither moves the picture nor covers a control at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, '#/scene/two-leaders');
    const before = await page.locator('.work').boundingBox();

    await page.keyboard.press('Control+K');
    await page.locator('.palette-input').fill(en.logs.toDifference);
    await page.getByRole('option', { name: en.logs.toDifference }).click();
    await expect(page.locator('.notice')).toBeInViewport({ ratio: 1 });

    await expect(page.locator('.notice-area'), 'placed by the stylesheet alone').not.toHaveAttribute('style');
    expect(await page.locator('.work').boundingBox()).toEqual(before);
    await expect.poll(() => page.locator('.notice-area').evaluate(listCoveredControls)).toEqual([]);
  });
}

function listCoveredControls(area: Element): string[] {
  const notice = area.getBoundingClientRect();
  const covered = [...document.querySelectorAll('a, button, input, [data-server]')].filter((control) => {
    const { left, right, top, bottom } = control.getBoundingClientRect();
    const overlaps = left < notice.right && right > notice.left && top < notice.bottom && bottom > notice.top;
    return overlaps && !area.contains(control);
  });
  return covered.map((control) => control.outerHTML);
}
