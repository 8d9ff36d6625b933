import { ok, type Result } from '#base/result.ts';
import { interpreterPort } from '../code.ts';

/** Converts between a scenario's `code`, which is a whole program, and the short form that links hold. */

/** The places of a scenario or its members in a link's parts: a run, a playlist, an original, a compared run and a note's run. */
const SCENARIO_PATHS = [
  'scenario',
  'playlist.scenes.*.scenario',
  'playlist.scenes.*.scene.scenario',
  'run.members',
  'beside.patch.members',
  '*.run.members',
];

type JsonObject = Record<string, unknown>;

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null;
}

/** Finds the scenarios and their patches in JSON that may not be validated yet. */
function findScenarios(part: unknown): JsonObject[] {
  return SCENARIO_PATHS.flatMap((path) => {
    let values = [part];
    for (const key of path.split('.'))
      values = values.filter(isObject).flatMap((value) => (key === '*' ? Object.values(value) : [value[key]]));
    return values.filter(isObject);
  });
}

/** Returns the scenarios in a link's part that have code. In a patch, null stands for no code. */
function findCodeHolders(part: unknown): JsonObject[] {
  return findScenarios(part).filter(({ code }) => code !== undefined && code !== null);
}

export async function withPackedCode(part: object): Promise<object> {
  if (findCodeHolders(part).length === 0) return part;
  await interpreterPort.load();

  const copy = JSON.parse(JSON.stringify(part)) as object;
  for (const holder of findCodeHolders(copy)) holder['code'] = interpreterPort.get().packCode(holder['code'] as string);
  return copy;
}

/** Restores the programs in freshly parsed JSON, in place. */
export async function unpackLinkedCode(part: unknown): Promise<Result<unknown, 'newer' | 'foreign'>> {
  for (const holder of findCodeHolders(part)) {
    const text = (await interpreterPort.load()).unpackCode(holder['code']);
    if (!text.ok) return text;
    holder['code'] = text.value;
  }
  return ok(part);
}
