import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { getTexts } from '#texts/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { findFirstOutdatedLine } from '#timeline/source-map.ts';
import { getDraft, prepareDraft } from './script-drafts.ts';

/** A file or a link holds the run that its script had when it was saved. That run is shown, even if today's differs. */

export function findOutdatedLine({ scenario, language }: AppState): number | null {
  const { script } = scenario;
  if (script === undefined) return null;
  return findFirstOutdatedLine(script, getDraft(script.text, language, scenario).scenario.script);
}

export async function reportOutdatedScript(): Promise<void> {
  const { scenario, language } = appStore.getState();
  if (scenario.script === undefined) return;

  await prepareDraft(scenario.script.text);
  const state = appStore.getState();
  const line = state.scenario === scenario ? findOutdatedLine(state) : null;
  if (line === null) return;

  const text = fillTemplate(getTexts(language).scriptEditor.outdated, { line });
  state.setNotice({ kind: 'problem', text, holds: () => appStore.getState().scenario.script === scenario.script });
}
