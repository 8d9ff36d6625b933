import type { Scenario } from '#scenario/types.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import { loadWithRetry } from '../store/resource-loading.ts';

/** Resolves once the stops of this scenario are known, without blocking the page for a long script. */
export async function loadScriptStops(scenario: Scenario): Promise<void> {
  const { script } = scenario;
  if (script === undefined) return;
  const runtime = await loadWithRetry('rest', scriptRuntimePort.load);
  await runtime.prepareDraft(script.text, undefined, scenario);
}
