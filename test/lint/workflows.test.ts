import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const [, , ...STAGES] = manifest.scripts['test:all'].split(' ');

it.each(['check', 'release-level'])('the jobs of the workflow %s run every stage of test:all', (name) => {
  const commands = readFileSync(`.github/workflows/${name}.yml`, 'utf8').match(/\brun: .*/g) ?? [];
  expect(commands.flatMap((command) => command.split(' '))).toEqual(expect.arrayContaining(STAGES));
});
