import { expect, it } from 'vitest';
import { compileScript } from '#languages/script/model/compile.ts';
import { writeActions } from '#languages/script/model/writing/from-run.ts';

it('writes a read as a line only if it is served as the script’s setting says', () => {
  const script = compileScript('S1 wins');
  if (!script.ok) throw new Error('the script is invalid');
  const moment = { ...script.value, isInSetup: false };
  const order = { operation: { kind: 'get', key: 'x' }, server: 2 } as const;

  expect(writeActions([{ do: 'tell', address: 101, order }], moment)).toBe('S2 reads x');
  expect(writeActions([{ do: 'tell', address: 101, order: { ...order, read: 'local' } }], moment)).toBeNull();
});
