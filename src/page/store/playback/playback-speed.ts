import type { AppState } from '../types.ts';

/** Formats a speed such as `1×` or `1/100×`. */
export function formatPlaybackSpeed(speed: number): string {
  return speed >= 1 ? `${speed}×` : `1/${Math.round(1 / speed)}×`;
}

/** Virtual seconds per real second, slow to fast. */
export const PLAYBACK_SPEEDS: readonly number[] = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1];

/** The speed of an embed whose scenario names none, and about that of the automatic pace while messages travel. */
export const DEFAULT_SPEED = 0.01;

/**
 * Returns the speed of playback, or null for the automatic pace. An embed has no automatic pace, because its host page
 * times it.
 */
export function getFixedSpeed({ speed, linkOptions }: Pick<AppState, 'speed' | 'linkOptions'>): number | null {
  return speed ?? (linkOptions.mode === 'embed' ? DEFAULT_SPEED : null);
}
