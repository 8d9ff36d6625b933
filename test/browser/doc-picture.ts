import { writeFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';

/** Set by the commands that save screenshots, such as `npm run more -- manual-pictures`. */
export const MAKES_PICTURES = process.env['PICTURES'] !== undefined;

/** Saves a screenshot if PICTURES is set. The browser encodes it as WebP, at a third of the size of a PNG. */
export async function saveDocScreenshot(page: Page, path: string, subject: Page | Locator = page): Promise<void> {
  if (!MAKES_PICTURES) return;
  const png = await subject.screenshot({ animations: 'disabled' });
  const packer = await page.context().newPage();
  const url = await packer.evaluate(
    async (data) => {
      const image = new Image();
      image.src = data;
      await image.decode();
      const canvas = document.createElement('canvas');
      canvas.width = image.width;
      canvas.height = image.height;
      canvas.getContext('2d')?.drawImage(image, 0, 0);
      return canvas.toDataURL('image/webp', 0.74);
    },
    `data:image/png;base64,${png.toString('base64')}`,
  );
  await packer.close();
  writeFileSync(path, Buffer.from(url.slice(url.indexOf(',') + 1), 'base64'));
}
