import type { Browser } from '@playwright/test';

const SHEET_WIDTH = 1800;

export interface CaptionedPicture {
  readonly caption: string;
  readonly png: Buffer;
}

/** Lays screenshots out in a grid, and saves it as one image. */
export async function savePictureSheet(
  browser: Browser,
  pictures: readonly CaptionedPicture[],
  columns: number,
  path: string,
): Promise<void> {
  const style = `display: grid; grid-template-columns: repeat(${columns}, 1fr); gap: 6px; font: 14px sans-serif`;
  const cells = pictures.map(
    ({ caption, png }) =>
      `<div>${caption}<img width="100%" src="data:image/png;base64,${png.toString('base64')}"></div>`,
  );

  const page = await browser.newPage({ viewport: { width: SHEET_WIDTH, height: 100 } });
  await page.setContent(`<body style="${style}">${cells.join('')}</body>`);
  await page.screenshot({ path, fullPage: true });
  await page.close();
}
