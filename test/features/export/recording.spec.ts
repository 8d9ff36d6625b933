import { readFile } from 'node:fs/promises';
import { computeAnimationLayout, renderAnimationFrame } from '#features/export/recorder.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { expect, test } from '../../browser/fixture.ts';
import { createFigureInputAt, loadTestScene } from '../../picture/moments.ts';
import { ANY, exactly, patternOf } from '../../text-patterns.ts';
import { en } from './texts.ts';

/** Indexes of the recorded frames to check. Consecutive frames are 10 ms of simulated time apart. */
const FRAMES = [0, 3, 6, 9];
const timeOf = (frame: number): number => 85_000 + frame * 10_000;

test.beforeEach(async ({ page }) => {
  await page.goto('/#/scene/figure-3-8/off?s=60');
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.getByRole('button', { name: en.figures.open }).click();
});

test('a long recording shows progress, and can be stopped by the key that started it', { tag: '@release' }, async ({
  page,
}) => {
  await page.getByLabel(en.figures.recording.pace).selectOption('10 ms');
  const gif = page.getByRole('button', { name: 'GIF', exact: true });
  await gif.press('Enter');
  await expect(page.getByText(exactly(patternOf(en.figures.recording.drawn(ANY), { any: /[1-9]\d?/ })))).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(gif).toBeFocused();
});

test('each frame of a GIF shows the cluster at its time', { tag: '@release' }, async ({ page }) => {
  await page.getByLabel(en.figures.picture.stretch).selectOption('100 ms');
  await page.getByLabel(en.figures.recording.pace).selectOption('100 ms');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'GIF', exact: true }).click(),
  ]);
  const gif = (await readFile(await download.path())).toString('base64');
  const subject = { ...createFigureInputAt(await loadTestScene('figure-3-8', 'off'), 185), fromUs: timeOf(0) };
  const stretch = computeAnimationLayout(subject, 'cluster');
  const pictures = FRAMES.map((frame) => figureToSvg(renderAnimationFrame(stretch, timeOf(frame)), 'light'));
  const [nearest, traces] = await page.evaluate(
    async ([data, frames, svgs]) => {
      const pointsOf = (image: CanvasImageSource): Uint8ClampedArray => {
        const canvas = new OffscreenCanvas(400, 400);
        const context = canvas.getContext('2d');
        context?.drawImage(image, 0, 0, 400, 400);
        return context?.getImageData(0, 0, 400, 400).data ?? new Uint8ClampedArray();
      };
      const expected = await Promise.all(
        svgs.map(async (svg) => {
          const image = new Image();
          image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
          await image.decode();
          return pointsOf(image);
        }),
      );
      const bytes = Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0));
      const decoder = new ImageDecoder({ data: bytes, type: 'image/gif' });
      const found: number[] = [];
      let greyish = 0;
      for (const frameIndex of frames) {
        const { image } = await decoder.decode({ frameIndex });
        const whole = new OffscreenCanvas(image.displayWidth, image.displayHeight).getContext('2d');
        whole?.drawImage(image, 0, 0);
        const colours = new Uint32Array(
          whole?.getImageData(0, 0, image.displayWidth, image.displayHeight).data.buffer ?? new ArrayBuffer(),
        );
        greyish += colours.filter(
          (colour) => (colour & 0xf8fcf8) === 0xf8fcf8 && (colour & 0xffffff) !== 0xffffff,
        ).length;
        const points = pointsOf(image);
        const distances = expected.map((other) =>
          other.reduce((sum, value, n) => sum + Math.abs(value - (points[n] ?? 0)), 0),
        );
        found.push(frames[distances.indexOf(Math.min(...distances))] ?? -1);
      }
      return [found, greyish] as const;
    },
    [gif, FRAMES, pictures] as const,
  );
  expect(nearest).toEqual(FRAMES);
  expect(traces, 'points that are nearly white, where something was before').toBe(0);
});

test('a double-click records one GIF', async ({ page }) => {
  await page.getByLabel(en.figures.picture.stretch).selectOption('100 ms');
  await page.getByLabel(en.figures.recording.pace).selectOption('200 ms');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'GIF', exact: true }).dblclick(),
  ]);
  expect(String(await readFile(await download.path()))).toMatch(/^GIF89a/);
});
