import { stateHash } from '../../src/engine/cluster/encode.ts';
import { encodeRunLink } from '../../src/run/scenario/link.ts';
import { scenarioToSpec } from '../../src/run/scenario/spec.ts';
import { deflateCompression } from '../../src/runner/compression.ts';
import { GOLDEN_LINK_SOURCES } from './links.ts';
import { simulateToStep } from './world-at.ts';

// npm run more -- published-links: prints links.json as the current code would generate it. Copy only new entries from
// the output, because a published link must never change.
const links = [];
for (const { name, scenario, step } of GOLDEN_LINK_SOURCES) {
  const fingerprint = stateHash(simulateToStep(scenarioToSpec(scenario), step));
  const position = { step, offsetUs: 0 };
  const hash = await encodeRunLink({ scenario, position, fingerprint, branch: null, view: {} }, deflateCompression);
  links.push({ name, step, stateHash: fingerprint, hash });
}
process.stdout.write(`${JSON.stringify(links, null, 2)}\n`);
