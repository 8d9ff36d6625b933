import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { type PageLink, parseLink } from '#scenario/links/link.ts';
import { applyScenarioPatch } from '#scenario/links/link-screen.ts';
import {type PlaylistItem, restoreLecture } from '#scenario/library/playlist.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { GOLDEN_LINK_SOURCES } from './links.ts';
import { simulateToStep } from './world-at.ts';

interface GoldenLink {
  readonly name: string;
  readonly step: number;
  readonly stateHash: string;
  readonly hash: string;
}

const links = JSON.parse(readFileSync('test/golden/links.json', 'utf8')) as readonly GoldenLink[];

async function openLink(name: string): Promise<Extract<PageLink, { kind: 'run' }>> {
  const outcome = await parseLink(links.find((link) => link.name === name)?.hash ?? '', deflateCompression);
  if (!outcome.ok || outcome.value.kind !== 'run') throw new Error('expected a run');
  return outcome.value;
}

function reduceScriptToText(ref: PlaylistItem): object {
const text = ref.own?.scenario.script?.text;
return text === undefined ? ref : { id: ref.id, minutes: ref.own?.minutes, text };
}

describe('a published link', () => {
  it.each(links)('still opens on the same state: $name', async ({ name, step, stateHash: expected }) => {
    const { scenario, position, fingerprint } = await openLink(name);
    expect(position).toEqual({ step, offsetUs: 0 });
    expect(fingerprint).toBe(expected);
    expect(stateHash(simulateToStep(scenarioToSpec(scenario), step))).toBe(expected);
    const made = GOLDEN_LINK_SOURCES.find((golden) => golden.name === name);
    // A script may compile to other actions in a later version.
if (made?.scenario.script) expect(scenario.script?.text).toBe(made.scenario.script.text);
else expect(made && canonicalScenario(made.scenario)).toEqual(made?.playlist ? canonicalScenario(scenario) : scenario);
  });

  const comparisons = GOLDEN_LINK_SOURCES.flatMap(({ name, beside }) => (beside ? { name, beside } : []));
  it.each(comparisons)('still has its second run: $name', async ({ name, beside }) => {
    const { scenario, screen } = await openLink(name);
    if (screen === 'damaged' || screen?.beside === undefined) throw new Error('expected a comparison');
    const { patch, step, fingerprint } = screen.beside;
    const second = applyScenarioPatch(scenario, patch);
    if (!second.ok) throw new Error('expected a valid second run');
    expect(canonicalScenario(second.value)).toEqual(canonicalScenario(beside));
    expect(stateHash(simulateToStep(scenarioToSpec(second.value), step))).toBe(fingerprint);
  });

  const playlists = GOLDEN_LINK_SOURCES.flatMap(({ name, playlist }) => (playlist ? { name, playlist } : []));
  it.each(playlists)('still has all its scenes: $name', async ({ name, playlist }) => {
    const { view } = await openLink(name);
    expect(restoreLecture(view.list ?? '').list.map(reduceScriptToText)).toEqual(playlist.map(reduceScriptToText));
    expect(view.item).toBe(playlist.length - 1);
  });

  const conversations = GOLDEN_LINK_SOURCES.flatMap(({ name, notes }) => (notes ? { name, notes } : []));
  it.each(conversations)('still has its notes, at their moment: $name', async ({ name, notes: texts }) => {
    const { scenario, position: { step }, notes } = await openLink(name);
    const world = simulateToStep(scenarioToSpec(scenario), step);
    const moment = { cursor: { step, atUs: world.nowUs }, fingerprint: stateHash(world) };
    expect(notes).toEqual(texts.map((text) => ({ text, ...moment })));
  });

  it('exists for every golden link source', () => {
    expect(links.map(({ name }) => name)).toEqual(GOLDEN_LINK_SOURCES.map(({ name }) => name));
  });
});
