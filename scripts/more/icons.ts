// npm run more -- icons: renders the icons from public/favicon.svg, and the link preview image from a screenshot of the
// page. The output in public/ is checked in.
import { readFileSync } from 'node:fs';
import { preview } from 'vite';
import { startChromium } from '../lib/chromium.ts';

/** Each icon's size in pixels, and the share that the logo takes. A maskable icon may be cropped to a circle of 80%. */
const icons = [
  { file: 'icon-180.png', side: 180, share: 0.72 },
  { file: 'icon-192.png', side: 192, share: 0.72 },
  { file: 'icon-512.png', side: 512, share: 0.72 },
  { file: 'icon-maskable.png', side: 512, share: 0.58 },
];

const browser = await startChromium();
const server = await preview({ logLevel: 'error' });
const logo = readFileSync('public/favicon.svg', 'utf8');

for (const { file, side, share } of icons) {
  const page = await browser.newPage({ viewport: { width: side, height: side }, colorScheme: 'light' });
  const size = Math.round(side * share);
  await page.setContent(
    `<style>body { margin: 0; height: 100vh; display: grid; place-items: center; background: #fbfbf9 }
     svg { width: ${size}px; height: ${size}px }</style>${logo}`,
  );
  await page.screenshot({ path: `public/${file}` });
  await page.close();
}

// Link previews are 1200 by 630 pixels. The scale factor makes the text 25% larger than on the page.
const page = await browser.newPage({
  viewport: { width: 960, height: 504 },
  deviceScaleFactor: 1.25,
  serviceWorkers: 'block',
});
await page.goto(`${server.resolvedUrls?.local[0] ?? ''}#/scene/leader-changes?s=80&m=embed`);
await page.locator('.embed-bar').waitFor();
await page.waitForFunction(() => !document.documentElement.hasAttribute('data-busy'));
await page.waitForFunction(() => window.raftlight?.position().step === 80);
await page.evaluate(() => document.fonts.ready);
await page.screenshot({ path: 'public/preview.png', animations: 'disabled' });
await browser.close();
await server.close();
