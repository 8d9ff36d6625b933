/** An sRGB colour, with channels from 0 to 1. */
export type Colour = readonly [red: number, green: number, blue: number];

type Matrix = readonly [Colour, Colour, Colour];

/**
 * Matrices on linear RGB that simulate dichromatic vision: Machado, Oliveira and Fernandes, "A Physiologically-based
 * Model for Simulation of Color Vision Deficiency" (2009), severity 1.0.
 */
export const COLOUR_VISION_MATRICES: Readonly<Record<'normal' | 'protanopia' | 'deuteranopia' | 'tritanopia', Matrix>> =
  {
    normal: [
      [1, 0, 0],
      [0, 1, 0],
      [0, 0, 1],
    ],
    protanopia: [
      [0.152286, 1.052583, -0.204868],
      [0.114503, 0.786281, 0.099216],
      [-0.003882, -0.048116, 1.051998],
    ],
    deuteranopia: [
      [0.367322, 0.860646, -0.227968],
      [0.280085, 0.672501, 0.047413],
      [-0.01182, 0.04294, 0.968881],
    ],
    tritanopia: [
      [1.255528, -0.076749, -0.178779],
      [-0.078411, 0.930809, 0.147602],
      [0.004733, 0.691367, 0.3039],
    ],
  };

/** Linear sRGB to CIE XYZ, white D65 (IEC 61966-2-1). */
const TO_XYZ: Matrix = [
  [0.4124564, 0.3575761, 0.1804375],
  [0.2126729, 0.7151522, 0.072175],
  [0.0193339, 0.119192, 0.9503041],
];
const WHITE: Colour = [0.95047, 1, 1.08883];

function linear(channel: number): number {
  return channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
}

function multiply(matrix: Matrix, [a, b, c]: Colour): Colour {
  const row = ([x, y, z]: Colour): number => x * a + y * b + z * c;
  return [row(matrix[0]), row(matrix[1]), row(matrix[2])];
}

/** Returns the WCAG 2 contrast ratio, from 1 to 21. */
export function contrastRatio(first: Colour, second: Colour): number {
  const luminance = ([red, green, blue]: Colour): number =>
    0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
  const [dark, light] = [luminance(first), luminance(second)].sort((a, b) => a - b) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

function lab(colour: Colour, vision: Matrix): Colour {
  const [red, green, blue] = multiply(vision, [linear(colour[0]), linear(colour[1]), linear(colour[2])]);
  const clamp = (channel: number): number => Math.min(1, Math.max(0, channel));
  const [x, y, z] = multiply(TO_XYZ, [clamp(red), clamp(green), clamp(blue)]);
  const f = (channel: number): number =>
    channel > 216 / 24389 ? Math.cbrt(channel) : ((24389 / 27) * channel + 16) / 116;
  const fx = f(x / WHITE[0]);
  const fy = f(y / WHITE[1]);
  const fz = f(z / WHITE[2]);
  return [116 * fy - 16, 500 * (fx - fy), 200 * (fy - fz)];
}

/** Returns the CIE76 distance between two colours under the given vision. About 2 is just noticeable. */
export function colourDifference(first: Colour, second: Colour, vision: Matrix): number {
  const a = lab(first, vision);
  const b = lab(second, vision);
  return Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

/** Blends `weight` of one colour over another, channel by channel, like `color-mix(in srgb)` and opacity. */
export function blendColours(a: Colour, weight: number, b: Colour): Colour {
  const mix = (channel: 0 | 1 | 2): number => a[channel] * weight + b[channel] * (1 - weight);
  return [mix(0), mix(1), mix(2)];
}
