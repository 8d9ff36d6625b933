/** Loads the engine. Must be awaited before a run is simulated, branched or explained. */
export async function loadEngine(): Promise<void> {
  await import('./whole-engine.ts');
  for (const callback of loadCallbacks.splice(0)) callback();
}

const loadCallbacks: (() => void)[] = [];

/** Registers a callback that runs when the engine has loaded, before `loadEngine` resolves. */
export function onEngineLoaded(callback: () => void): void {
  loadCallbacks.push(callback);
}
