import { expect, it } from 'vitest';
import { quantizePixels } from '#features/export/gif.ts';

it('restores the exact background colour where a message was, even beside edges of a similar colour', () => {
  const paper = [251, 251, 249];
  const ground = [242, 242, 238];
  const edges = Array.from({ length: 900 }, (_, position) => [
    255 - (position % 30),
    254 - Math.floor(position / 30),
    250 - (position % 7),
  ]);
  const wanted = [...edges, ...Array.from({ length: 200 }, (_, position) => (position % 2 === 0 ? paper : ground))];
  const { colours, indexes } = quantizePixels(
    new Uint32Array(Uint8Array.from(wanted.flatMap((rgb) => [...rgb, 255])).buffer),
  );
  const shown = [...indexes].map((index) => colours[index]);
  expect(shown.slice(edges.length)).toEqual(wanted.slice(edges.length));
  expect(colours.length).toBeLessThan(256);
  const offBy = shown.flatMap((rgb = [], position) =>
    rgb.map((part, place) => Math.abs(part - (wanted[position]?.[place] ?? 0))),
  );
  expect(Math.max(...offBy)).toBeLessThan(12);
});
