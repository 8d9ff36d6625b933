/** Formats a speed such as `1×` or `1/100×`. */
export function formatPlaybackSpeed(speed: number): string {
  return speed >= 1 ? `${speed}×` : `1/${Math.round(1 / speed)}×`;
}

/** Virtual seconds per real second, slow to fast. */
export const PLAYBACK_SPEEDS: readonly number[] = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1];
