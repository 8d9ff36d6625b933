import type { ClusterAction } from '#engine/cluster/types.ts';
import { interpreterPort, toServerProgram } from '#scenario/code.ts';
import type { Scenario } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import type { AppState } from './types.ts';

/** Under edited code, says why one of the actions cannot happen. Null if all can. */
export function findCodeRefusal({ scenario, language }: AppState, actions: readonly ClusterAction[]): string | null {
  if (scenario.code === undefined) return null;

  const { code } = toServerProgram(scenario);
  const hasGap = actions.some((action) => interpreterPort.get().nameActionGap(action, code) !== null);
  return hasGap ? getTexts(language).menus.why.notInCode : null;
}

/** Under edited code, says why the scenario cannot be changed like this. Null if it can. */
export function findSettingsRefusal({ scenario, language }: AppState, changed: Scenario): string | null {
  if (scenario.code === undefined || changed.code === undefined) return null;

  const { code } = toServerProgram(scenario);
  const switches = interpreterPort.get().listFixedSwitchChanges(scenario.raft ?? {}, changed.raft ?? {}, code);
  const names = [...switches, ...(changed.broken ?? []), ...Object.keys(changed.rules ?? {})];
  const { edits, betweenNames } = getTexts(language);
  return names.length === 0 ? null : edits.fixedByCode(names.join(betweenNames));
}
