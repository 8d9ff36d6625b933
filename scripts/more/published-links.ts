// The sources of the links load the interpreter when they are imported.
import '../../test/package/setup.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { appendLinkNotes, appendLinkScreen, encodeListLink, encodeRunLink } from '#scenario/links/link.ts';
import { createScenarioPatch } from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { GOLDEN_LINK_SOURCES, type GoldenLinkSource } from '../../test/golden/links.ts';
import { simulateToStep } from '../../test/golden/world-at.ts';

const hashAt = (scenario: Scenario, step: number): string => stateHash(simulateToStep(scenarioToSpec(scenario), step));

async function encodeLink({ scenario, step, beside, playlist, build, notes = [] }: GoldenLinkSource): Promise<string> {
  const view = build === undefined ? {} : { build };
  const moment = { position: { step, offsetUs: 0 }, fingerprint: hashAt(scenario, step), view };
  if (playlist !== undefined)
    return encodeListLink({ ...moment, list: playlist, index: playlist.length - 1 }, deflateCompression);

  const run = await encodeRunLink({ ...moment, scenario, branch: null }, deflateCompression);
  const cursor = { step, atUs: simulateToStep(scenarioToSpec(scenario), step).nowUs };
  const linkNotes = notes.map((text) => ({ text, cursor, fingerprint: moment.fingerprint }));
  const hash = await appendLinkNotes(run, linkNotes, deflateCompression);
  if (beside === undefined) return hash;
  const second = { patch: createScenarioPatch(scenario, beside), step, fingerprint: hashAt(beside, step) };
  return appendLinkScreen(
    hash,
    { beside: { ...second, names: ['main', 'changed'], isCurrent: true } },
    deflateCompression,
  );
}

// npm run more -- published-links: prints links.json as the current code would generate it. Copy only new entries from
// the output, because a published link must never change.
const links = [];
for (const source of GOLDEN_LINK_SOURCES) {
  const { name, scenario, step } = source;
  links.push({ name, step, stateHash: hashAt(scenario, step), hash: await encodeLink(source) });
}
process.stdout.write(`${JSON.stringify(links, null, 2)}\n`);
